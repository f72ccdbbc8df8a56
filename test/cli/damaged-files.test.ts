/** Files that an editor or a full disk has damaged. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { join } from 'node:path';

import { Lock } from 'kvorum/operations';

import { changeLock } from '../../lib/tools/accept/locked-file';
import { writeOutput } from '../../lib/tools/system/files';
import { freshFolder, textsBelow } from '../support/folders';
import { kvorum } from './kvorum';

const folder = freshFolder();
afterEach(() => jest.restoreAllMocks());

function saved(name: string, content: string | Buffer): string {
  fs.writeFileSync(join(folder(), name), content);
  return join(folder(), name);
}

test('a lock', () => {
  expect(Lock.parse('\ufeff{"version":1,"clusters":{}}').clusters).toEqual([]);
  expect(() => Lock.parse('{"version":1,"clusters":{"prod":null}}')).toThrow(/KV8501.*clusters.prod.*null/);
  expect(() => Lock.parse('{"version":1,"clusters":{},\n"clusters":{}}')).toThrow('line 2: duplicate key');
});

test('a full disk leaves nothing behind, and the message names the file', () => {
  const old = saved('old.ign', 'old');
  const { writeFileSync } = fs;
  jest.spyOn(fs, 'writeFileSync').mockImplementation((file) => {
    writeFileSync(file, '');
    throw Object.assign(new Error('ENOSPC: no space left on device, write'), { code: 'ENOSPC' });
  });
  expect(() => writeOutput(old, 'new')).toThrow('old.ign');
  expect(() => writeOutput(join(folder(), 'new.ign'), 'new')).toThrow('new.ign');
  expect(() => changeLock(join(folder(), 'lock.json'), () => Lock.EMPTY)).toThrow(/lock.json.*the disk is full/);
  expect(textsBelow(folder())).toEqual({ 'old.ign': 'old' });
});

test.each([
  ['version: 1.5.0\npasswd:\n  users:\n    - name:\u00a0core\n      shell: x\n', /no-break space/],
  ['version:\u00a01.5.0\npasswd: {}\n', /no-break space/],
  ['version: 1.5.0\npasswd:\n\tusers: []\n', /\^ /],
])('invisible characters in YAML are pointed out: %j', (text, said) => {
  expect(kvorum('butane', saved('host.bu', `variant: fcos\n${text}`)).err).toMatch(said);
});

test.each([
  ['latin1', true],
  ['utf8', false],
] as const)('merging a file in %s warns: %s', (encoding, warns) => {
  const config = { ignition: { version: '3.4.0' }, passwd: { users: [{ name: 'a', gecos: 'Jürgen' }] } };
  const file = saved('a.ign', Buffer.from(JSON.stringify(config), encoding));
  const { code, err } = kvorum('ignition', 'merge', file, file);
  expect([code, err.includes('a.ign is not UTF-8')]).toEqual([0, warns]);
});

test('a lock in UTF-16 is reported as that', () => {
  const text = '\ufeff{"version":1,"clusters":{}}';
  expect(() => Lock.read(saved('lock.json', Buffer.from(text, 'utf16le')))).toThrow(/KV8501.*saved as UTF-16/);
  expect(Lock.read(saved('lock.json', text))!.clusters).toEqual([]);
});

test('the next write removes the copy that a killed one has left', () => {
  const ended = spawnSync(process.execPath, ['--version']).pid;
  const kept = [`lock.json.${process.ppid}.new`, `other.json.${ended}.new`];
  for (const name of [`lock.json.${ended}.new`, `lock.json.${process.pid}.new`, ...kept]) saved(name, '');
  writeOutput(saved('lock.json', 'old'), 'new');
  expect(Object.keys(textsBelow(folder())).sort()).toEqual(['lock.json', ...kept]);
});
