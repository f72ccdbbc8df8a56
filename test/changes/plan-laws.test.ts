/** Whatever differs in the output of a program has a row in the plan, and the input that delivers a row has changed. */
import * as fc from 'fast-check';
import { AuditPolicy } from 'kvorum/audit';
import type { RenderedFile } from 'kvorum';
import { ClusterApp, Findings, SecretValue } from 'kvorum';
import { findingTypes, isAcknowledgeable } from '../../lib/core';
import type { DeckhouseProps, DhctlYandexCloudProps } from 'kvorum/deckhouse';
import { Cni, DeckhouseRelease } from 'kvorum/deckhouse';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { ClusterNetwork, ContainerRuntime, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { MachineOs, TimeSync } from 'kvorum/machine';
import { Lock } from 'kvorum/operations';
import type { YandexCloudProps } from 'kvorum/yandex';

import type { Change } from '../../lib/changes/change';
import type { ClusterRecord } from '../../lib/changes/lock/cluster-record';
import { compareClusters } from '../../lib/plan/compare-clusters';
import type { Program } from '../cluster/changed-programs';
import { inCloud, ofKubeadm, onHosts } from '../cluster/deployed-programs';
import { classOf, OBJECT_KINDS } from '../conformance/deckhouse/object-kinds';
import { text, TEXTS } from '../conformance/random-texts';
import { fitting } from '../conformance/random-values';
import { debianCluster } from '../kubeadm/debian-cluster';
import { cases, runs } from '../support/seed';
import { silentStderr } from '../support/stderr';
import { cluster } from '../yandex/cloud-cluster';
import { changedPaths, deliveryProblems } from './delivery-laws';

silentStderr();

interface Output {
  readonly record: ClusterRecord;
  /** Every file but runbooks, the report, and the records themselves. */
  readonly files: string;
  readonly rendered: readonly RenderedFile[];
}

/** Runs a program; undefined when it is refused. */
function outputOf(program: Program): Output | undefined {
  const app = ClusterApp.forTesting();
  // Advice is not what is shown here.
  for (const { code } of findingTypes().filter(isAcknowledgeable)) Findings.of(app).acknowledge(code, 'a test');
  try {
    program(app);
    const files = app.render();
    const shape = files.find(({ path }) => path.endsWith('/shape.json'))!;
    const lock = Lock.parse(shape.text);
    const others = files.filter(({ path }) => !/runbooks\/|(?:shape|plan|report)\.json$/.test(path));
    return { record: lock.cluster(lock.clusters[0]!)!, files: JSON.stringify(others), rendered: files };
  } catch {
    return undefined;
  }
}

/** The changes between two programs, once it is shown that there are some where the output differs. A file with a secret is unknown here. */
function changesBetween(before: Program, after: Program): readonly Change[] | undefined {
  const [from, to] = [outputOf(before), outputOf(after)];
  if (from === undefined || to === undefined) return undefined;
  const changes = compareClusters(from.record, to.record);
  expect(changes.length === 0 && from.files !== to.files).toBe(false);
  expect(deliveryProblems(from, to)).toEqual([]);
  return changes;
}

const KUBEADM: Readonly<Record<keyof KubeadmProps, Partial<KubeadmProps>>> = {
  kubernetesVersion: { kubernetesVersion: KubernetesVersion.of('1.36.2') },
  phase: { phase: 'bootstrap' },
  // Only the placeholders show where keys come from. For other keys, see test/kubeadm/known-keys.test.ts.
  secrets: {},
  programs: {
    programs: KubernetesPrograms.sysext({ url: 'https://mirror.example.org/k8s.raw', sha256: 'a'.repeat(64) }),
  },
  runtime: { runtime: ContainerRuntime.crio({ proxy: { url: 'http://10.0.0.1:3128' } }) },
  network: { network: ClusterNetwork.none({ podSubnet: '10.245.0.0/16' }) },
  serviceSubnet: { serviceSubnet: '10.97.0.0/16' },
  dnsDomain: { dnsDomain: 'corp.local' },
  imageRepository: { imageRepository: 'registry.example.org/k8s' },
  kubeProxy: { kubeProxy: 'iptables' },
  coreDns: { coreDns: false },
  acceptJoins: { acceptJoins: true },
  mastersSchedulable: { mastersSchedulable: true },
  encryption: { encryption: 'none' },
  drainWatches: { drainWatches: false },
  certificateRenewal: { certificateRenewal: false },
  clientCa: { clientCa: 'chain' },
  exposeMetrics: { exposeMetrics: true },
  nodeFailure: { nodeFailure: { evictAfter: '30s' } },
  files: { files: [{ path: '/etc/kubernetes/webhook.yaml', content: 'x' }] },
  extraArgs: { extraArgs: { apiServer: { 'max-requests-inflight': '800' } } },
  featureGates: { featureGates: { PublicKeysECDSA: true } },
  imageArchives: { imageArchives: ['/usr/share/images/all.tar'] },
  toolImage: { toolImage: 'registry.example.org/etcd:3.6.4' },
  etcdClient: {},
  encryptionKeyNumber: { encryptionKeyNumber: 2 },
  folders: { folders: ['/run/konnectivity'] },
  certSANs: { certSANs: ['api.example.org'] },
  kubelet: { kubelet: { maxPods: 200 } },
  hardening: { hardening: true },
  oidc: { oidc: { issuerUrl: 'https://login.example.org', clientId: 'kubernetes' } },
  apiServerProxy: { apiServerProxy: { url: 'http://10.0.0.1:3128' } },
  hostsFile: { hostsFile: 'all' },
  ignorePreflightErrors: { ignorePreflightErrors: ['NumCPU'] },
  // These change how scripts work, and nothing in the cluster: see their test below.
  maxUnavailable: {},
  skipChecks: {},
  // These need an audit policy and another system: see test/kubeadm/option-changes.test.ts.
  auditLog: {},
  masterReboots: {},
};

const CLOUD: Readonly<Record<keyof YandexCloudProps, Partial<YandexCloudProps>>> = {
  folderId: { folderId: 'b1g4c2a3g6vkffp3qacz' },
  os: { os: MachineOs.altContainer({ butane: '1.2.0' }) },
  imageId: { imageId: 'fd8k5kam36qhmnojj8jz' },
  imageFamily: { imageId: undefined as never, imageFamily: 'own-images' },
  network: { network: { cidr: '10.10.0.0/16', natGateway: false } },
  masters: { masters: { cores: 4, memory: 8, etcdDiskSize: 64 } },
  workers: { workers: { count: 2, cores: 4, memory: 16, bootDiskSize: 80 } },
  zones: { zones: ['ru-central1-a', 'ru-central1-d'] },
  apiClients: { apiClients: ['10.0.0.0/9'] },
  sshClients: { sshClients: ['10.0.0.0/9'] },
  publicApi: { publicApi: true },
  publicApiAddress: { publicApi: true, publicApiAddress: '203.0.113.1' },
  hostnamePrefix: { hostnamePrefix: 'k8s' },
  addressOffset: { addressOffset: 100 },
  serialConsole: { serialConsole: true },
  podNetworkPorts: { podNetworkPorts: [4789] },
  quotas: {},
  parts: { parts: [new TimeSync({ servers: ['ntp2.example.org'] })] },
  backend: {},
  replacing: { replacing: 'master-1' },
  retired: { retired: ['master-4'] },
  labels: { labels: { team: 'platform' } },
};

const MASTER = { cores: 4, memory: 8192, imageID: 'fd80example0image000' };
const ZONES = ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'] as const;

const DHCTL: Readonly<Record<keyof DhctlYandexCloudProps, Partial<DhctlYandexCloudProps>>> = {
  cloudID: { cloudID: 'b1g0example0cloud111' },
  folderID: { folderID: 'b1g0example0folder11' },
  serviceAccountJSON: { serviceAccountJSON: SecretValue.fromFile('other.json') },
  sshPublicKey: {
    sshPublicKey: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt b@example.com',
  },
  layout: { layout: 'WithoutNAT' },
  nodeNetworkCIDR: { nodeNetworkCIDR: '10.1.0.0/22' },
  masters: { masters: { zones: ZONES, instanceClass: { ...MASTER, additionalLabels: { team: 'a' } } } },
  arbiter: {},
  prefix: { prefix: 'other' },
  zones: { zones: ['ru-central1-a', 'ru-central1-d'] },
  nodeGroups: { nodeGroups: [{ name: 'front', replicas: 1, instanceClass: MASTER }] },
  withNATInstance: { layout: 'WithNATInstance', withNATInstance: { internalSubnetCIDR: '10.3.0.0/24' } },
  existingNetworkID: { existingNetworkID: 'enp0example' },
  existingZoneToSubnetIDMap: { existingZoneToSubnetIDMap: Object.fromEntries(ZONES.map((zone) => [zone, 'e9b0'])) },
  labels: { labels: { team: 'platform' } },
  dhcpOptions: { dhcpOptions: { domainName: 'corp.example' } },
  // These need 1.78, and are in MIGRATION.
  migrated: {},
  instanceClassNames: {},
};

const MIGRATION = {
  migrated: { migrated: true },
  instanceClassNames: { migrated: true, instanceClassNames: { master: 'large' } },
};

const DECKHOUSE: Readonly<Record<keyof DeckhouseProps, DeckhouseProps>> = {
  release: { release: DeckhouseRelease.V1_77 },
  cni: { cni: Cni.cilium({ tunnelMode: 'VXLAN' }) },
  deckhouse: { deckhouse: { logLevel: 'Debug' } },
  global: { global: { modules: { publicDomainTemplate: '%s.example.org' } } },
  controlPlaneManager: { controlPlaneManager: { apiserver: { certSANs: ['api.example.org'] } } },
  audit: { audit: AuditPolicy.fromYaml('apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: Metadata\n') },
  nodeManager: { nodeManager: { earlyOomEnabled: false } },
  userAuthn: { userAuthn: { idTokenTTL: '20m' } },
  certManager: { certManager: { email: 'ops@example.org' } },
  masters: { masters: { labels: { tier: 'control' } } },
  install: { install: { clusterDomain: 'corp.local' } },
  init: { init: { deckhouse: { imagesRepo: 'registry.example.org/ce' } } },
  selectorLabel: { selectorLabel: 'other' },
  existingCredentials: { existingCredentials: 'caps' },
  credentialsName: { credentialsName: 'other' },
  internalNetworkCIDRs: { internalNetworkCIDRs: ['10.0.0.0/24'] },
};

const INSTALL: Readonly<Record<keyof InstallOptions, InstallOptions>> = {
  podSubnetCIDR: { podSubnetCIDR: '10.99.0.0/16' },
  serviceSubnetCIDR: { serviceSubnetCIDR: '10.98.0.0/16' },
  podSubnetNodeCIDRPrefix: { podSubnetNodeCIDRPrefix: '25' },
  kubernetesVersion: { kubernetesVersion: '1.34' },
  clusterDomain: { clusterDomain: 'corp.local' },
  defaultCRI: { defaultCRI: 'ContainerdV2' },
  encryptionAlgorithm: { encryptionAlgorithm: 'RSA-4096' },
  proxy: { proxy: { httpProxy: 'http://proxy.example.org:3128' } },
};

type InstallOptions = NonNullable<DeckhouseProps['install']>;

const PROGRAMS = [
  ['install of Deckhouse', INSTALL, (install: object): Program => onHosts({ deckhouse: { install } })],
  ['Kubeadm', KUBEADM, (change: object): Program => ofKubeadm(3, change)],
  [
    'YandexCloud',
    CLOUD,
    (change: object): Program =>
      (app) =>
        void cluster(app, change),
  ],
  ['DhctlYandexCloud', DHCTL, (change: object): Program => inCloud({ cloud: change })],
  [
    'DhctlYandexCloud on 1.78',
    MIGRATION,
    (change: object): Program => inCloud({ release: '1.78', cloud: { migrated: false, ...change } }),
  ],
  ['Deckhouse', DECKHOUSE, (change: object): Program => onHosts({ deckhouse: change })],
] as const;

describe.each(PROGRAMS)('props of %s: the plan is empty only if the output is the same', (_name, variants, make) => {
  const rows = Object.entries(variants).filter(([, change]) => Object.keys(change as object).length > 0);

  it('nothing', () => {
    expect(changesBetween(make({}), make({}))).toEqual([]);
  });

  it.each(rows)('%s', (_prop, change) => {
    expect(changesBetween(make({}), make(change as object))).not.toHaveLength(0);
  });
});

it.each<Partial<KubeadmProps>>([{ maxUnavailable: 2 }, { skipChecks: ['registry'] }])(
  '%j changes apply.sh, and leaves nothing to deliver',
  (props) => {
    const before = outputOf((app) => void debianCluster(app))!;
    const after = outputOf((app) => void debianCluster(app, props))!;
    expect(changedPaths(before, after)).toEqual(['files/lab/apply.sh', 'files/lab/shape.json', 'files/report.json']);
    expect(compareClusters(before.record, after.record)).toMatchObject([{ subject: 'lab/apply.sh', delivery: 'none' }]);
  },
);

describe('each field of an object', () => {
  const release = DeckhouseRelease.V1_76;

  // Credentials are all secret but for one field.
  const kinds = OBJECT_KINDS.filter(({ kind }) => kind !== 'SSHCredentials');

  it.each(kinds.map((table) => [table.kind, table] as const))('%s', async (_kind, table) => {
    const Kind = classOf(table);
    const program =
      (body: object): Program =>
      (app) => {
        onHosts()(app);
        new Kind(app.node.findChild('prod'), 'object', { metadata: { name: 'object' }, ...body });
      };
    let compared = 0;
    await fc.assert(
      fc.property(...bodies(2), (one, other) => {
        const changes = changesBetween(program(one as object), program(other as object));
        if (changes === undefined) return;
        compared += 1;
        for (const { subject } of changes) expect(subject).toMatch(new RegExp(`^${table.kind}\\b`));
      }),
      runs(cases(40)),
    );
    expect(compared).toBeGreaterThan(0);

    function bodies(count: number): [fc.Arbitrary<unknown>, fc.Arbitrary<unknown>] {
      const body = fitting({ type: 'object', fields: table.fields }, { release, texts: { ...TEXTS, name: text } });
      // Random subjects are almost never valid.
      const valid = body.map((one) => {
        const subjects = one.spec?.subjects?.map(({ name }) => ({ kind: 'Group', name }));
        return subjects === undefined ? one : { ...one, spec: { ...one.spec, subjects } };
      });
      return Array.from({ length: count }, () => valid) as [fc.Arbitrary<unknown>, fc.Arbitrary<unknown>];
    }
  });
});
