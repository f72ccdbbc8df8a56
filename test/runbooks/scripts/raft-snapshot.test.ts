/** Before etcd gets a new version, the upgrade makes each member write a raft snapshot. */
import { EtcdVersion } from 'kvorum/etcd';
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const shape = kubeadmShape(1, { kubernetes: '1.33', etcd: EtcdVersion.V3_5 });
const script = onlySteps(planOf(Operation.upgradeKubernetes({ to: '1.34.3' }), shape).script(), /^raft-snapshot$/);

let world: StubHosts;
afterEach(() => world.end());

test.each([
  [{}, 10, 'etcd has written no raft snapshot'],
  [{ KVORUM_WAIT: '3600' }, 0, 'ok    raft-snapshot'],
])('with %j, a member that needs 2000 seconds ends the run with %i', async (env, code, text) => {
  world = new StubHosts(hosts(1));
  world.override('kubectl', `*'get poddisruptionbudgets'*) ;;`);
  // A function runs in the shell that has the clock.
  const slowEtcd = `curl() {
    sleep 100
    if ((SECONDS >= 2000)); then touch "/var/lib/etcd/member/snap/0000000000000002-0000000000002711.snap"; fi
  }`;
  world.write('10.0.0.1', 'var/lib/etcd/member/snap/db');
  const slowed = script.replace('until has_raft_snapshot; do', (loop) => `${slowEtcd}\n${loop}`);
  const outcome = await world.run(slowed, [], undefined, env);
  expect([outcome.code, outcome.stdout + outcome.stderr]).toEqual([code, expect.stringContaining(text)]);
});
