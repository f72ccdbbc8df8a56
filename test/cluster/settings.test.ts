/** What a policy can read about a cluster. */
import { ApiObject, JsonPatch } from 'cdk8s';
import { TerraformResource, TerraformStack } from 'cdktf';
import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster, SecretValue } from 'kvorum';
import type { MultiMasterClusterProps } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease, DhctlCloud, DhctlYandexCloud, ModuleConfig } from 'kvorum/deckhouse';
import type { DeckhouseProps, DhctlYandexCloudProps } from 'kvorum/deckhouse';
import { ExistingKubeadm, KubernetesVersion } from 'kvorum/kubeadm';
import type { ExistingKubeadmProps, KubeadmProps } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import { YandexCloud } from 'kvorum/yandex';

import { machines } from '../../examples/kubeadm-libvirt/main';
import { CLOUDS, SECRET } from '../deckhouse/clouds';
import { PUBLIC_KEY } from '../deckhouse/keys';
import { hosts, kubeadm, lab, MASTERS } from '../kubeadm/clusters';
import { clusterOf } from '../libvirt/clusters';
import { codesOf } from '../support/errors';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { backend, cluster as inYandexCloud, PROPS, stacksIn } from '../yandex/cloud-cluster';
import { adopted, changed } from './changed-programs';

const folder = freshFolder();
silentStderr();

type Options = Partial<MultiMasterClusterProps>;

function ofKubeadm(props: Partial<KubeadmProps>, options: Options = {}, app = ClusterApp.forTesting()) {
  const distribution = kubeadm(props);
  lab(app, distribution, options);
  return distribution.settings;
}

function withDeckhouse(props: DeckhouseProps = {}, options: Options = {}) {
  const distribution = new Deckhouse({ release: DeckhouseRelease.V1_76, ...props });
  const cluster = new MultiMasterCluster(ClusterApp.forTesting(), 'prod', { replicas: 3, distribution, ...options });
  return { distribution, cluster };
}

const existingKubeadm = (props: Partial<ExistingKubeadmProps> = {}): ExistingKubeadm =>
  new ExistingKubeadm({
    kubernetesVersion: KubernetesVersion.of('1.34.4'),
    controlPlaneEndpoint: '10.0.0.5:8443',
    ...props,
  });

const byHand = (distribution: ExistingKubeadm): MultiMasterCluster =>
  new MultiMasterCluster(ClusterApp.forTesting(), 'prod', {
    replicas: 3,
    distribution,
    infrastructure: new ExistingHosts({ masters: MASTERS }),
  });

const DHCTL: DhctlYandexCloudProps = {
  cloudID: 'cloud',
  folderID: 'folder',
  serviceAccountJSON: SecretValue.unsafePlainText(SECRET),
  sshPublicKey: PUBLIC_KEY,
  layout: 'Standard',
  nodeNetworkCIDR: '10.0.0.0/22',
  masters: { instanceClass: { cores: 4, memory: 8192, imageID: 'fd8' } },
};

