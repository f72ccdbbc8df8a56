/** A cluster in Yandex Cloud after the migration of Deckhouse 1.78, on a real API server with Deckhouse's CRDs. */
import { copyFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { CLASSES, migratedObjects, NODES, PROVIDER } from '../../deckhouse/migrated-objects';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { itAtLength } from '../../support/seed';
import { crdsOf } from '../deckhouse/settings';
import { LOCK, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const list = (items: readonly object[]) => ({ apiVersion: 'v1', kind: 'List', items });
const cloud = (more: object = {}) => ({ cloud: { ...PROVIDER, ...NODES, ...more } });
const MIGRATED = cloud({ migrated: true });
const INSTALL = {
  apiVersion: 'deckhouse.io/v1',
  kind: 'ClusterConfiguration',
  clusterType: 'Cloud',
  cloud: { provider: 'Yandex', prefix: 'toy' },
  kubernetesVersion: 'Automatic',
  podSubnetCIDR: '10.111.0.0/16',
  serviceSubnetCIDR: '10.222.0.0/16',
};

function node(group: string, index: number): object {
  const role = group === 'master' ? { 'node-role.kubernetes.io/control-plane': '' } : {};
  const zone = { 'topology.kubernetes.io/zone': NODES.zones[index] };
  const metadata = { name: `toy-${group}-${index}`, labels: { 'node.deckhouse.io/group': group, ...role, ...zone } };
  return { apiVersion: 'v1', kind: 'Node', metadata };
}

describeConformance(
  'a migrated cluster in Yandex Cloud',
  { shared: ['upstream/deckhouse'], judges: apiServerJudges },
  () => {
    let cluster: ToyCluster;
    let toy: ToyProject;
    let migrated: Record<string, any>;
    const live = async () => {
      const { items } = JSON.parse(await cluster.admin('get nodegroups -o json'));
      return Object.fromEntries(items.map(({ metadata, spec }: any) => [metadata.name, spec.cloudInstances]));
    };
    const kvorum = async (line: string, code = 0): Promise<string> => {
      const ended = await toy.kvorum(line, { KUBECONFIG: cluster.server.kubeconfig });
      if (ended.code !== code) throw new Error(`${line} exited with ${ended.code}:\n${ended.out}${ended.err}`);
      return ended.out + ended.err;
    };
    const applyByGitOps = async (verb = 'apply') => {
      await kvorum('apply --dry-run');
      await cluster.admin(`${verb} -f ${toy.at('dist/toy.k8s.yaml')}`);
    };
    const migrate = async (classes = CLASSES) => {
      await cluster.admin('apply -f -', list(migratedObjects(classes)));
      migrated = await live();
    };
    /** Without `migrated`, the manifests are those of release 0.4.0. */
    const erase = async () => {
      await cluster.admin(`apply -f ${toy.at('dist/toy.k8s.yaml')}`);
      expect(await live()).toEqual({});
    };

    beforeAll(async () => {
      cluster = await ToyCluster.start({ crds: crdsOf('main-2026-08-06') });
      toy = cluster.checkout();
      copyFileSync(join(__dirname, 'yandex-program.cjs'), toy.at('main.cjs'));
    });
    afterAll(() => cluster.stop());
    beforeEach(async () => {
      await cluster.admin('delete nodes,nodegroups,yandexinstanceclasses,moduleconfigs,secrets --all --all-namespaces');
      const metadata = { name: 'd8-cluster-configuration', namespace: 'kube-system' };
      const secret = {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata,
        stringData: { 'cluster-configuration.yaml': JSON.stringify(INSTALL) },
      };
      await cluster.admin(
        'create -f -',
        list([secret, ...[0, 1, 2].map((i) => node('master', i)), node('front-end', 0)]),
      );
      for (const path of [LOCK, 'kvorum.out']) rmSync(toy.at(path), { force: true, recursive: true });
      toy.edit({ replicas: 3, workers: 1, logLevel: 'Info', ...cloud() });
      await applyByGitOps();
      await kvorum('accept --adopt');
    });

    it('keeps its machines under apply, kubectl and a server-side apply', async () => {
      await migrate();
      toy.edit({ logLevel: 'Debug' });
      expect(await kvorum('apply --yes', 1)).toMatch(/NodeGroup master: its manifest would erase.*migrated: true/);
      expect(await kvorum('diff', 1)).toMatch(/! NodeGroup front-end +rejected: its manifest would erase/);
      expect(await live()).toEqual(migrated);

      toy.edit(MIGRATED);
      expect(await kvorum('apply --yes')).not.toMatch(/KV373[69]|replaces nodes|adds or removes/);
      expect([await live(), await toy.openRows()]).toEqual([migrated, []]);
      for (const verb of ['apply', 'apply --server-side']) {
        await applyByGitOps(verb);
        expect(await live()).toEqual(migrated);
      }
      toy.edit(cloud());
      expect(await kvorum('plan', 1)).toContain('keep `migrated: true`');
    });

    it('gets an erased field back, but only if the count and the class are those of the cluster', async () => {
      await migrate();
      await erase();
      expect(await kvorum('apply --yes')).toContain(
        'have lost the number and class of their machines: master, front-end',
      );
      const setImage = (imageID: string) =>
        cluster.admin(
          `patch yandexinstanceclass ${CLASSES.master} --type merge -p ${JSON.stringify({ spec: { imageID } })}`,
        );
      await setImage('newer');
      await cluster.admin('create -f -', node('front-end', 1));
      toy.edit(MIGRATED);
      for (const line of ['apply --yes', 'apply --yes --skip-manifests', 'diff']) {
        expect(await kvorum(line, 1)).toMatch(/imageID "newer" instead of[^]*a count of 1, but the cluster has 2/);
      }
      expect(await live()).toEqual({});

      await setImage('fd80example0image000');
      await cluster.admin('delete node toy-front-end-1');
      await kvorum('apply --yes');
      expect(await live()).toEqual(migrated);
      // As a colleague's older checkout would. The plan has no row for that.
      await cluster.admin('patch nodegroup master --type merge -p {"spec":{"cloudInstances":null}}');
      await kvorum('apply --yes');
      expect(await live()).toEqual(migrated);
    });

    itAtLength('does not get the field before the migration, nor a class that does not exist', async () => {
      expect(await kvorum('apply --yes --all-steps')).not.toContain('have lost');
      toy.edit(MIGRATED);
      expect(await kvorum('apply --yes', 1)).toContain('Migrate the cluster first');
      expect(await live()).toEqual({});

      await migrate({ ...CLASSES, master: 'large' });
      expect(await kvorum('apply --yes', 1)).toMatch(/the cluster has large\. .*instanceClassNames/);
      toy.edit(cloud({ migrated: true, instanceClassNames: { master: 'large' } }));
      await kvorum('apply --yes');
      expect(await live()).toEqual(migrated);

      await cluster.admin(
        'patch nodegroup front-end --type merge -p {"spec":{"cloudInstances":{"zones":["ru-central1-d"]}}}',
      );
      expect(await kvorum('apply --yes', 1)).toMatch(/it has the zones .*central1-d/);
    });

    itAtLength('leaves the number of masters to the runbook, also after an interruption', async () => {
      await migrate();
      toy.edit({ ...MIGRATED, replicas: 1 });
      expect(await kvorum('apply --yes', 1)).toContain('apply `migrated: true` first');
      toy.edit({ replicas: 3 });
      await kvorum('apply --yes');
      toy.edit({ replicas: 1 });
      await applyByGitOps();
      expect(await live()).toEqual(migrated);

      const one = { minPerZone: 1, maxPerZone: 1 };
      toy.on(
        'scale-masters',
        `kubectl patch nodegroup master --type merge -p '${JSON.stringify({ spec: { cloudInstances: one } })}'; exit 1`,
      );
      await kvorum('apply --yes', 1);
      toy.edit({ logLevel: 'Debug' });
      toy.on(
        'scale-masters',
        'kubectl get nodegroup master -o jsonpath={.spec.cloudInstances.minPerZone} > seen; echo END > kvorum.out/toy/runbooks/scale-masters.journal',
      );
      await kvorum('apply --yes');
      expect([toy.read('seen'), (await live()).master, await toy.openRows()]).toEqual([
        '1',
        { ...migrated.master, ...one },
        [],
      ]);
    });

    itAtLength(
      'gets more workers before their count is sent, which Deckhouse rejects without their addresses',
      async () => {
        await migrate();
        toy.edit(MIGRATED);
        await kvorum('apply --yes');
        const policy = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'addresses' } };
        const resourceRules = [
          {
            apiGroups: ['deckhouse.io'],
            apiVersions: ['*'],
            operations: ['UPDATE'],
            resources: ['nodegroups'],
            resourceNames: ['front-end'],
          },
        ];
        const expression =
          '!has(object.spec.cloudInstances) || object.spec.cloudInstances.maxPerZone < 2 || has(object.metadata.labels)';
        await cluster.admin(
          'create -f -',
          list([
            {
              ...policy,
              kind: 'ValidatingAdmissionPolicy',
              spec: { matchConstraints: { resourceRules }, validations: [{ expression }] },
            },
            {
              ...policy,
              kind: 'ValidatingAdmissionPolicyBinding',
              spec: { policyName: 'addresses', validationActions: ['Deny'] },
            },
          ]),
        );
        toy.edit({ workers: 2 });
        await until(
          'the policy is in force',
          async () => (await toy.kvorum('diff --server', { KUBECONFIG: cluster.server.kubeconfig })).code === 1,
        );
        expect(await kvorum('apply --yes', 1)).toContain('the cluster rejects NodeGroup front-end');

        toy.on('change-machines', 'kubectl label nodegroup front-end addresses=2');
        toy.hasTerminal = true;
        expect(await kvorum('apply --yes').finally(() => (toy.hasTerminal = false))).toContain('an earlier step');
        expect([(await live())['front-end'].minPerZone, await toy.openRows()]).toEqual([2, []]);
      },
    );

    for (const isErased of [false, true]) {
      itAtLength(`is imported with a lock${isErased ? ', also without the field' : ''}`, async () => {
        await migrate();
        if (isErased) await erase();
        const into = `imported-${isErased}`;
        const context = (await cluster.admin('config current-context')).trim();
        expect(
          JSON.parse(await kvorum(`import --context ${context} --deckhouse 1.78 --into ${into} --json`)).obstacle,
        ).toBeUndefined();
        const { masters, fields } = JSON.parse(toy.read(`${into}/${LOCK}`)).clusters[into];
        expect(masters).toBe(3);
        expect(fields).toMatchObject({
          'YandexClusterConfiguration masterNodeGroup.replicas': { value: 3 },
          'NodeGroup/master spec.cloudInstances.minPerZone': { value: 3 },
          'NodeGroup/front-end spec.cloudInstances.minPerZone': { value: 1 },
          'NodeGroup/front-end spec.cloudInstances.zones': { value: ['ru-central1-a'] },
        });
      });
    }
  },
);
