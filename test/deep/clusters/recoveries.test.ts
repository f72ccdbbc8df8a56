/** The runbooks that bring back objects, the quorum and the whole cluster, one at a time on one cluster. Most are killed once and started again. */

import { Operation } from 'kvorum/operations';

import { KubeadmCluster } from '../../clusters/kubeadm-cluster';
import { Operator } from '../../clusters/operator';
import { clusterWith, nodeLocal } from '../../clusters/programs';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { labJudges } from '../../lab/releases';
import { silentStderr } from '../../support/stderr';

const LIMIT = 400_000;

describeConformance('recoveries on a cluster of Ignition hosts', { judges: labJudges() }, () => {
  let cluster: KubeadmCluster;
  let operator: Operator;
  silentStderr();

  beforeAll(async () => {
    cluster = KubeadmCluster.of(
      clusterWith(() => nodeLocal(true)),
      true,
    );
    await cluster.lab.boot();
    await cluster.lab.settle(600);
    operator = new Operator(cluster);
  }, 1_500_000);
  afterAll(() => operator.stop());
  afterAll(() => cluster.stop());

  test(
    'single objects come back from a snapshot, Secrets too',
    async () => {
      await operator.kubectl('-n', 'default', 'create', 'secret', 'generic', 'precious', '--from-literal=key=value');
      await operator.run(Operation.backUp(), cluster.shape(3));
      await operator.kubectl('-n', 'default', 'delete', 'secret', 'precious');
      const args = [
        '--snapshot',
        operator.snapshot,
        '--kind',
        'secrets',
        '--namespace',
        'default',
        '--name',
        'precious',
      ];
      await operator.run(Operation.restoreObjects(), cluster.shape(3), { args, killAt: 'find' });
      const value = await operator.kubectl('-n', 'default', 'get', 'secret', 'precious', '-o', 'jsonpath={.data.key}');
      expect(Buffer.from(value, 'base64').toString()).toBe('value');
    },
    LIMIT,
  );

  test(
    'a namespace comes back from a snapshot, with what its controllers do not make again',
    async () => {
      await operator.kubectl('create', 'namespace', 'shop');
      const inShop = (...args: readonly string[]): Promise<string> => operator.kubectl('-n', 'shop', ...args);
      await inShop('create', 'serviceaccount', 'seller');
      await inShop('create', 'configmap', 'prices', '--from-literal=tea=3');
      await inShop('create', 'deployment', 'front', '--image=registry.k8s.io/pause:3.10.1');
      await inShop('expose', 'deployment', 'front', '--port=80');
      await operator.run(Operation.backUp(), cluster.shape(3));
      await operator.kubectl('delete', 'namespace', 'shop');
      const args = ['--snapshot', operator.snapshot, '--kind', 'all', '--namespace', 'shop'];
      await operator.run(Operation.restoreObjects(), cluster.shape(3), { args });
      const found = await inShop('get', 'serviceaccounts,configmaps,deployments,services,replicasets', '-o', 'name');
      const names = found
        .trim()
        .split('\n')
        .map((name) => name.replace(/^(replicaset.*front)-.*/, '$1'));
      expect(names).toEqual([
        ...['serviceaccount/default', 'serviceaccount/seller', 'configmap/kube-root-ca.crt', 'configmap/prices'],
        ...['deployment.apps/front', 'service/front', 'replicaset.apps/front'],
      ]);
    },
    LIMIT,
  );

  test(
    'the cluster goes back to a snapshot',
    async () => {
      await operator.kubectl('-n', 'default', 'create', 'configmap', 'later');
      const args = ['--snapshot', operator.snapshot];
      const { gap } = await operator.run(Operation.restoreCluster(), cluster.shape(3), { args, killAt: 'swap' });
      expect(gap).toBeLessThan(90);
      const found = await operator.kubectl(
        '-n',
        'default',
        'get',
        'configmap',
        'later',
        '--ignore-not-found',
        '-o',
        'name',
      );
      expect(found).toBe('');
    },
    LIMIT,
  );

  test(
    'two of three masters are lost: the third one goes on alone, and the others join it',
    async () => {
      await cluster.lab.cutPower('master02');
      await cluster.lab.cutPower('master03');
      await operator.run(Operation.recoverQuorum(), cluster.shape(3), { killAt: 'salvage' });
      for (const name of ['master02', 'master03']) {
        await cluster.lab.powerOn(name);
        await operator.run(Operation.replaceMaster(), cluster.shape(3), { args: ['--dead', name], typed: name });
      }
    },
    2 * LIMIT,
  );

  test(
    'all masters are lost: new ones have the keys of the old ones, and a snapshot fills their cluster',
    async () => {
      await operator.kubectl('-n', 'default', 'create', 'configmap', 'last', '--from-literal=word=here');
      await operator.run(Operation.backUp(), cluster.shape(3));
      for (const name of cluster.masters) await operator.destroy(name);
      await cluster.lab.boot(cluster.masters);
      // The worker has no Node until the snapshot is back.
      const ready = ['get', 'nodes', '--no-headers'];
      const areReady = async (): Promise<boolean> =>
        (await operator.kubectl(...ready).catch(() => '')).match(/ Ready /g)?.length === cluster.masters.length;
      await until('the new masters are Ready', areReady, LIMIT);
      await operator.run(Operation.restoreCluster(), cluster.shape(3), { args: ['--snapshot', operator.snapshot] });
      const word = await operator.kubectl('-n', 'default', 'get', 'configmap', 'last', '-o', 'jsonpath={.data.word}');
      expect(word).toBe('here');
      await cluster.lab.settle(200);
    },
    3 * LIMIT,
  );

  test('in the end everything is as it was', async () => {
    await cluster.lab.settle(200);
  }, 300_000);
});