describe('Kubeadm', () => {
  test('has the defaults of props that the program leaves out', () => {
    expect(ofKubeadm({ hardening: undefined, clientCa: undefined }, { etcd: {} })).toEqual({
      kubernetesVersion: '1.36.3',
      kubernetesMinor: 36,
      auditPolicy: true,
      encryptsSecrets: true,
      etcdBackup: true,
      offClusterBackup: false,
      podSubnet: '10.244.0.0/16',
      serviceSubnet: '10.96.0.0/12',
      dnsDomain: 'cluster.local',
      hardening: true,
      exemptNamespaces: ['kube-flannel', 'kube-system'],
      certificateRenewal: true,
      clientCa: 'signing',
      auditLog: { maxAge: 30, maxBackups: 10, maxSize: 100 },
      externalEtcd: false,
      runtime: 'CRI-O',
      imageRepository: 'registry.k8s.io',
      kubeProxy: 'iptables',
      coreDns: true,
      exposeMetrics: false,
      mastersSchedulable: false,
      extraArgs: {},
      kubelet: {},
      featureGates: {},
    });
  });

  test.each<[Partial<KubeadmProps>, object?]>([
    [{ hardening: false }],
    [{ certificateRenewal: false }],
    [{ clientCa: 'chain' }],
    [{ serviceSubnet: '10.100.0.0/16' }],
    [{ dnsDomain: 'lab.local' }],
    [{ imageRepository: 'registry.example.org/k8s' }],
    [{ kubeProxy: false }],
    [{ kubeProxy: { mode: 'nftables' } }, { kubeProxy: 'nftables' }],
    [{ coreDns: false }],
    [{ exposeMetrics: true }],
    [{ mastersSchedulable: true }],
    [{ oidc: { issuerUrl: 'https://sso.example.org', clientId: 'kubernetes' } }],
    [{ extraArgs: { apiServer: { 'event-ttl': '2h' } } }],
    [{ kubelet: { maxPods: 200 } }],
    [{ encryption: 'none' }, { encryptsSecrets: false }],
    [{ auditLog: { maxAge: 90 } }, { auditLog: { maxAge: 90, maxBackups: 10 } }],
  ])('shows %j', (...[props, expected = props]) => {
    expect(ofKubeadm(props)).toMatchObject(expected);
  });

  test("shows the cluster's options", () => {
    const settings = ofKubeadm({}, { audit: false, etcd: { backup: false } });
    expect([settings.auditPolicy, settings.auditLog, settings.etcdBackup]).toEqual([false, undefined, false]);
  });

  test('a running cluster that is not hardened does not count as hardened by default', () => {
    const seen: boolean[] = [];
    const program = (hardening?: boolean) => (app: ClusterApp) =>
      void seen.push(ofKubeadm({ hardening, phase: 'steady' }, {}, app).hardening);
    changed(program(), adopted(program(false), folder()));
    expect(seen.at(-1)).toBe(false);
  });
});

test('ExistingKubeadm shows what its flags turn on', () => {
  const plain = existingKubeadm();
  const extraArgs = { 'audit-policy-file': '/etc/kubernetes/pki/a.yaml', 'encryption-provider-config': '/etc/e.yaml' };
  const strict = existingKubeadm({ apiServer: { extraArgs } });
  for (const distribution of [plain, strict]) byHand(distribution);
  const off = { auditPolicy: false, encryptsSecrets: false, etcdBackup: false };
  expect(plain.settings).toMatchObject({ ...off, kubernetesMinor: 34, serviceSubnet: '10.96.0.0/12' });
  expect(strict.settings).toMatchObject({ auditPolicy: true, encryptsSecrets: true });
  expect(strict.settings.apiServerArgs['encryption-provider-config']).toEqual(['/etc/e.yaml']);
});

describe('Deckhouse', () => {
  const installed = (props: DeckhouseProps = {}) =>
    withDeckhouse({ cni: Cni.cilium(), ...props }, { infrastructure: new ExistingHosts({ masters: MASTERS }) });

  test('has the defaults of the library and of the release', () => {
    const version = DeckhouseRelease.V1_76.defaultKubernetesVersion;
    expect(installed().distribution.settings).toEqual({
      kubernetesVersion: version,
      kubernetesMinor: Number(version.slice(2)),
      auditPolicy: true,
      encryptsSecrets: false,
      etcdBackup: true,
      offClusterBackup: false,
      podSubnet: '10.111.0.0/16',
      serviceSubnet: '10.222.0.0/16',
      dnsDomain: 'cluster.local',
      release: '1.76',
      releaseMinor: 76,
      highAvailability: true,
      builtInAuditRules: true,
      modules: { 'cni-cilium': true, 'control-plane-manager': true },
    });
  });

  test.each<[DeckhouseProps, object]>([
    [{ install: { kubernetesVersion: '1.34' } }, { kubernetesVersion: '1.34', kubernetesMinor: 34 }],
    [{ release: DeckhouseRelease.V1_78, controlPlaneManager: { kubernetesVersion: '1.35' } }, { kubernetesMinor: 35 }],
    [{ deckhouse: { releaseChannel: 'Stable' } }, { releaseChannel: 'Stable' }],
    [{ global: { highAvailability: false } }, { highAvailability: false }],
    [{ controlPlaneManager: { apiserver: { encryptionEnabled: true } } }, { encryptsSecrets: true }],
    [{ controlPlaneManager: { etcd: { backup: { enabled: false } } } }, { etcdBackup: false }],
    [{ audit: {} }, { auditPolicy: false, builtInAuditRules: true }],
  ])('shows %j', (props, expected) => {
    expect(installed(props).distribution.settings).toMatchObject(expected);
  });

  test('does not guess the version and the networks of a cluster that others have installed', () => {
    const { kubernetesVersion, kubernetesMinor, podSubnet } = withDeckhouse().distribution.settings;
    expect([kubernetesVersion, kubernetesMinor, podSubnet]).toEqual([undefined, undefined, undefined]);
  });

  test('shows patches, and ModuleConfigs that the program adds', () => {
    const { distribution, cluster } = withDeckhouse();
    const patch = JsonPatch.replace('/spec/settings/apiserver/auditPolicyEnabled', false);
    ApiObject.of(cluster.deckhouse.controlPlaneManager).addJsonPatch(patch);
    new ModuleConfig(cluster, 'off', { metadata: { name: 'admission-policy-engine' }, spec: { enabled: false } });
    expect(distribution.settings).toMatchObject({ auditPolicy: false, modules: { 'admission-policy-engine': false } });
  });

  test('can be read next to secrets, before a synth and in a check', () => {
    const auth = { bearerToken: SecretValue.unsafePlainText(SECRET) };
    const update = { notification: { webhook: 'https://hooks.example.org', auth } };
    const { distribution, cluster } = withDeckhouse({ deckhouse: { releaseChannel: 'Stable', update } });
    const seen = [distribution.settings.releaseChannel];
    Findings.of(cluster).addCheck(() => (seen.push(distribution.settings.releaseChannel), []));
    (cluster.node.root as ClusterApp).render();
    expect(seen).toEqual(['Stable', 'Stable']);
  });
});

