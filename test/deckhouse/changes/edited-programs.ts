// Deckhouse programs as data, and the edits that people make to them.
import type { App } from 'cdk8s';

import { ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease, DhctlYandexCloud, NodeSshAccess, StaticNode } from 'kvorum/deckhouse';

import { asRunning } from '../running';

export interface HostDraft {
  name: string;
  address: string;
  group?: string;
  bootstrapped?: boolean;
  ssh?: object;
}

/** A program, and how it is run. */
export interface Draft {
  id: string;
  /** The working folder, relative to the project. */
  folder: '.' | 'src' | '..';
  isPlainApp: boolean;
  lock?: string;
  isInCloud: boolean;
  masters: HostDraft[];
  workers: HostDraft[];
  arbiter?: HostDraft;
  /** StaticNodes of a group that the program defines itself. */
  ownNodes: HostDraft[];
  ownCount: number;
  cluster: Record<string, unknown>;
  deckhouse: Record<string, unknown>;
  hosts: { groups?: Record<string, object>; [prop: string]: unknown };
}

const ssh = (user = 'ops') => ({ user, privateKey: SecretValue.fromFile('caps-id') });
const host = (name: string, last: number, group?: string): HostDraft => ({ name, address: `10.0.0.${last}`, group });

const base = (more: Partial<Draft> = {}): Draft => ({
  id: 'prod',
  folder: '.',
  isPlainApp: false,
  isInCloud: false,
  masters: [0, 1, 2].map((i) => host(`master-${i}`, 10 + i)),
  workers: [host('worker-0', 20), host('worker-1', 21), host('gpu-0', 25, 'gpu'), host('gpu-1', 26, 'gpu')],
  ownNodes: [host('db-0', 40), host('db-1', 41)],
  ownCount: 2,
  cluster: {},
  deckhouse: {},
  hosts: { ssh: ssh() },
  ...more,
});

export const FIRST_DRAFTS: Readonly<Record<string, () => Draft>> = {
  'hosts with ssh': () => base(),
  // Only a program without secrets can run in a plain App.
  'hosts with existing credentials': () => base({ hosts: {}, deckhouse: { existingCredentials: 'caps' } }),
  'two masters and an arbiter': () => base({ masters: base().masters.slice(0, 2), arbiter: host('arbiter-0', 30) }),
  'a migrated cloud': () => base({ isInCloud: true, workers: [], ownNodes: [], ownCount: 0 }),
};

type Edit = (draft: Draft, pick: <T>(list: readonly T[]) => T) => unknown;

const remove = <T>(list: T[], item: T): T[] => list.splice(list.indexOf(item), 1);
const anyHost: (...args: Parameters<Edit>) => HostDraft = (d, pick) => pick([...d.masters, ...d.workers]);
const fresh = (d: Draft, kind: string, count = 1): HostDraft[] => {
  const last = Math.max(50, ...allHosts(d).map(({ address }) => Number(address.split('.')[3])));
  return Array.from({ length: count }, (_, i) => host(`${kind}-${last + 1 + i}`, last + 1 + i));
};
const ofGroup =
  (options: object): Edit =>
  (d, pick) =>
    (d.hosts.groups = { ...d.hosts.groups, [pick(['worker', 'gpu', 'master'])]: options });
const ofDeckhouse =
  (prop: string, value: unknown): Edit =>
  (d) =>
    (d.deckhouse[prop] = prop in d.deckhouse && d.deckhouse[prop] !== undefined ? undefined : value);
const ofCluster =
  (prop: string, value: unknown): Edit =>
  (d) =>
    (d.cluster[prop] = value);

