import {
  dropinNameProblem,
  noInstallWarning,
  readUnit,
  templateOf,
  templateWithoutInstallWarning,
  unitNameProblem,
} from '../../../lib/machine/syntax/unit';

const long = 'x'.repeat(2048);

describe("a unit's contents", () => {
  it.each([
    ['[Unit]\nDescription=a\n[Install]\nWantedBy=multi-user.target\n', true],
    ['[Install]\n', false],
    ['[Install]\n# WantedBy=multi-user.target\n', false],
    ['[Unit]\n[Install]\nA=b', true],
    ['[ Install]\nA=b\n', false],
    ['', false],
    ['no section, no option\n', false],
    ['words in front, [Install]\n=\n', true],
    ['# a comment \\\n[Install]\nA=b\n', false],
    ['[Unit]\nA=b \\\n[Install]\nC=d\n', false],
    ['[Unit]\r\nA=b\r\n', false],
    ['[Unit]\u00a0\n\u3000A=b\n', false],
    [`[Unit]\nA=${'x'.repeat(2045)}\n`, false],
  ])('%j is valid', (text, hasInstall) => {
    expect(readUnit(text)).toEqual({ problem: undefined, hasInstall });
  });

  it.each([
    ['[Unit', 'unable to find end of section'],
    ['[Unit] # comment\n', 'found garbage after section name : "# comment"'],
    ['[Unit]\ufeff\n', 'found garbage after section name : "\\ufeff"'],
    ['[Unit]\nDescription\nA=b\n', 'unexpected newline encountered while parsing option name'],
    ['[Unit]\nDescription\rA=b\n', 'unexpected newline encountered while parsing option name'],
    ['[Unit]\nDescription', 'EOF'],
    [`[Unit]\nA=${long}\n`, 'line too long (max 2048 bytes)'],
    [`[Unit]\n# ${'ы'.repeat(1024)}\n`, 'line too long (max 2048 bytes)'],
  ])('%j is invalid: %s', (text, problem) => {
    expect(readUnit(text)).toEqual({ problem: `invalid unit content: ${problem}`, hasInstall: false });
  });

  it("may have a long line beyond Ignition's read-ahead buffer", () => {
    const before = 'A=b\n'.repeat(1000);
    expect(readUnit(`[Unit]\n${before}C=${long}\n`).problem).toBeUndefined();
  });

  it('are read from bytes, which need not be text', () => {
    expect(readUnit(Buffer.from('[Unit]\nA=\xff\n', 'latin1')).problem).toBeUndefined();
    expect(readUnit(Buffer.from('[Unit] \xff\n', 'latin1')).problem).toContain('"\\xff"');
  });

  it('are read quickly even if long', () => {
    expect(readUnit(`[Unit]\n${'Key=value\n'.repeat(200_000)}`).problem).toBeUndefined();
    expect(readUnit('x'.repeat(2000).concat('\n').repeat(1000)).problem).toBeUndefined();
  });
});

describe('a unit name', () => {
  it('has a unit extension', () => {
    for (const name of ['etcd.service', 'var-lib.mount', '.service', 'a@b.timer', 'a.b.slice']) {
      expect(unitNameProblem(name)).toBeUndefined();
    }
    for (const name of ['etcd', 'etcd.Service', 'etcd.conf', '', 'etcd.service/x']) {
      expect(unitNameProblem(name)).toBe('invalid systemd unit extension');
    }
  });

  it('of a drop-in ends in .conf', () => {
    expect(dropinNameProblem('10-a.conf')).toBeUndefined();
    expect(dropinNameProblem('10-a.service')).toBe('invalid systemd drop-in extension');
  });

  it('of an instance identifies its template', () => {
    expect(templateOf('getty@tty1.service')).toBe('getty@.service');
    expect(templateOf('a@b@c.service')).toBe('a@.service');
    expect(templateOf('getty@.service')).toBeUndefined();
    expect(templateOf('a@b.timer')).toBeUndefined();
    expect(templateOf('a\n@b.service')).toBeUndefined();
  });

  it('is quoted in warnings', () => {
    expect(noInstallWarning('a"b.service')).toBe(
      'unit "a\\"b.service" is enabled, but has no install section so enable does nothing',
    );
    expect(templateWithoutInstallWarning('a@.service', 'a@b.service')).toBe(
      'template unit "a@.service" for "a@b.service" doesn\'t have Install section',
    );
  });
});

describe('the template of an instance', () => {
  it.each([
    ['getty@tty1.service', 'getty@.service'],
    ['a@@.service', 'a@.service'],
    ['@@x.service', '@@.service'],
    ['a@b@c.service', 'a@.service'],
    ['getty@.service', undefined],
    ['@tty1.service', undefined],
    ['getty.service', undefined],
    ['getty@tty1.socket', undefined],
    ['a@b.service\n', undefined],
    ['.service', undefined],
  ])('of %j is %j', (name, expected) => {
    expect(templateOf(name)).toBe(expected);
  });

  it('is found quickly in a name of a million @', () => {
    expect(templateOf(`${'@'.repeat(1_000_000)}.socket`)).toBeUndefined();
    expect(templateOf(`a${'@'.repeat(1_000_000)}.service`)).toBe('a@.service');
  });
});
