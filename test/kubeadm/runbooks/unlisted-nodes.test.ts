import { Operation } from 'kvorum/operations';

import { planOf } from '../../runbooks/plan-of';
import { onlySteps } from '../../runbooks/scripts/only-steps';
import { StubHosts } from '../../runbooks/scripts/stub-hosts';
import { hosts, kubeadmShape } from '../../runbooks/shapes';

const shape = kubeadmShape(1, { workers: [{ name: 'worker-10', address: '10.0.0.20' }] });
const script = onlySteps(planOf(Operation.upgradeKubernetes({ to: '1.35.1' }), shape).script(), /^unlisted-nodes$/);

let world: StubHosts;
beforeEach(() => (world = new StubHosts(hosts(1))));
afterEach(() => world.end());

test.each([
  ['all nodes are listed', 'nodes', 'master-1 \nworker-10 \n', 'are known\n'],
  ['some are not listed', 'nodes', 'gpu \nmaster-1 \nworker-1 \n', 'keep their old version: gpu, worker-1.'],
  ['the API is down', 'no-api', '', '(not checked, '],
])('an upgrade goes on if %s', async (_, file, content, note) => {
  world.override('kubectl', "*'get poddisruptionbudgets '*) ;;");
  world.keep(file, content);
  expect(await world.run(script)).toMatchObject({ code: 0, stdout: expect.stringContaining(note) });
});
