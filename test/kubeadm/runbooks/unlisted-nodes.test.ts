import { nameUnlistedNodes } from '../../../lib/kubeadm/runbooks/steps/unlisted-nodes';
import { renderScript } from '../../../lib/runbooks/script/script';
import { StubHosts } from '../../runbooks/scripts/stub-hosts';
import { clusterOf, hosts, kubeadmShape } from '../../runbooks/shapes';

const cluster = clusterOf(kubeadmShape(1, { workers: [{ name: 'worker-10', address: '10.0.0.20' }] }));
const script = renderScript({
  ...{ options: [], opening: '', variables: [], newHosts: [], runsEtcd: false, usesKubectl: true },
  ...{ cluster, operation: 'runbook', purpose: 'Upgrades.', steps: [nameUnlistedNodes(cluster)], hash: '0123' },
});

let world: StubHosts;
beforeEach(() => (world = new StubHosts(hosts(1))));
afterEach(() => world.end());

test.each([
  ['all nodes are listed', 'nodes', 'master-1 \nworker-10 \n', 'are known\n'],
  ['some are not listed', 'nodes', 'gpu \nmaster-1 \nworker-1 \n', 'keep their old version: gpu, worker-1.'],
  ['the API is down', 'no-api', '', '(not checked, '],
])('an upgrade goes on if %s', async (_, file, content, note) => {
  world.keep(file, content);
  expect(await world.run(script)).toMatchObject({ code: 0, stdout: expect.stringContaining(note) });
});
