import type { MultiMasterClusterProps } from 'kvorum';
import { ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import type {
  AddNodeGroupOptions,
  DeckhouseProps,
  DhctlYandexCloudProps,
  YandexInstanceClassSpec,
} from 'kvorum/deckhouse';
import { Deckhouse, DeckhouseRelease, DhctlYandexCloud, YandexInstanceClass } from 'kvorum/deckhouse';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { asRunning } from '../deckhouse/running';
import { hosts, kubeadm, lab } from '../kubeadm/clusters';
import type { Program } from './changed-programs';

interface Host {
  readonly name: string;
  readonly address: string;
  readonly bootstrapped?: boolean;
}

/** Options of `onHosts`. */
export interface OnHosts {
  readonly release?: DeckhouseRelease;
  readonly masters?: number | '2+arbiter';
  /** The address of the arbiter. */
  readonly arbiter?: string;
  /** Whether the arbiter has joined without a StaticInstance. */
  readonly isArbiterNode?: boolean;
  /** The number of masters without a StaticInstance. */
  readonly bootstrapped?: number;
  readonly addresses?: Readonly<Record<string, string>>;
  readonly workers?: readonly Host[];
  readonly deckhouse?: DeckhouseProps;
  readonly group?: AddNodeGroupOptions | false;
  readonly cluster?: Partial<MultiMasterClusterProps>;
  readonly id?: string;
  readonly privateKey?: SecretValue;
  /** Whether the rules for an installation apply. */
  readonly isNew?: boolean;
}

const ssh = { user: 'ubuntu', privateKey: SecretValue.fromFile('~/.ssh/kvorum-prod') };
const WORKERS = [{ name: 'worker-0', address: '10.0.0.20' }];

/** Workers with the names `worker-0`, `worker-1` and so on. */
export function workersOf(count: number): readonly Host[] {
  return Array.from({ length: count }, (_, i) => ({ name: `worker-${i}`, address: `10.0.0.2${i}` }));
}

/** Deckhouse on hosts that exist: dhctl has set up the first master. */
export function onHosts(wish: OnHosts = {}): Program {
  const { release = DeckhouseRelease.V1_76, masters = 3, addresses = {}, workers = WORKERS, group = {} } = wish;
  const count = masters === '2+arbiter' ? 2 : masters;
  const named = Array.from({ length: count }, (_, i) => `master-${i}`);
  const arbiter = { name: 'arbiter-0', address: wish.arbiter ?? '10.0.0.30', bootstrapped: wish.isArbiterNode };
  return (app) => {
    const cluster = new MultiMasterCluster(app, wish.id ?? 'prod', {
      replicas: masters as 3,
      distribution: new Deckhouse({ release, ...wish.deckhouse }),
      infrastructure: new ExistingHosts({
        masters: named.map((name, i) => ({
          name,
          address: addresses[name] ?? `10.0.0.1${i}`,
          ...(i < (wish.bootstrapped ?? 1) ? { bootstrapped: true } : {}),
        })),
        ...(masters === '2+arbiter' ? { arbiter } : {}),
        workers,
        ssh: { ...ssh, privateKey: wish.privateKey ?? ssh.privateKey },
      }),
      ...wish.cluster,
    });
    if (wish.isNew !== true) asRunning(cluster);
    if (group !== false) cluster.deckhouse.addNodeGroup('database', group);
  };
}

/** Options of `inCloud`. */
export interface InCloud {
  readonly id?: string;
  readonly masters?: number;
  readonly cloud?: Partial<DhctlYandexCloudProps>;
  readonly machine?: Partial<YandexInstanceClassSpec>;
  readonly otherClass?: boolean;
  readonly release?: string;
  readonly minPerZone?: number;
  readonly maxSurgePerZone?: number;
  /** Whether the rules for an installation apply. */
  readonly isNew?: boolean;
  readonly deckhouse?: DeckhouseProps;
}

const ZONES = ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'] as const;

/** Deckhouse in Yandex Cloud: dhctl makes the masters. */
export function inCloud(wish: InCloud = {}): Program {
  const { masters = 3 } = wish;
  return (app) => {
    const cluster = new MultiMasterCluster(app, wish.id ?? 'prod', {
      replicas: masters as 3,
      distribution: new Deckhouse({
        release: DeckhouseRelease.of(wish.release ?? '1.76'),
        global: { modules: { publicDomainTemplate: '%s.k8s.example.com' } },
        ...wish.deckhouse,
      }),
      infrastructure: new DhctlYandexCloud({
        cloudID: 'b1g0example0cloud000',
        folderID: 'b1g0example0folder00',
        serviceAccountJSON: SecretValue.fromFile('key.json'),
        sshPublicKey:
          'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt ops@example.com',
        layout: 'Standard',
        prefix: 'prod',
        nodeNetworkCIDR: '10.0.0.0/22',
        zones: ZONES,
        masters: { zones: ZONES, instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000' } },
        ...wish.cloud,
      }),
    });
    if (wish.isNew !== true) asRunning(cluster);
    const classes = ['worker', 'larger'].map(
      (name) =>
        new YandexInstanceClass(cluster, `${name}-class`, {
          metadata: { name },
          spec: { cores: 8, memory: 16384, ...(name === 'worker' ? wish.machine : {}) },
        }),
    );
    cluster.deckhouse.addNodeGroup('worker', {
      instanceClass: classes[wish.otherClass === true ? 1 : 0]!,
      minPerZone: wish.minPerZone ?? 1,
      maxSurgePerZone: wish.maxSurgePerZone ?? 1,
      maxPerZone: 4,
    });
  };
}

/** A kubeadm cluster. */
export function ofKubeadm(
  masters: 1 | 3 | 5 = 3,
  props: Partial<KubeadmProps> = {},
  addresses: readonly Host[] = [],
  cluster: Partial<MultiMasterClusterProps> = {},
): Program {
  const named = Array.from({ length: masters }, (_, i) => ({
    name: `master0${i + 1}`,
    address: `10.150.0.16${i + 1}`,
  }));
  const all = named.map((host) => addresses.find(({ name }) => name === host.name) ?? host);
  return (app) =>
    void lab(app, kubeadm({ phase: 'steady', ...props }), {
      replicas: masters,
      infrastructure: hosts({ masters: all }),
      ...cluster,
    });
}
