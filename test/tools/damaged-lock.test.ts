import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Lock } from '../../lib/changes/lock/lock';
import { salvageLock } from '../../lib/tools/accept/damaged-lock';
import { freshFolder } from '../support/folders';

const folder = freshFolder();
const revision = { number: 1, ids: ['0123abcd'] };
const RECORD = { platform: 'toy', masters: 1, hosts: {}, fields: {}, held: {}, objects: {}, revision };
const TEXT = Lock.EMPTY.with('a', RECORD).with('b', RECORD).toString();

function salvage(text: string) {
  writeFileSync(join(folder(), 'lock'), text);
  return salvageLock(join(folder(), 'lock'));
}

it.each([
  ['', '\n'],
  ['||||||| base\n"masters": 5,\n', '\r\n'],
])('only an entry with a merge conflict loses its revision: %j', (base, end) => {
  const text = TEXT.replace(/.*"masters".*\n/, `<<<<<<< HEAD\n$&${base}=======\n"masters": 3,\n>>>>>>> main\n`);
  expect(() => Lock.parse(text)).toThrow('accept --from-cluster');
  const { lock } = salvage(text.replaceAll('\n', end));
  expect([lock!.cluster('a'), lock!.cluster('b')]).toEqual([{ ...RECORD, revision: undefined }, RECORD]);
});

it('a truncated lock has no entries, and a whole or newer one is not damaged', () => {
  expect(salvage(TEXT.slice(0, 90)).lock!.clusters).toEqual([]);
  expect(salvage(TEXT).damaged).toBeUndefined();
  expect(() => salvage('{"version": 99}')).toThrow('KV8502');
});
