import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { kvorum } from './kvorum';

describe('kvorum explain', () => {
  it('prints what a code means and whether it can be acknowledged', () => {
    const { code, out } = kvorum('explain', 'KV2001');
    expect([code, out]).toEqual([
      0,
      expect.stringContaining('KV2001 (error): a control plane cannot have this number'),
    ]);
    expect(out).toContain("\n\nHow to fix it: choose 1, 3, 5, 7, or '2+arbiter'.\n");
    expect(out).toContain('cannot be acknowledged');
    expect(kvorum('explain', 'KV2501').out).toContain("Findings.of(scope).acknowledge('KV2501', 'reason')");
  });

  it('accepts several codes, also in lower case', () => {
    const { code, out } = kvorum('explain', 'kv1001', 'KV1002');
    expect(code).toBe(0);
    expect(out).toContain('KV1001 (error)');
    expect(out).toContain('KV1002 (error)');
  });

  it('accepts the bare number, and prints machine-readable output', () => {
    expect(kvorum('explain', '2001')).toEqual(kvorum('explain', 'KV2001'));
    const { code, out } = kvorum('explain', '2001', '--json');
    expect(code).toBe(0);
    expect(JSON.parse(out)).toEqual([
      expect.objectContaining({ code: 'KV2001', level: 'error', acknowledgeable: false }),
    ]);
    expect((JSON.parse(kvorum('explain', '--json').out) as unknown[]).length).toBeGreaterThan(80);
  });

  it('lists every code when none is given', () => {
    const lines = kvorum('explain').out.trim().split('\n');
    expect(lines.length).toBeGreaterThan(80);
    expect([...lines].sort()).toEqual(lines);
  });

  it('exits with 1 for an unknown code, and suggests a similar one', () => {
    expect(kvorum('explain', 'KV2502x')).toMatchObject({
      code: 1,
      err: expect.stringContaining('did you mean KV2502?'),
    });
    expect(kvorum('explain', 'shop').err).toBe(
      'kvorum: there is no code "shop"\n`kvorum explain` without a code lists all codes, as docs/errors.md does\n',
    );
    expect(kvorum('explain', 'KV1001').err).toBe('');
    expect(kvorum('explain', '__proto__').code).toBe(1);
  });
});

describe('kvorum', () => {
  it('exits with 64 for unknown arguments', () => {
    expect(kvorum()).toMatchObject({ code: 64, out: '', err: expect.stringContaining('Commands:') });
    expect(kvorum('frobnicate').code).toBe(64);
    expect(kvorum('--nothing')).toMatchObject({ code: 64, err: expect.stringContaining('Usage') });
  });

  it.each([
    [['explian', 'KV2001'], 'there is no command "explian"; did you mean explain?'],
    [['audit', 'chek'], 'there is no command "audit chek"; did you mean audit check?'],
    [['audit'], 'audit requires a subcommand: check or explain'],
    [['--verson'], 'there is no option --verson; did you mean --version?'],
    [['audit', 'check', '--kubernets', '1.34'], 'audit check has no option --kubernets; did you mean --kubernetes?'],
    [['audit', 'check', '--wrong', 'x'], 'audit check has no option --wrong\n'],
    [['init', '--masters', '4'], '--masters is one of 1, 3, 5, 7, not "4"'],
    [['__proto__'], 'there is no command "__proto__"'],
  ])('explains what is wrong with %j', (words, message) => {
    const { code, out, err } = kvorum(...words);
    expect([code, out]).toEqual([64, '']);
    expect(err).toContain(`kvorum: ${message}`);
    expect(err).toContain('Usage: kvorum ');
  });

  it.each([['help'], ['--help'], ['-h']])('%s lists all commands, or details for one', (word) => {
    expect(kvorum(word)).toMatchObject({ code: 0, err: '', out: expect.stringContaining('  audit check FILE ') });
    const more = kvorum(word, 'audit', 'check');
    expect(more).toMatchObject({ code: 0, out: expect.stringContaining('Usage: kvorum audit check FILE') });
    expect(kvorum('audit', 'check', '--help')).toEqual(more);
    expect(kvorum(word, 'audit').out).toContain('Usage: kvorum audit explain FILE');
    expect(kvorum(word, 'butane')).toEqual(kvorum('butane', '--help'));
    expect(kvorum(word, 'frobnicate').code).toBe(64);
  });

  it('prints its usage and its version', () => {
    expect(kvorum('--help')).toMatchObject({ code: 0, out: expect.stringContaining('Usage') });
    const { version } = JSON.parse(readFileSync(join(__dirname, '../../package.json'), 'utf8')) as { version: string };
    expect(kvorum('-V')).toEqual({ code: 0, out: `${version}\n`, err: '' });
  });
});
