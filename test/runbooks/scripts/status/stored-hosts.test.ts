/** Stored answers give the result of a whole run, and cannot outlive the questions or the hosts that produced them. */
import type { Outcome } from '../../../judges/run';
import { kubeadmShape } from '../../shapes';
import type { Recording } from './answer-file';
import { formatRecordings, parseRecordings } from './answer-file';
import { StoredHosts } from './stored-hosts';

const SHAPE = kubeadmShape(3);
let whole: Outcome;
let stored: Recording;
let world: StoredHosts;

function createHosts(): StoredHosts {
  const hosts = new StoredHosts(SHAPE);
  hosts.power('10.0.0.1', false);
  hosts.write('10.0.0.2', 'free', '12');
  return hosts;
}

function editScript(before: string, after: string): void {
  expect(world.statusScript).toContain(before);
  world.statusScript = world.statusScript.replace(before, after);
}

beforeAll(async () => {
  const hosts = createHosts();
  const { outcome, recording } = await hosts.record().finally(() => hosts.end());
  whole = outcome;
  stored = parseRecordings(formatRecordings(new Map([['one', recording]]))).get('one')!;
});
beforeEach(() => (world = createHosts()));
afterEach(() => world.end());

test('a replay prints the same as the whole run, and contacts no host', async () => {
  expect(whole.stdout).toMatch(/master-2: the disk .* is full[^]*master-1 does not answer: No route to host/);
  expect([await world.replay(stored), world.isAsked]).toEqual([whole, false]);
});

test.each([
  ['a question', () => editScript('-lt 65536', '-lt 10')],
  ['a variable that hosts get', () => editScript(':-300}', ':-200}')],
  ['which questions are asked', () => editScript('ask_hashes &', 'true &')],
  ["a host's file", () => world.write('10.0.0.2', 'free', '13')],
  ['a stub', () => world.override('df', '-h) ;;')],
])('the answers are rejected after a change of %s', async (_, change) => {
  change();
  expect(await world.replay(stored)).toBeUndefined();
});

test('they stay valid after a change of a verdict or a comment', async () => {
  editScript(`problem "$host" 'the disk of %s is full. Old`, `problem "$host" 'the disk of %s is FULL. Old`);
  editScript('\nset +e\nexec 2>', '\n# A new comment.\nset +e\nexec 2>');
  expect((await world.replay(stored))?.stdout).toContain('is FULL');
});
