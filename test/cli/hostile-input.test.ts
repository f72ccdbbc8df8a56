import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { newFolder, removeFolder } from '../support/folders';
import { kvorum } from './kvorum';

// Files and names that others chose: they reach neither the terminal of the reader nor all of the memory.

let folder: string;
beforeAll(() => (folder = newFolder()));
afterAll(() => removeFolder(folder));

function file(name: string, text: string): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  return path;
}

const ESCAPES = '\u001b[31m\u202e\u0085\u007f\u200b';
// eslint-disable-next-line no-control-regex
const HIDDEN = /[\0-\u0008\u000b-\u001f\u007f-\u009f\u200b\u202e]/;

describe('what a terminal acts upon is escaped', () => {
  const butane = (): string =>
    file(
      `${ESCAPES}.bu`,
      `variant: fcos\r\nversion: 1.5.0\r\n#\tx\r\n"\\e[31m\\u202e": 1\r\nstorage: {files: [{path: "\\e"}]}\r\n`,
    );
  const policy = (): string =>
    file(`${ESCAPES}.yaml`, 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: "\\e[31m"\n  "\\e[31m": 1\n');
  const ready = (): string => file(`${ESCAPES}.ign`, `{"ignition":{"version":"3.4.0"},"\\u001b[31m":1,"${ESCAPES}":1}`);

  it.each<[string, () => readonly string[]]>([
    ['butane', () => ['butane', butane()]],
    ['butane --compat', () => ['butane', '--compat', butane()]],
    ['butane --raw-errors', () => ['butane', '--raw-errors', butane()]],
    ['an unknown flag', () => ['butane', `--${ESCAPES}`]],
    ['a missing file', () => ['butane', ESCAPES]],
    ['audit check', () => ['audit', 'check', policy()]],
    ['audit check of a missing file', () => ['audit', 'check', ESCAPES]],
    ['audit explain', () => ['audit', 'explain', policy(), '--verb', ESCAPES, '--resource', ESCAPES]],
    ['ignition validate', () => ['ignition', 'validate', ready()]],
    ['ignition merge', () => ['ignition', 'merge', ready(), ready()]],
    ['explain', () => ['explain', ESCAPES]],
    ['an unknown command', () => [ESCAPES]],
  ])('by %s', (_, words) => {
    const { err } = kvorum(...words());
    expect(err).not.toBe('');
    expect(err.replaceAll('\r\n', '\n')).not.toMatch(HIDDEN);
  });

  it('and reports keep their colours', () => {
    const { err } = kvorum('butane', '--color=always', butane());
    expect(err).toContain('\u001b[1;33mwarning\u001b[0m[$.\\u001b[31m\\u202e]');
  });
});

it.each([
  [['butane', '/dev/zero'], 1],
  [['ignition', 'validate', '/dev/zero'], 1],
  [['audit', 'check', '/dev/zero'], 1],
])('an input without an end is refused with a code: %j', (words, code) => {
  expect(kvorum(...words)).toEqual({
    code,
    out: '',
    err: expect.stringContaining('KV1211: /dev/zero is longer than 32 MiB') as string,
  });
});
