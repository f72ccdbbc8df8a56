/** A master of a cluster in the lab moves to another address by its runbook, which is killed on the way. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation } from 'kvorum/operations';

import { KubeadmCluster } from '../clusters/kubeadm-cluster';
import { Operator } from '../clusters/operator';
import { clusterWith, nodeLocal } from '../clusters/programs';
import { ClusterLab } from '../judges/cluster-lab';
import { CI_RELEASE } from '../judges/kubernetes-releases';
import { until } from '../judges/run';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';

const NAME = 'master03';
const [OLD, NEW] = ['10.150.0.163', '10.150.0.169'];
const LIMIT = 900_000;
const folder = freshFolder();
silentStderr();

beforeAll(() => ClusterLab.build(), 1_000_000);

/** Takes the old address from the network of the host, and gives it the new one. */
function changeAddress(lab: ClusterLab): void {
  const file = join(dirname(lab.filesOf(NAME)), 'cluster.json');
  writeFileSync(file, readFileSync(file, 'utf8').replace(OLD, NEW));
  const ip = (...words: readonly string[]): unknown => execFileSync('ip', ['-n', `kvorum-${NAME}`, ...words]);
  ip('addr', 'del', `${OLD}/24`, 'dev', 'eth0');
  ip('addr', 'add', `${NEW}/24`, 'dev', 'eth0');
  ip('route', 'replace', 'default', 'via', '10.150.0.1');
}

/** Hosts answer at the address that they have now. */
function reachByAddress({ KVORUM_SSH: file = '' }: Readonly<Record<string, string>>): void {
  const text = readFileSync(file, 'utf8');
  const place = `if ! ip -n kvorum-${NAME} -o addr | grep -q " $1/"; then echo "no route to $1" >&2; exit 255; fi`;
  const line = text.split('\n').find((one) => one.startsWith(`  ${OLD}) `))!;
  writeFileSync(file, text.replace(line, line.replace(`${OLD}) `, `${OLD} | ${NEW}) ${place}; `)));
}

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
    reachByAddress(operator.environment);
    const makeAnew = async (): Promise<void> => {
      const node = (): Promise<string> => operator.kubectl('get', 'node', NAME, '--ignore-not-found', '-o', 'name');
      await until(`${NAME} has left`, async () => (await node().catch(() => NAME)) === '', LIMIT);
      await operator.destroy(NAME);
      const app = new ClusterApp({ outdir: join(folder(), 'dist'), kvorumOutdir: join(folder(), 'kvorum.out') });
      const moved = clusterWith(() => nodeLocal(false), { phase: 'steady', addresses: { [NAME]: NEW } });
      const { ignitionFile } = moved(app, cluster.secrets).machine(NAME);
      app.synth();
      copyFileSync(join(app.kvorumOutdir, ignitionFile.path), join(lab.filesOf(NAME), 'config.ign'));
      changeAddress(lab);
      await lab.boot([NAME]);
      operator.equip(NAME);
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
