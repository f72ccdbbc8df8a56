/** An API server that does not start: its audit policy is replaced only where that is what it refuses. */
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const LOG = 'var/log/pods/kube-system_kube-apiserver-master-2_1/kube-apiserver/7.log';
const POLICY = 'etc/kubernetes/audit/policy.yaml';
const script = planOf(Operation.repairApiServer(), kubeadmShape(3)).script();
let world: StubHosts;

beforeEach(() => {
  world = new StubHosts(hosts(3));
  // No API server answers.
  world.override('curl', '*:6443/readyz) exit 7 ;;');
  const manifest = `    - --audit-policy-file=/etc/kubernetes/audit/policy.yaml\n`;
  world.write('10.0.0.2', 'etc/kubernetes/manifests/kube-apiserver.yaml', manifest);
  world.write('10.0.0.2', POLICY, 'the policy of the program\n');
  world.write('10.0.0.2', 'var/lib/kvorum/format', 'format 1\n');
});
afterEach(() => world.end());

const run = (...args: readonly string[]): ReturnType<StubHosts['run']> =>
  // Hosts of the test have no folder of logs but that on their disk, and nobody waits here.
  world.run(
    script.replaceAll('find /var/log/', 'find $DISK/var/log/').replace('policy_refused 120 ', 'policy_refused 1 '),
    ['--master', 'master-2', ...args],
  );

const line = (text: string): string =>
  `2026-12-22T00:20:31.5Z stderr F E1222 run.go:72] "command failed" err="${text}"\n`;

test('an API server that rejects its policy gets a new one', async () => {
  world.write('10.0.0.2', LOG, line('loading audit policy file: failed decoding file'));
  const outcome = await run('--until', 'reason');
  expect([outcome.stderr, outcome.code]).toEqual(['', 0]);
});

test.each([
  ['one with another complaint is told', line('unknown flag: --log-levl'), 'Last line: .*unknown flag: --log-levl'],
  ['one that never began is told from it', '', 'it has no log'],
])('%s, and keeps its policy', async (_, log, reason) => {
  world.write('10.0.0.2', LOG, log);
  const outcome = await run();
  expect(outcome).toMatchObject({ code: 10, stderr: expect.stringMatching(reason) });
  expect(world.read('10.0.0.2', POLICY)).toBe('the policy of the program\n');
});
