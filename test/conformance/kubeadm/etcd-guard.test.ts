/** The patch that masters get, applied by the real kubeadm, and what the real etcd does with the flags that it gives. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { ETCD_PATCH, WRITE_ETCD_PATCH } from '../../../lib/kubeadm/runbooks/steps/etcd-guard';
import { put, stream } from '../../existing/samples';
import { etcdJudges, etcdProgram } from '../../judges/etcd/etcd';
import { freePorts } from '../../judges/loopback';
import { must, run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { freshFolder, textsBelow } from '../../support/folders';

const apiVersion = 'kubeadm.k8s.io/v1beta4';

describeConformance('an etcd that lists only itself', { judges: ['kubeadm-1.34', ...etcdJudges] }, () => {
  const folder = freshFolder();

  it('starts no new cluster from an empty data directory', async () => {
    const patches = put(join(folder(), 'patches'), { '.keep': '' });
    await must('sh', ['-c', WRITE_ETCD_PATCH.replace(ETCD_PATCH, join(patches, ETCD_PATCH.split('/').at(-1)!))]);
    const configuration = stream(
      { apiVersion, kind: 'ClusterConfiguration', kubernetesVersion: 'v1.34.0' },
      {
        ...{ apiVersion, kind: 'InitConfiguration', localAPIEndpoint: { advertiseAddress: '10.0.0.11' } },
        ...{ nodeRegistration: { name: 'm1', criSocket: 'unix:///none' }, patches: { directory: patches } },
      },
    );
    const out = put(join(folder(), 'out'), { 'kubeadm.conf': configuration });
    const phase = ['init', 'phase', 'etcd', 'local', '--dry-run', '--config', join(out, 'kubeadm.conf')];
    await must(judge('kubeadm-1.34'), phase, { env: { KUBEADM_INIT_DRYRUN_DIR: out } });

    const [client, peer] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
    const flags = textsBelow(out)['etcd.yaml']!.match(/--(?:name|initial-[a-z-]+)=\S+/g)!;
    expect(flags).toEqual(expect.arrayContaining(['--initial-cluster-state=existing']));
    const { code, stderr } = await run(etcdProgram('3.6', 'etcd')!, [
      ...flags.map((flag) => flag.replace('https://10.0.0.11:2380', peer!)),
      ...[`--data-dir=${join(folder(), 'data')}`, `--listen-peer-urls=${peer}`],
      ...[`--listen-client-urls=${client}`, `--advertise-client-urls=${client}`],
    ]);
    expect([code, stderr]).toEqual([1, expect.stringContaining('cannot fetch cluster info from peer urls')]);
    expect(existsSync(join(folder(), 'data/member/wal'))).toBe(false);
  });
});
