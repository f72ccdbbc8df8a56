/** What `kvorum apply` sends to a real API server. It has no kubelet, so no Pod runs. */
import { execFileSync } from 'node:child_process';
import { copyFileSync, globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance, judge, shared } from '../../judges/shared';
import { modeOf } from '../../support/folders';
import { AT_LENGTH } from '../../support/seed';
import { LOCK, ToyCluster } from './toy-cluster';
import { ToyProject } from './toy-project';

const FLANNEL = '-n kube-flannel daemonset/flannel';
const IMAGE = '.spec.template.spec.containers[0].image';
const NEEDS = {
  judges: [...apiServerJudges, 'sops', 'age-keygen'],
  shared: AT_LENGTH ? ['upstream/addons'] : [],
} as const;

function crd(kind: string, description: string): object {
  const plural = `${kind.toLowerCase()}s`;
  const versions = [
    { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object', description } } },
  ];
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    // A chart gives its namespace to all its objects.
    metadata: { name: `${plural}.example.com`, namespace: 'shop' },
    spec: { group: 'example.com', scope: 'Namespaced', names: { kind, plural }, versions },
  };
}

describeConformance('the objects of kvorum apply', NEEDS, () => {
  let cluster: ToyCluster;
  let toy: ToyProject;
  const admin = (line: string, input?: object) => cluster.admin(line, input);
  const get = (object: string, path: string) => admin(`get ${object} --ignore-not-found -o jsonpath={${path}}`);
  const valueOf = (name: string) => get(`configmap/${name}`, '.data.value');
  const managersOf = (object: string) => get(object, '.metadata.managedFields[*].manager');
  const recorded = () => JSON.parse(toy.read(LOCK)).clusters.toy;
  const kvorum = async (line: string, code = 0): Promise<string> => {
    const ended = await toy.kvorum(line, {
      KUBECONFIG: toy.at('kubeconfig'),
      SOPS_AGE_KEY_FILE: toy.at('age.key'),
    });
    if (ended.code !== code) throw new Error(`${line} exited with ${ended.code}:\n${ended.out}${ended.err}`);
    return ended.out + ended.err;
  };
  /** Records the program, and applies only its Pod network, with the command of the first master. */
  const create = async (wish: object = {}): Promise<void> => {
    toy.edit(wish);
    await kvorum('apply --dry-run');
    toy.write(LOCK, toy.read('kvorum.out/toy/shape.json'));
    await admin(`apply --server-side --force-conflicts -f ${toy.at('kvorum.out/toy/create/network.yaml')}`);
  };
  const createWithOldLock = async (wish: object = {}): Promise<void> => {
    await create(wish);
    const record = { ...recorded(), library: '0.3.0', network: undefined, unsent: undefined, defaulted: undefined };
    toy.write(LOCK, JSON.stringify({ version: 2, clusters: { toy: record } }));
  };

  beforeAll(async () => void (cluster = await ToyCluster.start()));
  afterAll(() => cluster.stop());
  beforeEach(async () => {
    toy = new ToyProject(cluster.server.kubeconfig);
    copyFileSync(join(__dirname, 'objects-program.cjs'), toy.at('main.cjs'));
    copyFileSync(cluster.server.kubeconfig, toy.at('kubeconfig'));
    initSecrets(toy.at('secrets'), 'ECDSA-P256');
    await admin('delete configmaps,secrets,daemonsets --all --all-namespaces --wait=false');
  });
  afterEach(() => toy.remove());

  it('takes over a Pod network without a write, and then delivers its changes, also with GitOps', async () => {
    await createWithOldLock();
    const version = await get(FLANNEL, '.metadata.resourceVersion');
    expect(await kvorum('apply')).toContain('nothing changes');
    expect([await get(FLANNEL, '.metadata.resourceVersion'), recorded().unsent]).toEqual([version, []]);

    toy.edit({ flannel: { image: 'example.com/flannel:v2' } });
    expect(await kvorum('apply --yes --skip-manifests')).toContain(
      'Recorded in the lock: DaemonSet kube-flannel/flannel',
    );
    expect([await get(FLANNEL, IMAGE), await managersOf(FLANNEL)]).toEqual(['example.com/flannel:v2', 'kubectl']);
  });

  it('withholds edited objects until it has their own consent, and delivers the rest', async () => {
    await createWithOldLock({ maps: { edited: 'a', missing: 'a' } });
    await admin('create configmap edited --from-literal=value=by-hand');
    await admin(`set image ${FLANNEL} flannel=example.com/flannel:by-hand`);
    toy.edit({ maps: { edited: 'b', missing: 'a', added: 'a' } });
    const digest = recorded().objects['ConfigMap/default/edited'];
    expect(await kvorum('apply --yes', 2)).toMatch(/by-hand -> b[^]*--overwrite-edits/);
    expect(await Promise.all(['edited', 'missing', 'added'].map(valueOf))).toEqual(['by-hand', 'a', 'a']);
    expect(recorded().objects['ConfigMap/default/edited']).toBe(digest);
    expect(recorded().unsent).toEqual(['ConfigMap/default/edited', 'DaemonSet/kube-flannel/flannel']);

    await kvorum('accept');
    expect(await kvorum('apply --yes', 2)).toContain('by-hand -> b');
    expect(await get(FLANNEL, IMAGE)).toContain('by-hand');
    await kvorum('apply --yes --overwrite-edits');
    expect([await valueOf('edited'), recorded().unsent]).toEqual(['b', []]);
    expect(await get(FLANNEL, IMAGE)).toContain('flannel-io');
  });

  it('withholds one Secret of an encrypted file, and shows no value', async () => {
    execFileSync(judge('age-keygen'), ['-o', toy.at('age.key')], { stdio: 'ignore' });
    await createWithOldLock({ secrets: ['edited', 'missing'], recipients: toy.read('age.key').match(/age1\w+/g) });
    await admin('create secret generic edited --from-literal=word=rotated');
    const values = ['rotated', 'hunter-2-hunter'];
    expect(await kvorum('apply --yes', 2)).not.toMatch(new RegExp([...values, ...values.map(btoa)].join('|')));
    expect(await get('secrets edited missing', '.items[*].data.word')).toBe(values.map(btoa).join(' '));
  });

  describe('without a namespace', () => {
    const useNamespace = (name: string) =>
      execFileSync(judge('kubectl'), [
        '--kubeconfig',
        toy.at('kubeconfig'),
        'config',
        'set-context',
        '--current',
        '--namespace',
        name,
      ]);
    const mapsIn = (namespace: string) => get(`-n ${namespace} configmaps`, '.items[*].data.value');
    const applyMap = (namespace: string, name: string, value: string) =>
      admin('apply -f -', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data: { value } });
    beforeAll(() => admin('create namespace team'));

    it('stay where they were first delivered, whatever the context', async () => {
      execFileSync(judge('age-keygen'), ['-o', toy.at('age.key')], { stdio: 'ignore' });
      await create({ isBare: true, recipients: toy.read('age.key').match(/age1\w+/g) });
      useNamespace('team');
      toy.edit({ maps: { one: 'a', old: 'a' } });
      expect(await kvorum('apply --yes')).toMatch(/name no namespace.*\n +ConfigMap team\/one/);

      // A colleague has only the program, and another context.
      useNamespace('default');
      for (const path of [LOCK, 'kvorum.out']) rmSync(toy.at(path), { recursive: true });
      await kvorum('accept --from-cluster');
      await kvorum('diff --server');
      toy.edit({ maps: { one: 'b' }, secrets: ['word'] });
      expect(await kvorum('apply --yes', 2)).toContain('kubectl delete configmap old --namespace team');
      expect([await mapsIn('team'), await mapsIn('default')]).toEqual(['a b', '']);
      expect(await get('-n team secret/word', '.data.word')).toBe(btoa('hunter-2-hunter'));
    }, 300_000);

    it("are found if the lock does not say where they are, and are told from other people's", async () => {
      await applyMap('default', 'one', 'theirs');
      await create({ isBare: true, maps: { one: 'a', old: 'a' } });
      await admin(`-n team apply -f ${globSync(toy.at('dist/*add-on*'))[0]}`);
      await kvorum('diff');
      toy.edit({ maps: { one: 'b' } });
      expect(await kvorum('apply --yes', 2)).toMatch(/also exists in default[^]*configmap old --namespace team/);
      expect([await mapsIn('team'), await mapsIn('default')]).toEqual(['a b', 'theirs']);
    });

    it('are not offered for deletion once the program names their namespace', async () => {
      await create({ isBare: true, maps: { one: 'a' } });
      await applyMap('default', 'one', 'a');
      toy.edit({ isBare: false });
      expect(await kvorum('apply --yes')).not.toMatch(/kubectl delete|did not create/);
    });
  });

  describe('that somebody else has created', () => {
    it('are saved before --yes overwrites them, and stay after a revert, also if a run has failed', async () => {
      await create();
      await admin('create configmap theirs --from-literal=value=original');
      await admin('create secret generic word --from-literal=word=precious');
      toy.edit({ maps: { theirs: 'a', ours: 'a', Invalid: 'a' }, secrets: ['word'] });
      const report = await kvorum('apply --yes --skip-server-check', 1);
      const copies = report.match(/\S+overwritten\S+\.json/g)!;
      expect(copies.map(modeOf)).toEqual(['0600', '0600']);
      expect(report).not.toMatch(new RegExp(`precious|${btoa('precious')}`));
      toy.edit({ maps: { theirs: 'a', ours: 'a' } });
      await kvorum('apply --yes');
      expect(await valueOf('theirs')).toBe('a');

      toy.edit({ maps: {}, secrets: [] });
      expect((await kvorum('apply --yes', 2)).match(/kubectl delete .*/g)).toEqual([
        'kubectl delete configmap ours --namespace default',
      ]);
      for (const copy of copies) await admin(`replace --filename ${copy}`);
      expect([await valueOf('theirs'), await get('secret/word', '.data.word')]).toEqual(['original', btoa('precious')]);
    }, 300_000);

    it('are recognized after an earlier release has overwritten them', async () => {
      await admin('create configmap coredns --from-literal=value=original --field-manager=kubeadm');
      // The API server records times in whole seconds.
      await Promise.all([create({ maps: { coredns: 'a' } }), setTimeout(1000)]);
      await admin(`apply -f ${toy.at('dist')}`);
      toy.edit({ maps: {} });
      expect(await kvorum('apply --yes')).toContain('it stays in the cluster');
    });
  });

  describe('of an imported kubeadm cluster', () => {
    const importWith = async (maps: object, ofLock: object): Promise<void> => {
      copyFileSync(join(__dirname, 'imported-program.cjs'), toy.at('main.cjs'));
      toy.edit({ maps });
      await kvorum('apply --dry-run');
      const record = { ...JSON.parse(toy.read('kvorum.out/toy/shape.json')).clusters.toy, ...ofLock };
      toy.write(LOCK, JSON.stringify({ version: 2, clusters: { toy: record } }));
    };

    it('delivers a backup, and none of many imported objects without consent', async () => {
      const maps = Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`map-${i}`, 'a']));
      await importWith(maps, { library: '0.3.0', unsent: undefined, imported: undefined });
      await kvorum('apply --dry-run');
      await kvorum('accept');
      toy.edit({ maps: { ...maps, added: 'a' }, etcd: { backup: {} } });
      const report = await kvorum('apply --yes', 2);
      expect(report).toMatch(/consent for 40 imported objects[^]*and 21 more/);
      expect(report).not.toContain('map-9');
      expect(await get('cronjobs -A', '.items[*].metadata.name')).toContain('etcd-backup');
      expect(recorded().identity).toBe(await get('namespace/kube-system', '.metadata.uid'));
      await kvorum('apply --yes --all-steps', 2);
      expect(await cluster.maps()).toEqual({ added: 'a' });

      toy.edit({ maps: { 'map-0': 'a', added: 'a' } });
      await kvorum('apply --dry-run');
      await kvorum('accept');
      await kvorum('apply --yes --overwrite-edits');
      expect([await cluster.maps(), recorded().imported]).toEqual([{ 'map-0': 'a', added: 'a' }, []]);
    }, 300_000);

    it('leaves an equal object to its owner, also after the owner has changed it', async () => {
      await importWith({ owned: 'a' }, {});
      await admin('create configmap owned --from-literal=value=b');
      toy.edit({ maps: { owned: 'b' } });
      await kvorum('apply --yes --all-steps');
      expect(await managersOf('configmap/owned')).toBe('kubectl-create');

      await admin('patch configmap owned -p {"data":{"value":"c"}}');
      toy.edit({ maps: { owned: 'b', added: 'a' } });
      expect(await kvorum('apply --yes', 2)).toContain('c -> b');
      expect(await cluster.maps()).toEqual({ owned: 'c', added: 'a' });
    }, 300_000);
  });

  it('never installs a second Pod network', async () => {
    await create();
    toy.edit({ network: toy.read('kvorum.out/toy/create/network.yaml').replaceAll('name: flannel', 'name: other') });
    expect(await kvorum('apply --yes --overwrite-edits', 2)).toContain('kube-flannel/flannel -> kube-flannel/other');
    await kvorum('accept');
    expect(await kvorum('apply --yes --overwrite-edits', 2)).toContain('may run another Pod network');
    expect(await get('daemonsets -A', '.items[*].metadata.name')).toBe('flannel');
  });

  it('delivers an add-on in one run, and only a large CRD on the server side', async () => {
    await create();
    const metadata = { name: 'one', namespace: 'shop' };
    const others = [
      ...['Small', 'Large'].map((kind) => ({ apiVersion: 'example.com/v1', kind, metadata })),
      // It is large only once kubectl has escaped it.
      crd('Large', '<'.repeat(50_000)),
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } },
    ];
    toy.edit({ objects: [...others, crd('Small', 'x'.repeat(260_000))] });
    await kvorum('apply --yes');
    expect(await get('-n shop smalls,larges', '.items[*].kind')).toBe('Small Large');
    expect(await managersOf('crd/smalls.example.com')).toContain('client-side');
    expect(await managersOf('crd/larges.example.com')).not.toContain('client-side');

    toy.edit({ objects: [...others, crd('Small', 'y'.repeat(270_000))] });
    await kvorum('apply --yes');
    expect(await get('crd/smalls.example.com', '.spec..description')).toHaveLength(270_000);
  });

  it('repairs a CRD whose objects cannot be read, because its conversion webhook is down', async () => {
    await create();
    const definition: any = crd('Thing', 'A thing');
    definition.spec.versions.push({ ...definition.spec.versions[0], name: 'v2', storage: false });
    const thing = { apiVersion: 'example.com/v2', kind: 'Thing', metadata: { name: 'one', namespace: 'default' } };
    toy.edit({ objects: [definition, thing] });
    await kvorum('apply --yes');
    const clientConfig = { service: { name: 'missing', namespace: 'default' } };
    const conversion = { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } };
    await admin('apply -f -', { ...definition, spec: { ...definition.spec, conversion } });
    toy.edit({ maps: { added: 'a' } });
    expect(await kvorum('apply --yes')).toMatch(/Not compared:\n +Thing default\/one: .*conversion webhook/);
  });

  it('tries again for a limited time while a webhook does not answer, but not after another error', async () => {
    const webhook = {
      name: 'starting.example.com',
      clientConfig: { service: { namespace: 'default', name: 'missing' } },
      rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['secrets'] }],
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'default' } },
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    };
    const kind = 'ValidatingWebhookConfiguration';
    await admin('create -f -', {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind,
      metadata: { name: 'starting' },
      webhooks: [webhook],
    });
    await create();
    toy.edit({ secrets: ['word'] });
    expect(await kvorum('apply --yes --wait 0.1', 1)).toContain('failed calling webhook');
    expect(Object.keys(recorded().objects)).not.toContain('Secret/default/word');

    const { process: child, ended } = toy.start('apply --yes --wait 900', { KUBECONFIG: cluster.server.kubeconfig });
    const retried = new Promise((resolve) =>
      child.stdout!.on('data', (text: string) => text.includes('Trying again') && resolve(text)),
    );
    await Promise.race([retried, ended]);
    await admin(`delete ${kind} starting`);
    expect(await ended).toMatchObject({ code: 0, out: expect.stringContaining('for at most 900 s') });

    toy.edit({ maps: { Invalid: 'a' } });
    expect(await kvorum('apply --yes --skip-server-check', 1)).not.toContain('Trying again');
  });

  if (AT_LENGTH) {
    const upstream = (name: string): string => shared('upstream/addons', `${name}.yaml`);

    it('delivers Calico, MetalLB and the CRD of Prometheus in one run', async () => {
      await create();
      const prometheus = {
        apiVersion: 'monitoring.coreos.com/v1',
        kind: 'Prometheus',
        metadata: { name: 'main' },
        spec: {},
      };
      toy.edit({ objects: [prometheus], includes: ['calico', 'metallb', 'prometheus-crd'].map(upstream) });
      await kvorum('apply --yes');
      await admin(`get -f ${toy.at('dist')}`);
      expect(await kvorum('apply')).not.toContain('These differ');
    }, 300_000);

    it('takes over Calico as the Pod network, and updates it', async () => {
      const network = readFileSync(upstream('calico'), 'utf8');
      await createWithOldLock({ network });
      await kvorum('apply');
      toy.edit({ network: network.replace('veth_mtu: "0"', 'veth_mtu: "1400"') });
      await kvorum('apply --yes');
      expect(await get('-n kube-system configmap/calico-config', '.data.veth_mtu')).toBe('1400');
    }, 300_000);
  }
});
