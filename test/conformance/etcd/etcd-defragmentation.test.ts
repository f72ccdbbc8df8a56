import { copyFileSync } from 'node:fs';
import { join } from 'node:path';

import { App, Chart, Testing, Yaml } from 'cdk8s';
import { load } from 'js-yaml';
import { EtcdDefragmentation } from 'kvorum/etcd';
import type { EtcdDefragmentationProps } from 'kvorum/etcd';

import { DEFRAGMENTATION_SCRIPT } from '../../../lib/etcd/jobs/defragmentation';
import { TRIED_VERSIONS, etcdJudges } from '../../judges/etcd/etcd';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { type Ended, PodRun } from '../../judges/kubernetes/pod';
import { podScriptFaults } from '../../judges/kubernetes/pod-script';
import { smallImage } from '../../judges/machine/busybox';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import type { ExternalCluster } from './external-etcd';
import { externalClusters } from './external-etcd';

/** The CronJob as it is in the YAML that a plain app writes. */
function manifestOf(props: Partial<EtcdDefragmentationProps> = {}): any {
  const chart = new Chart(new App(), 'etcd', { namespace: 'kube-system' });
  new EtcdDefragmentation(chart, 'etcd-defragmentation', { toolImage: 'docker.io/curlimages/curl:8.14.1', ...props });
  return load(Yaml.stringify(...(Testing.synth(chart) as unknown[])));
}

interface Status {
  readonly Endpoint: string;
  readonly Status: {
    readonly dbSize: number;
    readonly dbSizeInUse: number;
    readonly leader: number;
    readonly header: { readonly member_id: number };
  };
}

describeConformance('the defragmentation', { judges: [...etcdJudges, 'busybox', 'curl'] }, () => {
  const make = externalClusters();

  async function started(...args: Parameters<typeof make>): Promise<ExternalCluster> {
    const cluster = await make(...args);
    await cluster.certify();
    await cluster.start();
    for (const suffix of ['crt', 'key']) {
      const ca = join(cluster.programs.folder, 'ca');
      copyFileSync(join(ca, `apiserver-etcd-client.${suffix}`), join(ca, `healthcheck-client.${suffix}`));
    }
    return cluster;
  }

  /** Leaves most pages of the database without use. */
  async function fragment(cluster: ExternalCluster): Promise<void> {
    for (let i = 0; i < 40; i += 1) {
      expect(await cluster.etcdctl(['put', 'large', `${i}`.padEnd(100_000, 'x')])).toMatchObject({ code: 0 });
    }
    const { stdout } = await cluster.etcdctl(['get', 'large', '--keys-only', '-w', 'json']);
    expect(await cluster.etcdctl(['compact', /"revision":(\d+)/.exec(stdout)![1]!])).toMatchObject({ code: 0 });
    // Pages are free from the next change on, on each member in its own time.
    await until('all have unused pages', async () => {
      await cluster.etcdctl(['put', 'small', 'x']);
      return (await statusOf(cluster)).every(({ Status }) => Status.dbSizeInUse < Status.dbSize / 2);
    });
  }

  async function statusOf(cluster: ExternalCluster): Promise<readonly Status[]> {
    const { stdout } = await cluster.etcdctl(['endpoint', 'status', '-w', 'json']);
    return JSON.parse(stdout) as readonly Status[];
  }

  /** Runs the Pod. @param path The folder of the image's programs. */
  async function defragment(cluster: ExternalCluster, path?: string): Promise<Ended> {
    const [endpoint = ''] = cluster.external.connection.endpoints;
    const spec = manifestOf({ endpoint: 'https://etcd-0.example.org:2379' }).spec.jobTemplate.spec.template.spec;
    const pod = new PodRun(spec, {
      program: (_image, name) => (path === undefined ? name : join(path, 'sh')),
      ...(path !== undefined && { env: { PATH: path } }),
      volumes: { pki: join(cluster.programs.folder, 'ca') },
      replace: [[/https:\/\/etcd-0\.example\.org:2379/g, endpoint]],
    });
    try {
      await pod.complete();
      return pod.ended[0]!;
    } finally {
      await pod.stop();
    }
  }

  it.each(TRIED_VERSIONS)(
    'of etcd %s handles one member at a time, the leader last, and only those that need it',
    async (version) => {
      const cluster = await started(version, 3, 'systemd');
      await fragment(cluster);
      const before = await statusOf(cluster);
      const leader = before.find(({ Status }) => Status.header.member_id === Status.leader)!.Endpoint;

      const { code, stdout, stderr } = await defragment(
        cluster,
        await smallImage(join(cluster.programs.folder, 'bin')),
      );
      expect([code, stderr]).toEqual([0, '']);
      const order = [...stdout.matchAll(/(https:\S+) had (\d+) bytes, and has (\d+)/g)];
      expect(order).toHaveLength(3);
      expect(order[2]![1]).toBe(leader);
      for (const [, , had, has] of order) expect(Number(has)).toBeLessThan(Number(had) / 2);
      const after = await statusOf(cluster);
      expect(after.find(({ Status }) => Status.header.member_id === Status.leader)!.Endpoint).not.toBe(leader);
      expect((await cluster.etcdctl(['get', 'large', '--print-value-only'])).stdout).toMatch(/^39x/);

      const again = await defragment(cluster);
      expect([again.code, again.stdout.match(/is left as it is/g)]).toEqual([0, Array(3).fill('is left as it is')]);
    },
  );

  it('does nothing while a member is down, and reports why', async () => {
    const cluster = await started('3.6', 3, 'systemd');
    await fragment(cluster);
    await cluster.programs.kill('etcd-2');
    const living = cluster.external.connection.endpoints.slice(0, 2);
    const sizes = async () =>
      (await cluster.etcdctl(['endpoint', 'status', '-w', 'json'], living)).stdout.match(/"dbSize":\d+/g);
    const before = await sizes();
    const { code, stderr } = await defragment(cluster);
    // If it was the leader, the others may not have chosen another one yet.
    const why = /nothing is done: https:\S+ does not (answer|follow the leader)/;
    expect([code, stderr]).toEqual([1, expect.stringMatching(why)]);
    expect(await sizes()).toEqual(before);
  });

  it('does nothing if it would stall the cluster', async () => {
    const cluster = await started('3.6', 1, 'systemd');
    const { code, stderr } = await defragment(cluster);
    expect([code, stderr]).toEqual([1, expect.stringContaining('the cluster has 1 members, and would stand still')]);
  });
});

describeConformance('the defragmentation CronJob', { judges: [...apiServerJudges, 'shellcheck'] }, () => {
  it('is accepted by the API server', async () => {
    const api = await ApiServer.start();
    try {
      for (const props of [{}, { node: 'master-0', ipFamily: 'IPv6', suspend: true, schedule: '@weekly' }] as const) {
        expect(await api.createDryRun(Yaml.stringify(manifestOf(props)))).toMatchObject({ accepted: true, stderr: '' });
      }
    } finally {
      await api.stop();
    }
  });

  it('has a script that shellcheck accepts, and that Kubernetes does not change', async () => {
    expect(await podScriptFaults(DEFRAGMENTATION_SCRIPT)).toEqual([]);
  });
});