describe('infrastructures', () => {
  test('YandexCloud shows each machine as Terraform gets it', () => {
    const app = ClusterApp.forTesting();
    const workers = { ...PROPS.workers!, preemptible: true, coreFraction: 50, publicAddresses: true } as const;
    const { settings } = inYandexCloud(app, { backend, workers }).infrastructure as YandexCloud;
    const instances = [...stacksIn(app).values()].flatMap(({ resource }) =>
      Object.values(resource?.yandex_compute_instance ?? {}),
    );
    expect(settings).toMatchObject({ publicApi: false, serialConsole: false, hasBackend: true, labels: {} });
    expect(settings.machines.map(({ etcdDiskSize }) => etcdDiskSize)).toEqual([32, 32, 32, undefined, undefined]);
    expect(instances).toMatchObject(
      settings.machines.map((machine) => ({
        name: `prod-${machine.host}`,
        zone: machine.zone,
        platform_id: machine.platform,
        resources: { cores: machine.cores, memory: machine.memory },
        boot_disk: { initialize_params: { size: machine.bootDiskSize, type: machine.diskType } },
        network_interface: [{ ip_address: machine.address, ...(machine.hasPublicAddress && { nat: true }) }],
      })),
    );
    expect(settings.machines[0]).toMatchObject({ preemptible: false, coreFraction: 100, hasPublicAddress: false });
    expect(settings.machines[3]).toMatchObject({ preemptible: true, coreFraction: 50, hasPublicAddress: true });
  });

  test('DhctlYandexCloud has its default prefix, zones and disks', () => {
    const infrastructure = new DhctlYandexCloud(DHCTL);
    withDeckhouse({}, { infrastructure });
    expect(infrastructure.settings).toMatchObject({
      prefix: 'prod',
      zones: expect.arrayContaining(['ru-central1-a']),
      masters: { replicas: 3, instanceClass: { memory: 8192, diskSizeGB: 50 } },
    });
  });

  test('LibvirtHosts has the hypervisor and the disks of each machine', () => {
    const cluster = clusterOf();
    const { settings } = cluster.infrastructure as LibvirtHosts;
    expect(settings).toMatchObject({ domainType: 'kvm', autostart: true });
    expect(settings.machines.map(({ hypervisor }) => hypervisor)).toEqual(cluster.hosts.hosts.map(({ zone }) => zone));
    expect(settings.machines[0]!.disks).toMatchObject({ etcd: 10, containers: 30 });
  });

  test('ExistingHosts has the group and the system of each host', () => {
    const infrastructure = hosts({ workers: [{ name: 'gpu01', address: '10.150.0.171', group: 'gpu' }] });
    lab(ClusterApp.forTesting(), kubeadm(), { infrastructure });
    expect(infrastructure.settings.hosts.map(({ group }) => group)).toEqual(['master', 'master', 'master', 'gpu']);
    expect(infrastructure.settings.hosts[3]).toMatchObject({
      address: '10.150.0.171',
      os: expect.stringMatching(/^ALT/),
    });
  });
});

