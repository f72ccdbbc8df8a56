/** Without a phase, hosts that boot from Ignition configs wait until apply.sh creates their cluster. */
import { join } from 'node:path';

import { ignitionLab } from '../../clusters/cluster-lab';
import { KubeadmCluster } from '../../clusters/kubeadm-cluster';
import { clusterWith, nodeLocal } from '../../clusters/programs';
import { run, until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { write } from '../../lab/files';
import { labJudges } from '../../lab/releases';

const LIMIT = 900_000;

jest.setTimeout(2 * LIMIT);

describeConformance('hosts with Ignition configs and no phase', { judges: labJudges() }, () => {
  let cluster: KubeadmCluster;
  const ssh = join(ignitionLab.folder, 'enter');
  const apply = (...args: readonly string[]) =>
    run(join(cluster.output, 'lab/apply.sh'), args, { env: { KVORUM_SSH: ssh }, limit: LIMIT });
  const has = async (host: string, path: string) => (await cluster.lab.shell(host, `ls -d ${path} || true`)) !== '';

  beforeAll(async () => {
    const program = clusterWith(() => nodeLocal(false), { kubeadm: { phase: undefined } });
    cluster = KubeadmCluster.of(program, false);
    await cluster.lab.boot();
    const enter = `bash ${join(__dirname, '../../clusters/enter-host.sh')} ${join(ignitionLab.folder, 'hosts')}`;
    write(ssh, `#!/bin/bash\nexec ${enter} "\${@: -2}"\n`, 0o755);
    await until('the hosts have booted', async () => (await apply('--check-hosts')).code === 0, LIMIT);
  });
  afterAll(() => cluster.stop());

  test('a plain run creates nothing', async () => {
    expect(await apply()).toMatchObject({ code: 1, stderr: expect.stringContaining('--create-cluster') });
    expect(await has('master01', '/var/lib/kvorum/begun-*')).toBe(false);
  });

  test('--create-cluster creates it, although the first master loses power', async () => {
    const first = apply('--create-cluster');
    await until('kubeadm runs', () => has('master01', '/etc/kubernetes/manifests/etcd.yaml'), LIMIT);
    await cluster.lab.cutPower('master01');
    expect((await first).code).toBe(1);
    await cluster.lab.powerOn('master01');
    await until('the host is back', async () => (await apply('--check-hosts')).code === 0, LIMIT);

    expect(await apply('--create-cluster')).toMatchObject({ code: 0, stderr: '' });
    await cluster.lab.settle();
    await cluster.lab.shell('master01', 'kubectl -n kube-system get configmap pod-network');
    expect(await has('master01', '/etc/kvorum/init.*')).toBe(false);
    expect(await apply()).toMatchObject({ code: 0, stdout: 'All hosts are up to date.\n' });
  });
});