/** Each name begins with the prop that it edits. */
export const EDITS: Readonly<Record<string, Edit>> = {
  'id: another one': (d) => (d.id += 'x'),
  'folder: another one': (d, pick) => (d.folder = pick(['src', '..'] as const)),
  'app: a plain one': (d) => (d.isPlainApp = true),
  'lock: another file': (d) => (d.lock = 'prod.lock.json'),
  'moved: a renamed cluster': (d) => (d.cluster.moved = { [d.id]: (d.id += 'y') }),
  'moved: a renamed host': (d, pick) => {
    const one = anyHost(d, pick);
    d.cluster.moved = { [one.name]: (one.name += 'y') };
  },
  'replicas: one': (d, pick) => Object.assign(d, { masters: [pick(d.masters)], arbiter: undefined }),
  'replicas: two more': (d) => d.masters.push(...fresh(d, 'master', 2)),
  'replicas: the others become workers': (d) => d.workers.push(...d.masters.splice(1)),
  'replicas: two workers become masters': (d) =>
    d.masters.push(...d.workers.splice(1, 2).map((one) => ({ ...one, group: undefined }))),
  'masters: one is replaced': (d, pick) => {
    d.masters.push(...fresh(d, 'master'));
    remove(d.masters, pick(d.masters));
  },
  'masters: another order': (d) => d.masters.reverse(),
  'arbiter: in place of a master': (d) => (d.arbiter ??= d.masters.pop()),
  'arbiter: a master in its place': (d) =>
    Object.assign(d, { masters: [...d.masters, ...fresh(d, 'master')], arbiter: undefined }),
  'firstMaster: any': (d, pick) => (d.cluster.firstMaster = pick(d.masters).name),
  'workers: one less': (d, pick) => remove(d.workers, pick(d.workers)),
  'workers: one more': (d) => d.workers.push(...fresh(d, 'worker')),
  'name: another one': (d, pick) => (anyHost(d, pick).name += 'x'),
  'address: another one': (d, pick) => (anyHost(d, pick).address = fresh(d, 'any')[0]!.address),
  'address: swapped': (d, pick) => {
    const [a, b] = [anyHost(d, pick), anyHost(d, pick)];
    [a.address, b.address] = [b.address, a.address];
  },
  'group: another one': (d, pick) => Object.assign(pick(d.workers) ?? {}, { group: pick(['worker', 'gpu', 'new']) }),
  'bootstrapped: set': (d, pick) => (anyHost(d, pick).bootstrapped = pick([true, false])),
  'ssh: removed or added': (d) => (d.hosts.ssh = d.hosts.ssh === undefined ? ssh() : undefined),
  'ssh: of one host': (d, pick) => (anyHost(d, pick).ssh = ssh('root')),
  'installerSsh: set': (d) => (d.hosts.installerSsh = ssh('root')),
  'groups: ssh': ofGroup({ ssh: ssh('root') }),
  'groups: joinBy': ofGroup({ joinBy: 'script' }),
  'groups: labelSelector': ofGroup({ labelSelector: { matchLabels: { role: 'any' } } }),
  'groups: labels': ofGroup({ labels: { tier: 'a' } }),
  'count: lower': (d) => (d.ownCount = Math.max(0, d.ownCount - 1)),
  'count: lower, without that StaticNode': (d) => (d.ownCount = (d.ownNodes.pop(), d.ownNodes.length)),
  'infrastructure: removed': ofCluster('infrastructure', undefined),
  'distribution: removed': ofCluster('distribution', undefined),
  'name: of the cluster': (d, pick) => (d.cluster.name = pick(['prod', 'live', undefined])),
  'manifestsFolder: set': ofCluster('manifestsFolder', 'prod'),
  'runbooks: off': ofCluster('runbooks', false),
  'login: set': ofCluster('login', { user: 'ops' }),
  'etcd: a schedule': ofCluster('etcd', { backup: { schedule: '0 1 * * *' } }),
  'scheduler: none': ofCluster('scheduler', []),
  'namespace: set': ofCluster('namespace', 'platform'),
  'labels: set': ofCluster('labels', { 'node-group': 'worker', team: 'platform' }),
  'release: the next one': ofDeckhouse('release', DeckhouseRelease.V1_77),
  'cni: flannel': ofDeckhouse('cni', Cni.flannel()),
  'deckhouse: a channel': ofDeckhouse('deckhouse', { releaseChannel: 'RockSolid' }),
  'global: a domain': ofDeckhouse('global', { modules: { publicDomainTemplate: '%s.example.com' } }),
  'controlPlaneManager: a setting': ofDeckhouse('controlPlaneManager', { nodeMonitorGracePeriodSeconds: 20 }),
  'audit: the built-in policy': ofDeckhouse('audit', {}),
  'nodeManager: a setting': ofDeckhouse('nodeManager', { earlyOomEnabled: false }),
  'userAuthn: enabled': ofDeckhouse('userAuthn', {}),
  'certManager: enabled': ofDeckhouse('certManager', {}),
  'masters: schedulable': ofDeckhouse('masters', { schedulable: true }),
  'masters: labelSelector': ofDeckhouse('masters', { labelSelector: { matchLabels: { role: 'master' } } }),
  'install: a runtime': ofDeckhouse('install', { defaultCRI: 'Containerd' }),
  'init: empty': ofDeckhouse('init', {}),
  'selectorLabel: another one': ofDeckhouse('selectorLabel', 'role'),
  'credentialsName: another one': ofDeckhouse('credentialsName', 'nodes'),
  'existingCredentials: removed or added': ofDeckhouse('existingCredentials', 'caps'),
  'internalNetworkCIDRs: set': ofDeckhouse('internalNetworkCIDRs', ['10.0.0.0/24']),
};