describe.each<[string, () => MultiMasterCluster]>([
  [
    'kubeadm',
    () =>
      lab(
        ClusterApp.forTesting(),
        kubeadm({
          kubelet: { evictionHard: { 'memory.available': '1Gi' } },
          files: [{ path: '/etc/kubernetes/webhook.yaml', content: SECRET }],
        }),
      ),
  ],
  ['existing kubeadm', () => byHand(existingKubeadm({ featureGates: { PublicKeysECDSA: true } }))],
  ['libvirt', () => clusterOf()],
  ['Yandex Cloud', () => inYandexCloud(ClusterApp.forTesting(), { backend, labels: { team: 'platform' } })],
  ['dhctl in Yandex Cloud', () => withDeckhouse({}, { infrastructure: new DhctlYandexCloud(DHCTL) }).cluster],
  ...Object.entries(CLOUDS).map(([name, configuration]): [string, () => MultiMasterCluster] => [
    `dhctl in ${name}`,
    () => withDeckhouse({}, { infrastructure: new DhctlCloud({ configuration }) }).cluster,
  ]),
])('the settings of a cluster with %s', (_name, make) => {
  const settingsOf = ({ distribution, infrastructure }: MultiMasterCluster): object[] =>
    [distribution, infrastructure].map((strategy) => (strategy as unknown as { settings: object }).settings);
  const objectsIn = (value: unknown): object[] =>
    typeof value === 'object' && value !== null ? [value, ...Object.values(value).flatMap(objectsIn)] : [];

  test('are frozen plain data without secrets', () => {
    const settings = settingsOf(make());
    for (const object of settings.flatMap(objectsIn)) {
      expect(Object.isFrozen(object)).toBe(true);
      expect(['Object', 'Array']).toContain(object.constructor.name);
    }
    expect(JSON.stringify(settings)).not.toMatch(/secret[:"]|top-secret/);
  });
});

test("reading the settings freezes none of the program's objects, and they cannot be replaced", () => {
  const labels = { team: 'platform' };
  const cloud = inYandexCloud(ClusterApp.forTesting(), { labels }).infrastructure as YandexCloud;
  expect(cloud.settings.labels).toEqual(labels);
  expect(Object.isFrozen(labels)).toBe(false);
  expect(Reflect.set(cloud, 'settings', {})).toBe(false);
});

test.each([
  kubeadm(),
  existingKubeadm(),
  new Deckhouse(),
  hosts(),
  new LibvirtHosts(machines),
  new YandexCloud(PROPS),
  new DhctlYandexCloud(DHCTL),
  new DhctlCloud({ configuration: CLOUDS.aws }),
])('$name has no settings until a cluster uses it', (strategy) => {
  expect(codesOf(() => strategy.settings)).toEqual(['KV2215']);
});

describe('the stacks of a cluster', () => {
  test('are its own, in order, and have all its resources', () => {
    const app = ClusterApp.forTesting();
    new TerraformStack(app, 'other');
    const prod = inYandexCloud(app, { backend });
    prod.secretsChart();
    const ids = ['network', 'master-0', 'master-1', 'master-2', 'workers'].map((id) => `prod-${id}`);
    expect(prod.stacks.map(({ node }) => node.id)).toEqual(ids);
    const resources = prod.stacks.flatMap(({ node }) => node.findAll()).filter(TerraformResource.isTerraformResource);
    const stacks = stacksIn(app);
    const written = ids.flatMap((id) => Object.values(stacks.get(id)!.resource!).flatMap(Object.keys));
    expect(resources.map(({ friendlyUniqueId }) => friendlyUniqueId).sort()).toEqual(written.sort());
  });

  test('are none on existing hosts', () => {
    expect(lab(ClusterApp.forTesting()).stacks).toEqual([]);
  });
});
