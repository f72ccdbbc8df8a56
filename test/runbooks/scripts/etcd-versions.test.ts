import { EtcdVersion } from 'kvorum/etcd';
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { etcdShape, hosts } from '../shapes';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

let world: StubHosts;
afterEach(() => world.end());

test.each([
  ['3.6.8', true],
  ['3.6.11', false],
])('the upgrade of an external etcd %s to 3.7 warns: %s', async (version, warns) => {
  const script = planOf(Operation.upgradeEtcd({ to: EtcdVersion.V3_7 }), etcdShape(1, EtcdVersion.V3_6)).script();
  world = new StubHosts(hosts(1));
  world.override('etcdctl', `'endpoint status -w json') echo '[{"Status":{"version":"${version}"}}]' ;;`);
  world.override('curl', `*/version) echo '{"etcdserver":"${version}","etcdcluster":"3.6.0"}' ;;`);
  const { code, stdout } = await world.run(onlySteps(script, /^ready$/));
  expect([code, stdout.includes('upgrade to 3.6.11 or later first')]).toEqual([0, warns]);
});