export function allHosts({ masters, workers, arbiter, ownNodes }: Draft): readonly HostDraft[] {
  return [...masters, ...workers, ...(arbiter === undefined ? [] : [arbiter]), ...ownNodes];
}

/** A copy that can be edited. Secrets and releases are shared. */
export function copyOf(draft: Draft): Draft {
  const copy = (list: readonly HostDraft[]): HostDraft[] => list.map((one) => ({ ...one }));
  const { masters, workers, ownNodes, arbiter, cluster, deckhouse, hosts } = draft;
  const lists = { masters: copy(masters), workers: copy(workers), ownNodes: copy(ownNodes) };
  return {
    ...draft,
    ...lists,
    arbiter: arbiter && { ...arbiter },
    cluster: { ...cluster },
    deckhouse: { ...deckhouse },
    hosts: { ...hosts },
  };
}

const CLOUD = {
  cloudID: 'b1g0example0cloud000',
  folderID: 'b1g0example0folder00',
  serviceAccountJSON: SecretValue.fromFile('key.json'),
  sshPublicKey: 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt ops@example.com',
  layout: 'Standard',
  prefix: 'prod',
  nodeNetworkCIDR: '10.0.0.0/22',
  zones: ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'],
  masters: { instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000' } },
  migrated: true,
} as const;

export function build(app: App, draft: Draft): void {
  const { masters, workers, arbiter, isInCloud, ownNodes } = draft;
  const release = DeckhouseRelease.of(isInCloud ? '1.78' : '1.76');
  const cluster = asRunning(
    new MultiMasterCluster(app, draft.id, {
      replicas: arbiter === undefined ? (masters.length as 3) : '2+arbiter',
      distribution: new Deckhouse({
        release,
        ...(!isInCloud && { cni: Cni.cilium({ tunnelMode: 'VXLAN' }) }),
        ...draft.deckhouse,
      }),
      infrastructure: isInCloud
        ? new DhctlYandexCloud(CLOUD)
        : new ExistingHosts({ masters, workers, arbiter, ...draft.hosts }),
      ...draft.cluster,
    }),
  );
  if (ownNodes.length === 0) return;
  cluster.deckhouse.addNodeGroup('db', { count: draft.ownCount });
  const credentials = NodeSshAccess.fromName(cluster, 'db');
  for (const { name, address } of ownNodes) new StaticNode(cluster, name, { address, group: 'db', credentials });
}
