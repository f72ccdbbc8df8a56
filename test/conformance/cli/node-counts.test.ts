/** `kvorum apply` on an API server with the CRDs of Deckhouse, where a lower count wipes machines. */
import { copyFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { PEM } from '../../deckhouse/keys';
import { loadNodeGroupRules } from '../../judges/deckhouse/admission';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance } from '../../judges/shared';
import { inSequence } from '../../support/steps';
import { crdsOf } from '../deckhouse/settings';
import { LOCK, pull, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const saying = (text: string) => expect.stringContaining(text);

describeConformance(
  'the nodes of a Deckhouse cluster',
  { shared: ['upstream/deckhouse'], judges: apiServerJudges },
  () => {
    let cluster: ToyCluster;
    let toy: ToyProject;
    const step = inSequence();
    const countOf = async (group: string) =>
      Number(await cluster.admin(`get nodegroup ${group} -o jsonpath={.spec.staticInstances.count}`));
    const setCount = (group: string, count: number) =>
      cluster.admin(`patch nodegroup ${group} --type merge -p {"spec":{"staticInstances":{"count":${count}}}}`);
    const apply = (project: ToyProject, change: object, options = '') => {
      project.edit(change);
      return project.kvorum(`apply --yes --wait 1 ${options}`.trim());
    };
    const checkout = (): ToyProject => {
      const project = cluster.checkout();
      copyFileSync(join(__dirname, 'deckhouse-program.cjs'), project.at('main.cjs'));
      project.write('key', PEM);
      return project;
    };

    beforeAll(async () => {
      cluster = await ToyCluster.start({ crds: crdsOf('v1.76') });
      await loadNodeGroupRules(cluster.server);
      toy = checkout();
      toy.write('masters/192.0.2.1/etc/kubernetes/admin.conf', '');
      await cluster.admin(
        '-n kube-system create secret generic d8-cluster-configuration --from-literal=cluster-configuration.yaml={}',
      );
    });
    afterAll(() => cluster.stop());

    step('are not recorded by --adopt before they exist', async () => {
      expect(await toy.kvorum('apply --adopt')).toMatchObject({ code: 1, out: saying('stay in the plan: w0, w1') });
      expect(Object.keys(JSON.parse(toy.read(LOCK)).clusters.toy.hosts)).toEqual(['m0']);
      expect(await apply(toy, {})).toMatchObject({ code: 0 });
      expect(await countOf('worker')).toBe(2);
    });

    step('are not changed with an older lock whose networks are those of another cluster', async () => {
      const setSubnet = (podSubnetCIDR: string) =>
        cluster.admin('replace -f -', {
          apiVersion: 'v1',
          kind: 'Secret',
          metadata: { name: 'd8-cluster-configuration', namespace: 'kube-system' },
          stringData: { 'cluster-configuration.yaml': JSON.stringify({ podSubnetCIDR }) },
        });
      const lock = toy.read(LOCK);
      toy.write(LOCK, lock.replace(/ *"identity".*\n/, ''));
      await setSubnet('10.50.0.0/16');
      expect(await apply(toy, {})).toMatchObject({ code: 1, err: saying('its podSubnetCIDR is 10.50.0.0/16') });
      await setSubnet('10.111.0.0/16');
      expect([(await apply(toy, {})).code, toy.read(LOCK)]).toEqual([0, lock]);
    });

    step('survive a change of the log level from a stale checkout', async () => {
      const stale = checkout();
      expect(await apply(toy, { workers: 5 })).toMatchObject({ code: 0 });
      const { code, err } = await apply(stale, { logLevel: 'Debug' });
      expect([code, err, await countOf('worker')]).toEqual([1, expect.stringMatching(/is stale[^]*count +5 -> 2/), 5]);
      pull(stale, toy);
      expect(await apply(stale, {})).toMatchObject({ code: 0 });
      pull(toy, stale);
    });

    step('are kept if no record knows them, even if the plan has a row that adds one', async () => {
      await setCount('worker', 8);
      await cluster.addMaster(1);
      const { code, out, err } = await apply(toy, { workers: 6 });
      expect(out).toMatch(/also changes.*\n.*NodeGroup worker +staticInstances.count +8 -> 6/);
      expect(err).toMatch(/has 2 masters \(m0, m1\).*\n.*from 8 static nodes to 6/);
      expect([code, await countOf('worker')]).toEqual([1, 8]);
      await cluster.admin('delete node m1');
      expect(await apply(toy, { workers: 8 })).toMatchObject({ code: 0 });
    });

    step('are not added to an unhealthy cluster by a difference that has no row', async () => {
      toy.on('status', 'echo no quorum; exit 4');
      expect(await apply(toy, { logLevel: 'Info' })).toMatchObject({ code: 4, out: saying('Recorded') });
      await setCount('worker', 7);
      expect(await apply(toy, { logLevel: 'Debug' })).toMatchObject({ code: 1, err: saying('the change is risky') });
      expect(await countOf('worker')).toBe(7);
      toy.on('status', 'true');
      expect([(await apply(toy, {})).code, await countOf('worker')]).toEqual([0, 8]);
    });

    step('are left to the runbook if the plan removes one', async () => {
      toy.on('remove-nodes', 'exit 7');
      expect(await apply(toy, { workers: 7 })).toMatchObject({ code: 1, err: saying('exited with 7') });
    });

    step('are not removed by held-back manifests when a runbook is continued', async () => {
      toy.boot(2, 3, 4, 5);
      toy.on('scale-masters', 'echo END > kvorum.out/toy/runbooks/scale-masters.journal');
      expect(await apply(toy, { workers: 8, replicas: 3 })).toMatchObject({ code: 0 });
      await setCount('master', 3);
      toy.on('scale-masters', 'exit 7');
      expect(await apply(toy, { replicas: 5, logLevel: 'Info' })).toMatchObject({ err: saying('exited with 7') });
      expect(await countOf('master')).toBe(3);
    });

    step('are kept by --adopt, which records the release that runs', async () => {
      await cluster.admin('create namespace d8-system');
      await cluster.admin('-n d8-system create deployment deckhouse --image deckhouse');
      await cluster.admin('-n d8-system annotate deployment deckhouse core.deckhouse.io/version=v1.76.4');
      for (const path of [LOCK, 'kvorum.out']) rmSync(toy.at(path), { recursive: true });
      expect(await apply(toy, { replicas: 1, workers: 2, release: '1.77' }, '--adopt')).toMatchObject({
        code: 1,
        err: saying('from 8 static nodes to 2'),
      });
      expect([JSON.parse(toy.read(LOCK)).clusters.toy.version, await countOf('worker')]).toEqual(['1.76', 8]);
    });
  },
);
