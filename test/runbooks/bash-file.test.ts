import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';

import { withValues } from '../../lib/core/output/bash-source';
import { RU } from '../../lib/i18n/ru/runbooks';
import { BashFile } from '../../lib/runbooks/bash-file';

const FILE = new BashFile(`# Whether the host has the file
is_copied() {
  on "$1" << 'HOST'
test -e /etc/@name@
HOST
}
do_copied() {
  echo begins
  send "$work/@name@" "$1" /etc/@name@
  found=$(on serving << 'HOST'
if true; then
  # @lines@
  echo yes
fi
HOST
)
  fetch "$1" /etc/@name@ copy
}
`);

describe('a bash file', () => {
  it('gives a step its check and its commands, each with where it runs', () => {
    expect(FILE.step('copied', { name: 'motd', lines: '' })).toEqual({
      kind: 'copied',
      question: `on "$1" << 'HOST'\ntest -e /etc/motd\nHOST`,
      commands: [
        { on: 'workstation', run: 'echo begins' },
        { copy: 'send', local: '$work/motd', path: '/etc/motd' },
        { on: 'serving', prints: 'found', run: 'if true; then\n  echo yes\nfi' },
        { copy: 'fetch from host', path: '/etc/motd', local: 'copy' },
      ],
    });
  });

  it('a placeholder comment is replaced by zero or more lines', () => {
    expect(withValues('a\n  # @more@\nb', { more: '  c\n  d' })).toBe('a\n  c\n  d\nb');
    expect(withValues('a\n  # @more@\nb', { more: '' })).toBe('a\nb');
  });

  it('a missing value or function is a developer error', () => {
    expect(() => FILE.step('copied', { name: 'motd' })).toThrow('there is no value for @lines@');
    expect(() => FILE.step('moved')).toThrow('there is no function is_moved for bash');
  });

  it('a step runs commands on its own host, or on a working one', () => {
    const elsewhere = new BashFile(`do_stop() {\n  on "$other" << 'HOST'\ntrue\nHOST\n}\n`);
    expect(() => elsewhere.commandsOf('do_stop')).toThrow('not: on "$other"');
  });
});

const library = resolve(__dirname, '../../lib');
const sources = readdirSync(library, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.sh'));

it("a check is headed by its step's title, or by a sentence", () => {
  const heads = sources.flatMap((file) =>
    [...readFileSync(join(library, file), 'utf8').matchAll(/^# (.*)\nis_\w+\(\) \{$/gm)].map(([, head = '']) => head),
  );
  const titles = heads.filter((head) => !head.endsWith('.'));
  expect(titles.length).toBeGreaterThan(60);
  expect(titles.filter((title) => RU[title] === undefined)).toEqual([]);
});

it('every action has a check, or is run by another step', () => {
  const named = (pattern: RegExp): readonly string[] =>
    sources.flatMap((file) =>
      [...readFileSync(join(library, file), 'utf8').matchAll(pattern)].map(([, kind = '']) => kind),
    );
  const questions = new Set(named(/^is_(\w+)\(\) \{$/gm));
  const alone = named(/^do_(\w+)\(\) \{$/gm).filter((kind) => !questions.has(kind));
  expect(alone.sort()).toEqual([
    ...[
      'back_up_etcd',
      'change_master',
      'clean_host',
      'download',
      'drain_for_restart',
      'fence_unit',
      'install_and_join',
      'join_master',
      'start_etcd_unit',
      'start_join',
      'stop_etcd_unit',
      'take_in_again',
    ],
  ]);
});
