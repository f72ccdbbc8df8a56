/** A namespace that is deleted and restored equals the original, apart from what the server assigns. Or the run names each difference, and fails. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { Operation } from 'kvorum/operations';

import { LoneMaster, loneMasterNeeds } from '../../judges/etcd/lone-master';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { itAtLength, randomNumbers, SEED } from '../../support/seed';
import { scriptOf } from './runbooks-on-etcd';

const DATABASES = `---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: databases.example.org }
spec:
  group: example.org
  scope: Namespaced
  names: { kind: Database, plural: databases }
  versions:
    - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }`;

/** Its discovery fails. */
const AGGREGATED_API = `---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: { name: v1.metrics.example.org }
spec: { group: metrics.example.org, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: { namespace: default, name: none } }`;

/** What the server assigns, anywhere in an object. */
const ASSIGNED = new Set([
  ...['resourceVersion', 'creationTimestamp', 'generation', 'generateName', 'clusterIPs'],
  ...['controller-uid', 'batch.kubernetes.io/controller-uid', 'kubernetes.io/service-account.uid', 'token'],
  'endpoints.kubernetes.io/last-change-trigger-time',
]);

describeConformance('restore-objects', loneMasterNeeds, () => {
  let master: LoneMaster;
  let script: string;
  let snapshot: string;
  let kinds: string;
  let original: Record<string, unknown>;
  const inShop = (...args: string[]) => master.kubectl('--namespace=shop', ...args);
  const get = async (...args: string[]) => JSON.parse(await inShop('get', '-o', 'json', ...args));
  const patch = (object: string, change: object, ...more: string[]) =>
    inShop('patch', object, '--type=merge', `--patch=${JSON.stringify(change)}`, ...more);
  const exists = async (...args: string[]) => (await inShop('get', '--ignore-not-found', '-o', 'name', ...args)) !== '';
  const argsFor = (...more: string[]) => ['--snapshot', snapshot, '--namespace', 'shop', ...more];
  const restore = (...more: string[]) => master.hosts.operate(script, argsFor(...more));
  const savedFiles = () =>
    readdirSync(join(master.hosts.folder, 'operator/.kvorum/backups/judged')).filter((name) => name.endsWith('.json'));

  /** The namespace's objects. An owner is known by its name if its UID is right, and a generated name by its prefix. */
  async function describeNamespace(): Promise<Record<string, unknown>> {
    const items = [await get('namespace/shop'), ...(await get(kinds)).items];
    const idOf = ({ kind, metadata }: any) => `${kind}/${metadata.generateName ?? metadata.name}`;
    const owners = new Map(items.map((item) => [item.metadata.uid, idOf(item)]));
    const entries = items.map(({ status, metadata: { uid: _uid, name: _name, ...metadata }, ...item }, i) => {
      metadata.ownerReferences = metadata.ownerReferences?.map((one: any) => ({ ...one, uid: owners.get(one.uid) }));
      if (idOf(items[i]) === 'Service/front') delete item.spec.clusterIP;
      const state = item.kind === 'PersistentVolumeClaim' || idOf(items[i]) === 'Job/migrate' ? status : undefined;
      const json = JSON.stringify({ ...item, metadata, state }, (key, value) =>
        ASSIGNED.has(key) ? undefined : value,
      );
      return [idOf(items[i]), JSON.parse(json.replace(/kube-api-access-\w+/g, 'token'))];
    });
    expect(new Set(entries.map(([id]) => id)).size).toBe(entries.length);
    return Object.fromEntries(entries);
  }

  /** Controllers need a moment to create their Pods and endpoints. */
  async function expectOriginal(): Promise<void> {
    const recreated = Object.keys(original).filter((id) =>
      /\/.*-$|^Endpoints\/(db|front)|^Pod\/db|kube-root-ca/.test(id),
    );
    await until('the controllers are done', async () => {
      const now = await describeNamespace();
      return recreated.every((id) => id in now);
    });
    expect(await describeNamespace()).toEqual(original);
  }

  async function finishPod(name: string): Promise<void> {
    await patch(`pod/${name}`, { status: { phase: 'Succeeded' } }, '--subresource=status');
  }

  async function deleteNamespace(): Promise<void> {
    await master.kubectl('delete', 'namespace/shop');
  }

  beforeAll(async () => {
    master = await LoneMaster.start();
    script = master.hosts.write('restore-objects', scriptOf(Operation.restoreObjects(), master.shape));
    await master.create(DATABASES);
    await until('the kind is served', () =>
      master.kubectl('get', 'databases').then(
        () => true,
        () => false,
      ),
    );
    await master.create('---\n{ apiVersion: v1, kind: Namespace, metadata: { name: shop, labels: { team: sales } } }');
    await until('it has its ServiceAccount', () => exists('serviceaccount/default'));
    await patch('serviceaccount/default', { imagePullSecrets: [{ name: 'registry' }] });
    await master.create(readFileSync(join(__dirname, 'restored-objects.yaml'), 'utf8'), '--save-config');
    const all = await master.kubectl('api-resources', '--namespaced', '--verbs=list,create', '-o', 'name');
    kinds = all
      .split('\n')
      .filter((kind) => /^(?!events)./.test(kind))
      .join();

    await until('the Pods exist', async () => (await get('pods')).items.length === 5);
    const { apiVersion, kind, metadata } = await get('database/orders');
    const ownerReferences = [{ apiVersion, kind, name: 'orders', uid: metadata.uid, controller: true }];
    for (const object of ['secret/password', 'statefulset/db']) await patch(object, { metadata: { ownerReferences } });
    await inShop('set', 'image', 'deployment/front', 'main=example.org/main:2');
    const [pod] = (await get('pods', '--selector=job-name=migrate')).items;
    await finishPod(pod.metadata.name);
    await inShop('wait', '--timeout=-1s', '--for=condition=Complete', 'job/migrate');
    await inShop('delete', 'pod', pod.metadata.name);
    await inShop('wait', '--timeout=-1s', '--for=jsonpath={.status.phase}=Bound', 'pvc/data-db-0');
    await until('the rollout is done', async () => (await inShop('get', 'pods', '-o', 'yaml')).includes('main:2'));
    original = await describeNamespace();

    await master.create(AGGREGATED_API);
    snapshot = await master.saveSnapshot();
    await master.kubectl('delete', 'apiservice/v1.metrics.example.org');
  });
  afterAll(() => master.hosts.stop());

  it('brings a deleted namespace back as it was, and runs no finished Job again', async () => {
    expect(Object.keys(original)).toEqual(expect.arrayContaining(['Endpoints/bank', 'Pod/db-', 'Pod/import-']));
    await deleteNamespace();
    const outcome = await restore('--kind', 'all');
    expect(outcome).toMatchObject({ code: 0, stdout: expect.stringContaining('secret/seller-token has a new token') });
    await expectOriginal();
    expect((await get('secret/seller-token')).data.token).toMatch(/./);
    expect(savedFiles()).toEqual([]);
  });

  itAtLength('does the same if it is killed at each step', async () => {
    await deleteNamespace();
    await master.hosts.operateWithKills(script, argsFor('--kind', 'all'), '');
    await expectOriginal();
  });

  for (const series of [0, 1, 2, 3])
    itAtLength(`brings back draw ${series} of its objects, with KVORUM_SEED=${SEED}`, async () => {
      const random = randomNumbers(series);
      const objects = [
        ...['database/orders', 'configmap/texts', 'service/db', 'service/bank', 'service/front', 'deployment/front'],
        ...['job/migrate', 'job/import', 'pod/tool', 'resourcequota/limits', 'endpointslice/bank-by-hand'],
      ];
      await inShop(
        'delete',
        '--cascade=foreground',
        objects[series]!,
        ...objects.filter((_, i) => i !== series && random(2) === 0),
      );
      await until(
        'the claim is gone with its owners',
        async () => (await exists('database/orders')) === (await exists('pvc/data-db-0')),
      );
      expect(await restore('--kind', 'all')).toMatchObject({ code: 0 });
      await expectOriginal();
    });

  it('keeps later changes of other objects, but fails if the object that was asked for has one', async () => {
    snapshot = await master.saveSnapshot();
    await patch('configmap/texts', { data: { number: '10' } });
    expect(await restore('--kind', 'configmaps')).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('configmap/texts was not deleted, and keeps its changes'),
    });
    const named = ['--kind', 'configmaps', '--name', 'texts'];
    expect(await restore(...named)).toMatchObject({
      code: 20,
      stdout: expect.stringContaining('configmap/texts differs in .data.number\n'),
    });
    await inShop('delete', 'configmap/texts');
    expect(await restore(...named)).toMatchObject({ code: 0 });
    await expectOriginal();
  });

  it('names each difference, shows no secret, and leaves nothing on the master', async () => {
    await master.create(
      '---\n{ apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: { name: owner } }',
    );
    const { apiVersion, kind, metadata } = await get('clusterrole/owner');
    await patch('configmap/texts', {
      metadata: { ownerReferences: [{ apiVersion, kind, name: 'owner', uid: metadata.uid }] },
    });
    await finishPod('tool');
    const before = snapshot;
    snapshot = await master.saveSnapshot();
    await deleteNamespace();
    await master.kubectl('delete', 'persistentvolume/disk', 'clusterrole/owner');
    await master.kubectl('create', 'namespace', 'shop');
    await inShop('create', 'secret', 'generic', 'password', '--from-literal=password=battery staple');

    const { code, stdout, stderr } = await restore('--kind', 'all');
    expect([code, stdout.match(/(?<=^ {6})\w+\/\S+ (?:differs|is|lacks) .*/gm)?.sort()]).toEqual([
      20,
      [
        'configmap/texts differs in .metadata.ownerReferences',
        'namespace/shop differs in .metadata.labels.team',
        'persistentvolumeclaim/data-db-0 lacks its volume disk, which no longer exists',
        'pod/tool is missing: it had finished, and is not run again',
        'secret/password differs in .data.password .metadata.annotations.kubectl.kubernetes.io/last-applied-configuration .metadata.ownerReferences',
        'serviceaccount/default differs in .imagePullSecrets[0].name',
      ],
    ]);
    expect(stdout + stderr).not.toMatch(/horse|staple|Y29ycmVjdCBob3JzZQ|YmF0dGVyeSBzdGFwbGU/);
    expect((await master.hosts.shell('etcd-1', 'ls /var/lib/kvorum')).stdout).not.toContain('objects');

    // The volume's data is still there.
    expect(await master.hosts.operate(script, ['--snapshot', before, '--kind', 'persistentvolumes'])).toMatchObject({
      code: 0,
    });
    await inShop('wait', '--timeout=-1s', '--for=jsonpath={.status.phase}=Bound', 'pvc/data-db-0');
  });
});
