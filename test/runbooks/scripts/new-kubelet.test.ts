/** A new kubelet may restart the control plane just after it has reported, so the upgrade must not move on to the next master at once. */
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const whole = planOf(Operation.upgradeKubernetes({ to: '1.35.1' }), kubeadmShape(1)).script();
const script = onlySteps(whole, /^kubelet-master-1$/);

let world: StubHosts;
afterEach(() => world.end());

test.each([
  [3, 'todo  kubelet-master-1: The kubelet on the host runs 1.35.1 (the kubelet may still restart the control plane)'],
  [10, 'ok    kubelet-master-1'],
])('a kubelet that reports the new version %i seconds after its start: %s', async (seconds, line) => {
  world = new StubHosts(hosts(1));
  world.override('kubectl', `*'get poddisruptionbudgets'*) ;; *'get node master-1 '*) echo 'v1.35.1 True' ;;`);
  world.write('10.0.0.1', 'seconds-of-kubelet', `     ${seconds}\n`);
  expect((await world.run(script, ['--check'])).stdout).toContain(line);
});
