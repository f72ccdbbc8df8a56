/** A kubeadm cluster on unmodified Debian hosts grows from one master to three, and shrinks again: docs/how-to/masters.md. */
import { describeConformance } from '../../judges/shared';
import { Journey, MASTERS, VIRTUAL_IP } from '../../lab/journey';
import { labJudges } from '../../lab/releases';
import { inSequence } from '../../support/steps';

const FIRST = "{ name: 'master-0', address: '10.0.0.10' },";
const OTHERS = "{ name: 'master-1', address: '10.0.0.11' }, { name: 'master-2', address: '10.0.0.12' },";

jest.setTimeout(1_800_000);

describeConformance('the journey "masters"', { judges: labJudges() }, () => {
  const journey = new Journey('masters');
  const { lab } = journey;
  const step = inSequence();

  async function expectMasters(masters: readonly string[]): Promise<void> {
    const nodes = [...masters, 'worker-0'];
    await journey.expectWorking(nodes);
    const labeled = await journey.kubectl('get nodes --selector node-role.kubernetes.io/control-plane -o name');
    expect(labeled.trim().split('\n')).toEqual(masters.map((name) => `node/${name}`));
    const backends = await lab.execOn(nodes, "grep -c '10.0.0.1[012]:6443' /etc/haproxy/haproxy.cfg");
    expect(backends).toEqual(nodes.map(() => `${masters.length}`));
    // Former masters are asked too: they still run.
    const addresses = await lab.execOn(MASTERS, 'ip -oneline address');
    const holders = MASTERS.filter((_, i) => addresses[i].includes(` ${VIRTUAL_IP}/`));
    expect(holders).toHaveLength(1);
    expect(masters).toContain(holders[0]);
    expect(await journey.kubectl("get secret kept -o 'jsonpath={.data.word}'")).toBe(btoa('here'));
  }

  beforeAll(() => journey.start());
  afterAll(() => journey.stop());

  step('creates a cluster with one master', async () => {
    await journey.boot(...MASTERS, 'worker-0');
    await journey.init('--masters 1');
    journey.useMirrors();
    await journey.install();
    await journey.kubectl('create secret generic kept --from-literal=word=here');
    await expectMasters(['master-0']);
  });

  step('goes to three masters', async () => {
    journey.edit(['replicas: 1', 'replicas: 3'], [FIRST, FIRST + OTHERS]);
    await journey.apply();
    await expectMasters(MASTERS);
  });

  step('goes back to one master', async () => {
    journey.edit(['replicas: 3', 'replicas: 1'], [OTHERS, '']);
    await journey.apply();
    await expectMasters(['master-0']);
  });
});
