/** What restore-objects does without an API server. Its law runs on a real one. */
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const BACKUPS = 'home/.kvorum/backups/prod';
const script = planOf(Operation.restoreObjects(), kubeadmShape(3)).script();
let world: StubHosts;

beforeEach(() => (world = new StubHosts(hosts(3))));
afterEach(() => world.end());

test("the snapshot's API server grants no more permissions than the cluster does", () => {
  const [started = '', ...others] = script.match(/^.*unit=kvorum-objects-api[^]*?[^\\]$/gm) ?? [];
  expect(others).toEqual([]);
  expect(started).toContain('--authorization-mode=RBAC');
  // Flags of the real one are taken over, but for those that say who may do what.
  expect(script).toMatch(/flag == --\* && ! \$flag =~ \^--\(.*\|authorization-\)/);
});

test('the document has the functions of the script unchanged, to paste', () => {
  const document = planOf(Operation.restoreObjects(), kubeadmShape(3)).markdown();
  const functions = document.match(/^(?!step)\w+\(\) \{\n[^]*?^\}$/gm)!;
  expect(functions.length).toBeGreaterThan(10);
  const asInScript = functions.map((text) => text.replace(/(?<!`)kubectl (?=get|"|patch)/g, 'kube '));
  expect(asInScript.filter((text) => !script.includes(text))).toEqual([]);
});

test('without quorum the script changes nothing, and reports that in its exit code', async () => {
  for (const address of world.addresses) world.power(address, false);
  world.keep(`${BACKUPS}/etcd.db`, 'data');
  const outcome = await world.run(script, ['--snapshot', world.path(`${BACKUPS}/etcd.db`), '--kind', 'secrets']);
  expect(outcome).toMatchObject({ code: 10, stderr: expect.stringContaining('no master is part of an etcd quorum') });
});
