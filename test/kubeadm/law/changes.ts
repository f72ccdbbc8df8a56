/**
 * A change for every prop of a kubeadm cluster on Debian, for the tests of one law: creating A and applying B gives the same
 * cluster as creating B, or the plan keeps a row that says what is left.
 */
import { join } from 'node:path';
import { rootCertificates } from 'node:tls';

import { SecretValue } from 'kvorum';
import { BalancerHosts, BalancerPrograms } from 'kvorum/balancer';
import { EtcdVersion, ExternalEtcd, MemberForm } from 'kvorum/etcd';
import { ClusterNetwork, ContainerRuntime, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { BlockDevice, LoginEnvironment, MachineOs } from 'kvorum/machine';

import { SSH_KEY } from '../../machine/cloud-clusters';

/** Values by `OWNER.PROP`. The name of a class alone adds that machine part, or chooses that endpoint, with these props. */
export type Settings = Readonly<Record<string, unknown>>;

/**
 * - `delivered`: `kvorum apply` makes the change, if it changes the cluster at all.
 * - `refused`: the synth fails.
 * - `refused by hosts`: apply.sh stops before it changes a host, and says what to do. The rows stay.
 * - `manual`: a row stays, and says what to do.
 */
export type Outcome = 'delivered' | 'refused' | 'refused by hosts' | 'manual';

interface Entry {
  readonly outcome: Outcome;
  readonly value: unknown;
  /** What both programs need. */
  readonly given?: Settings;
  /** What must change with it. */
  readonly together?: Settings;
  /** Whether the walk in the lab may take it. Its value is JSON, and it leaves the machine's kernel alone. */
  readonly inLab?: boolean;
  /** Whether it needs what mock hosts lack: a join, a runbook that changes files, or a disk. */
  readonly needsCluster?: boolean;
  /** What the manual says stays on a host after it has left the program. */
  readonly stays?: RegExp;
}

const entry =
  (outcome: Outcome) =>
  (value: unknown, given: Settings = {}): Entry => ({ outcome, value, given });
const delivered = entry('delivered');
const refused = entry('refused');
const refusedByHosts = entry('refused by hosts');
const manual = entry('manual');
const inLab = (value: unknown): Entry => ({ ...delivered(value), inLab: true });
const onCluster = (one: Entry): Entry => ({ ...one, needsCluster: true });
const leaving = (stays: RegExp, one: Entry): Entry => ({ ...one, stays });

const ACCOUNT = /: (?:user \w+:|\/home\/\w+\/)/;
const DISK = BlockDevice.of('/dev/kvorum-test-b');
const OTHER_DISK = BlockDevice.of('/dev/kvorum-test-c');
const SSH = { user: 'ops', sudoPassword: SecretValue.fromFile('secrets/encryption-key') };
const PARTS = [new LoginEnvironment({ name: 'editor', variables: { EDITOR: 'vi' } })];
const VIRTUAL_IP = { virtualIp: '10.0.0.100', subnet: '10.0.0.0/24' };
const WORKER = { name: 'worker-0', address: '10.0.0.20', group: 'web' };
const hosts = (prefix: string, ...numbers: number[]) =>
  numbers.map((n) => ({ name: `${prefix}-${n}`, address: `10.0.0.${n}` }));
const ETCD = new ExternalEtcd({
  version: EtcdVersion.of('3.6.5'),
  members: hosts('etcd', 31, 32, 33),
  token: 'prod',
  form: MemberForm.systemd({ program: '/usr/bin/etcd' }),
});
const file = (content: string) => [{ path: '/etc/kubernetes/webhook/notes.yaml', content }];
const etcdClient = (name: string) => ({
  ca: SecretValue.fromFile(`secrets/pki/${name}.crt`),
  certificate: SecretValue.fromFile(`secrets/pki/${name}.crt`),
  key: SecretValue.fromFile(`secrets/pki/${name}.key`),
});

const KUBEADM = {
  kubernetesVersion: onCluster(delivered(KubernetesVersion.of('1.34.4'))),
  phase: delivered('steady'),
  secrets: refused('other-secrets'),
  programs: delivered(KubernetesPrograms.release({ mirror: 'https://mirror.example.org/release' })),
  runtime: delivered(ContainerRuntime.containerdPackage({ proxy: { url: 'http://10.0.0.1:3128' } })),
  'runtime, with a mirror': delivered(
    ContainerRuntime.containerdPackage({ mirrors: [{ registry: 'docker.io', mirror: 'mirror.example.org' }] }),
  ),
  network: refused(ClusterNetwork.flannel({ podSubnet: '10.245.0.0/16' })),
  hardening: onCluster(delivered(true, { 'Kubeadm.hardening': false })),
  certificateRenewal: onCluster(inLab(false)),
  clientCa: onCluster(inLab('chain')),
  serviceSubnet: refused('10.97.0.0/16'),
  dnsDomain: refused('corp.local'),
  imageRepository: manual('registry.example.org/k8s'),
  kubeProxy: inLab({ nodePortAddresses: ['10.0.0.0/24'], conntrack: { tcpCloseWaitTimeout: '30m' } }),
  'kubeProxy, with another mode': delivered('nftables'),
  'kubeProxy, turned off': manual(false, { 'Kubeadm.network': ClusterNetwork.none({ podSubnet: '10.244.0.0/16' }) }),
  coreDns: inLab({ stubDomains: { 'corp.example.org': ['10.0.0.53'] }, upstreamServers: ['10.0.0.54'], replicas: 3 }),
  'coreDns, turned off': manual(false),
  exposeMetrics: inLab(true),
  acceptJoins: delivered(true),
  mastersSchedulable: inLab(true),
  encryption: manual('none'),
  encryptionKeyNumber: onCluster(delivered(2)),
  nodeFailure: inLab({ grace: '55s' }),
  files: onCluster(inLab(file('first: 1\n'))),
  'files, with other content': onCluster(delivered(file('second: 2\n'), { 'Kubeadm.files': file('first: 1\n') })),
  folders: delivered(['/run/konnectivity']),
  certSANs: inLab(['tunnel.example.org']),
  auditLog: inLab({ maxAge: 90 }),
  kubelet: inLab({ maxPods: 90 }),
  masterReboots: delivered('runbook'),
  extraArgs: inLab({ apiServer: { 'event-ttl': '2h' } }),
  'extraArgs, of the controllers': inLab({ controllerManager: { 'concurrent-job-syncs': '7' } }),
  'extraArgs, of the scheduler': inLab({ scheduler: { 'kube-api-qps': '60' } }),
  'extraArgs, of etcd': inLab({ etcd: { 'snapshot-count': '5000' } }),
  'extraArgs, of the kubelet': inLab({ kubelet: { v: '3' } }),
  'extraArgs, with other flags of the kubelet': delivered(
    { kubelet: { v: '4', 'max-open-files': '5000' } },
    { 'Kubeadm.extraArgs': { kubelet: { v: '3', 'housekeeping-interval': '20s' } } },
  ),
  featureGates: delivered({ PublicKeysECDSA: true }),
  imageArchives: delivered(['/opt/first.tar']),
  toolImage: delivered('registry.example.org/curl:8.15.0'),
  etcdClient: refusedByHosts(etcdClient('front-proxy-ca'), {
    'Kubeadm.etcdClient': etcdClient('etcd/ca'),
    'cluster.etcd': { external: ETCD.connection },
  }),
  oidc: onCluster(delivered({ issuerUrl: 'https://login.example.org', clientId: 'kubernetes' })),
  apiServerProxy: delivered({ url: 'http://10.0.0.1:3128', noProxy: ['.example.org'] }),
  drainWatches: delivered(false),
  hostsFile: delivered('all'),
  maxUnavailable: delivered(2),
  skipChecks: delivered([]),
  ignorePreflightErrors: delivered(['NumCPU']),
};

const HOSTS = {
  masters: refused([{ name: 'master-1', address: '10.0.0.11' }]),
  workers: onCluster(delivered([WORKER, { name: 'worker-1', address: '10.0.0.21' }])),
  arbiter: refused({ name: 'arbiter', address: '10.0.0.30' }),
  groups: delivered({ web: { kubelet: { maxPods: 50 } } }),
  os: delivered(MachineOs.debian({ release: '12' })),
  parts: delivered(PARTS),
  platform: refused('qemu'),
  ssh: delivered(SSH),
  installerSsh: delivered(SSH),
};

/** Each owner has its own values, so that none hides another in the lab. */
const nodeOptions = (owner: string, kubelet: object) => ({
  labels: inLab({ [`example.org/${owner}`]: 'gold', [`node-role.kubernetes.io/${owner}-role`]: '' }),
  taints: inLab([{ key: `example.org/${owner}`, value: 'reserved', effect: 'PreferNoSchedule' }]),
  kubelet: inLab(kubelet),
  packages: delivered(['nfs-common']),
  containerd: delivered({ config: { debug: { level: 'warn' } } }),
  'containerd, with a data directory': refused({ dataDirectory: '/srv/containerd' }),
});

const host = (role: string) => ({
  ...nodeOptions(role, { registryBurst: 20 }),
  zone: inLab('rack-1'),
  os: delivered(MachineOs.debian({ release: '12' })),
  parts: delivered(PARTS),
  ssh: delivered(SSH),
  bootstrapped: delivered(true),
});

const BALANCER = {
  name: refused('other.example.org'),
  port: refused(9443),
  programs: delivered(BalancerPrograms.packages()),
  ca: delivered('/etc/kvorum/pki/ca.crt'),
  healthPort: inLab(8499),
  stats: delivered({ bind: '127.0.0.1:8498' }),
};

/** The props with which each class is added, and the changes of each prop. */
const CLASSES: Readonly<Record<string, readonly [Entry, Readonly<Record<string, Entry>>?]>> = {
  KeepalivedEndpoint: [
    delivered({ ...VIRTUAL_IP, on: 'masters' }),
    {
      ...BALANCER,
      healthPort: delivered(8499),
      on: manual(
        BalancerHosts.of(
          hosts('lb', 40, 41).map((one) => ({ ...one, interface: 'eth0', address: `${one.address}/24` })),
        ),
      ),
      virtualIp: delivered('10.0.0.101'),
      subnet: delivered('10.0.0.0/23'),
      interface: delivered('eth1'),
      advertInterval: delivered(2),
      virtualRouterId: delivered(77),
    },
  ],
  ExternalEndpoint: [
    delivered({ address: '10.0.0.100' }),
    { name: BALANCER.name, port: BALANCER.port, address: delivered('10.0.0.101') },
  ],
  DataDisk: [
    refusedByHosts({ device: DISK, mountPoint: '/var/data' }),
    {
      device: onCluster(refusedByHosts(OTHER_DISK)),
      mountPoint: refusedByHosts('/var/other'),
      format: refusedByHosts('ext4'),
      label: refusedByHosts('other'),
      name: refusedByHosts('other'),
      options: refusedByHosts(['noatime']),
      bindings: refusedByHosts([{ from: 'logs', to: '/var/logs' }]),
      neededBy: delivered(['kubelet.service']),
      wipe: delivered(false),
    },
  ],
  FileTree: [
    delivered({ from: join(__dirname, 'trees/first'), to: '/etc/site' }),
    { from: delivered(join(__dirname, 'trees/second')), to: delivered('/opt/site'), name: delivered('other') },
  ],
  Hostname: [leaving(/reverted: \/etc\/hostname:/, delivered(undefined))],
  HostsEntries: [
    delivered({ entries: [{ address: '10.0.0.50', names: ['registry.example.org'] }] }),
    { entries: delivered([{ address: '10.0.0.51', names: ['git.example.org'] }]), name: delivered('other') },
  ],
  ImageArchives: [
    delivered({ archives: ['/opt/first.tar'], before: ['kubelet.service'], store: 'containerd' }),
    {
      archives: delivered(['/opt/second.tar']),
      before: delivered(['haproxy.service']),
      store: delivered('podman'),
      name: delivered('other'),
    },
  ],
  KernelModules: [delivered({ modules: ['ip_vs'] }), { modules: delivered(['nfs']), name: delivered('other') }],
  KernelParameters: [
    delivered({ parameters: { 'vm.max_map_count': 262144 } }),
    { parameters: delivered({ 'net.core.somaxconn': 8192 }), name: delivered('other') },
  ],
  LoginEnvironment: [
    delivered({ variables: { EDITOR: 'vi' } }),
    { variables: delivered({ PAGER: 'less' }), rootOnly: delivered(true), name: delivered('other') },
  ],
  LoginUser: [
    leaving(new RegExp(`reverted${ACCOUNT.source}`), delivered({ name: 'deploy', sshAuthorizedKeys: [SSH_KEY] })),
    {
      name: leaving(ACCOUNT, delivered('release')),
      part: delivered('other'),
      admin: delivered(true),
      sshAuthorizedKeys: delivered([`${SSH_KEY} other`]),
      groups: delivered(['adm']),
      gecos: delivered('Deployments'),
      shell: delivered('/bin/dash'),
      passwordHash: delivered(SecretValue.unsafePlainText(`$6$saltsalt$${'a'.repeat(86)}`)),
      primaryGroup: delivered('users'),
      homeDir: refusedByHosts('/srv/deploy'),
      uid: refusedByHosts(4321),
      system: refusedByHosts(true),
      noCreateHome: refusedByHosts(true),
      noUserGroup: refusedByHosts(true),
      shouldExist: {
        ...leaving(/: \/home\//, delivered(false)),
        together: { 'LoginUser.sshAuthorizedKeys': undefined },
      },
    },
  ],
  SudoRules: [
    delivered({ rules: [{ group: 'adm', commands: 'ALL' }] }),
    { rules: delivered([{ group: 'staff', commands: 'ALL' }]), name: delivered('other') },
  ],
  TimeSync: [
    delivered({ servers: ['ntp1.example.org'] }),
    { servers: delivered(['ntp2.example.org']), name: delivered('other') },
  ],
  TrustedCa: [
    delivered({ certificates: rootCertificates[0] }),
    { certificates: delivered(rootCertificates[1]), name: delivered('other') },
  ],
  Quadlet: [
    delivered({
      name: 'web.container',
      options: { Image: 'registry.example.org/web:1.0' },
      install: { WantedBy: ['multi-user.target'] },
    }),
    {
      name: delivered('shop.container'),
      options: delivered({ Image: 'registry.example.org/web:2.0' }),
      unit: delivered({ Description: 'A web server' }),
      service: delivered({ Restart: 'always' }),
      install: delivered({ WantedBy: ['default.target'] }),
      rootless: delivered(true),
    },
  ],
  UpdateReboots: [
    delivered({ window: 'never' }),
    { window: delivered({ day: 'Sun', start: '03:00' }), name: delivered('other') },
  ],
  // The installer cannot set these up, whatever their props.
  BootDisk: [refused({ mirror: [DISK, OTHER_DISK] })],
  GrubUsers: [
    refused({ users: [{ name: 'root', passwordHash: SecretValue.unsafePlainText('grub.pbkdf2.sha512.10000.AB.CD') }] }),
  ],
  HostNetwork: [refused({ interfaceName: 'eth0', dhcp: true })],
  LuksVolume: [refused({ name: 'data', device: DISK, tpm2: true })],
  RaidArray: [refused({ name: 'data', level: 'raid1', devices: [DISK, OTHER_DISK] })],
  SwapSpace: [refused({ device: DISK })],
};

/** A change from one program to another. */
export interface Change extends Entry {
  readonly title: string;
  /** Its key in `Settings`. */
  readonly key: string;
  readonly before: Settings;
  readonly after: Settings;
}

function toChange(title: string, one: Entry, common: Settings = {}): Change {
  const key = title.split(',')[0]!;
  const before = { ...common, ...one.given };
  return { ...one, title, key, before, after: { ...before, ...one.together, [key]: one.value } };
}

const changesOf = (owner: string, entries: Readonly<Record<string, Entry>>, common?: Settings): Change[] =>
  Object.entries(entries).map(([prop, one]) => toChange(`${owner}.${prop}`, one, common));

export const CHANGES: readonly Change[] = [
  ...changesOf('Kubeadm', KUBEADM),
  ...changesOf('ExistingHosts', HOSTS),
  ...changesOf('master', { ...host('master'), name: refused('master-1'), address: refused('10.0.0.11') }),
  ...changesOf('worker', {
    ...host('worker'),
    name: onCluster(delivered('worker-1')),
    address: onCluster(delivered('10.0.0.21')),
    group: delivered('db'),
  }),
  ...changesOf('group', nodeOptions('group', { eventBurst: 120 })),
  ...changesOf('NodeLocalEndpoint', {
    ...BALANCER,
    public: delivered(VIRTUAL_IP),
    'public, with packages': delivered(VIRTUAL_IP, { 'NodeLocalEndpoint.programs': BalancerPrograms.packages() }),
    'public, with another address': delivered(
      { ...VIRTUAL_IP, virtualIp: '10.0.0.101' },
      { 'NodeLocalEndpoint.public': VIRTUAL_IP },
    ),
  }),
  ...Object.entries(CLASSES).flatMap(([name, [added, props = {}]]) => [
    toChange(name, added),
    ...changesOf(name, props, { [name]: added.value }),
  ]),
];

/** The props that settings give an owner. */
export function propsOf(settings: Settings, owner: string): Record<string, unknown> {
  const props = Object.entries(settings).filter(([key]) => key.startsWith(`${owner}.`));
  return {
    ...(settings[owner] as object),
    ...Object.fromEntries(props.map(([key, value]) => [key.split('.')[1], value])),
  };
}
