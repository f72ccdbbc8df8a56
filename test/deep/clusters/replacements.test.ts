/** The runbooks that replace, add and remove masters, one at a time on one cluster. Most are killed once and started again. */

import { Operation } from 'kvorum/operations';

import { KubeadmCluster } from '../../clusters/kubeadm-cluster';
import { Operator } from '../../clusters/operator';
import { clusterWith, nodeLocal } from '../../clusters/programs';
import { roundTrip } from '../../clusters/round-trip';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { labJudges } from '../../lab/releases';
import { silentStderr } from '../../support/stderr';

const LIMIT = 400_000;

describeConformance('replacements on a cluster of Ignition hosts', { judges: labJudges() }, () => {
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
    'a master that is lost with its disk is replaced',
    async () => {
      await operator.destroy('master03');
      const boot = cluster.lab.boot(['master03']);
      const options = { args: ['--dead', 'master03'], typed: 'master03', killAt: 'remove' };
      const { failed } = await operator.run(Operation.replaceMaster(), cluster.shape(3, 'boot'), options);
      await boot;
      expect(failed).toBeLessThanOrEqual(5);
    },
    LIMIT,
  );

  test(
    'every master gets a new image, one at a time',
    async () => {
      const since = `${Math.floor(Date.now() / 1000)}`;
      const makeAnew = async (name: string): Promise<void> => {
        const node = (): Promise<string> => operator.kubectl('get', 'node', name, '--ignore-not-found', '-o', 'name');
        await until(`${name} has left`, async () => (await node().catch(() => name)) === '', LIMIT);
        await operator.destroy(name);
        await cluster.lab.boot([name]);
      };
      for (const { name } of cluster.shape(3).masters) {
        const args = ['--since', since, '--until', `works-${name}`];
        const options = { args, killAt: `remove-${name}`, isPartial: true, limit: 900 };
        const run = operator.run(Operation.rebuildMasters(), cluster.shape(3, 'boot'), options);
        const [{ failed }] = await Promise.all([run, makeAnew(name)]);
        expect(failed).toBeLessThanOrEqual(5);
      }
    },
    3 * LIMIT,
  );

  test(
    'masters become workers, and workers masters',
    async () => {
      const down = Operation.scaleMasters({ to: ['master01'], former: 'workers' });
      expect((await operator.run(down, cluster.shape(3), { killAt: 'remove-master02' })).failed).toBeLessThanOrEqual(5);
      const up = Operation.scaleMasters({ to: ['master01', 'master02', 'master03'] });
      expect((await operator.run(up, cluster.shape(1), { killAt: 'join-master02' })).failed).toBeLessThanOrEqual(5);
    },
    2 * LIMIT,
  );

  test(
    'a program has one master and then three again: plan, runbook, accept, verify',
    async () => {
      await roundTrip(cluster, operator);
    },
    3 * LIMIT,
  );

  test('in the end everything is as it was', async () => {
    await cluster.lab.settle(200);
  }, 300_000);
});
