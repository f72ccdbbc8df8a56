/** A master of a cluster in the lab moves to another address by its runbook, which is killed on the way. */
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation } from 'kvorum/operations';

import { KubeadmCluster } from '../../clusters/kubeadm-cluster';
import { Operator } from '../../clusters/operator';
import { clusterWith, nodeLocal } from '../../clusters/programs';
import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { until } from '../../judges/run';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

const NAME = 'master03';
const [OLD, NEW] = ['10.150.0.163', '10.150.0.169'];
const LIMIT = 900_000;
const folder = freshFolder();
silentStderr();

test('a master gets a new machine at another address, and the others find it there', async () => {
  const cluster = KubeadmCluster.of(
    clusterWith(() => nodeLocal(false)),
    false,
  );
  try {
    const { lab, hosts } = cluster;
    await lab.boot();
    await lab.settle(600);
    const operator = new Operator(cluster);
    const makeAnew = async (): Promise<void> => {
      const node = (): Promise<string> => operator.kubectl('get', 'node', NAME, '--ignore-not-found', '-o', 'name');
      await until(`${NAME} has left`, async () => (await node().catch(() => NAME)) === '', LIMIT);
      await operator.destroy(NAME);
      const app = new ClusterApp({ outdir: join(folder(), 'dist'), kvorumOutdir: join(folder(), 'kvorum.out') });
      const moved = clusterWith(() => nodeLocal(false), { phase: 'steady', addresses: { [NAME]: NEW } });
      const { ignitionFile } = moved(app, cluster.secrets).machine(NAME);
      app.synth();
      lab.change(NAME, { address: NEW, config: join(app.kvorumOutdir, ignitionFile.path) });
      await lab.boot([NAME]);
    };
    const all = hosts.map(({ name, address }) => ({ name, address }));
    const shape = ClusterShape.kubeadm({
      ...{ name: 'lab', kubernetes: CI_RELEASE, etcd: EtcdVersion.V3_6, endpoint: 'api.lab.internal:8443' },
      ...{ masters: all.slice(0, 3), workers: all.slice(3), joins: 'boot' },
    });
    const operation = Operation.moveHosts({ to: [{ name: NAME, address: NEW }] });
    const run = operator.run(operation, shape, { killAt: `remove-${NAME}`, limit: 900 });
    const [{ sent, failed }] = await Promise.all([run, makeAnew()]);
    // On a machine that does other things, too, the balancers lose their API servers now and then.
    expect(failed / sent).toBeLessThan(0.1);
    const address = ['-o', 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}'];
    expect(await operator.kubectl('get', 'node', NAME, ...address)).toBe(NEW);
    for (const { name } of hosts) {
      const files = await lab.shell(name, 'cat /etc/hosts /etc/haproxy/haproxy.cfg');
      expect([name, files.includes(`${NEW}:6443`), files.includes(OLD)]).toEqual([name, true, false]);
    }
    await lab.settle(200);
    await operator.stop();
  } finally {
    await cluster.stop();
  }
}, 2_400_000);
