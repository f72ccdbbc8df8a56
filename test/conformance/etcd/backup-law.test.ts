/**
 * Two clusters of one name share a storage. Whatever they do, in any order, each fetch returns that cluster's newest
 * complete copy, and nobody deletes another's.
 */
import { etcdJudges } from '../../judges/etcd/etcd';
import type { PodSpec } from '../../judges/kubernetes/pod';
import { describeConformance } from '../../judges/shared';
import { AT_LENGTH, randomNumbers, SEED } from '../../support/seed';
import { BackedUpCluster } from './backed-up-cluster';
import { CLIENTS, Storage } from './storages';

const ACTIONS = ['backs up', 'backs up and prunes', 'fails halfway', 'is restored', 'is recreated'] as const;
type Action = (typeof ACTIONS)[number];

interface Copy {
  readonly cluster: BackedUpCluster;
  readonly identity: string;
  readonly snapshot: string;
  readonly files: readonly string[];
}

/** Two clusters, and what their storage should have. */
class History {
  public readonly clusters: readonly BackedUpCluster[];
  private copies: Copy[] = [];
  private readonly pruned: string[] = [];

  public constructor(
    private readonly storage: Storage,
    private readonly random: (limit: number) => number,
  ) {
    this.clusters = ['192.0.2.1', '192.0.2.2'].map((address) => new BackedUpCluster(storage, { address }));
  }

  public async act(cluster: BackedUpCluster, action: Action): Promise<void> {
    if (action === 'is recreated') return cluster.create();
    if (action === 'is restored') return cluster.create(cluster.identity);
    const keep = 1 + this.random(2);
    cluster.edit({ retention: action === 'backs up' ? undefined : { keep } });
    if (action === 'fails halfway') {
      expect((await cluster.backUp((pod) => this.breakUpload(pod))).failed?.container).toMatch(/^copy-off-cluster/);
      return;
    }
    const before = this.storage.files();
    const { failed, snapshot } = await cluster.backUp();
    const files = this.storage.files().filter((file) => !before.includes(file));
    expect([failed, files.length > 0]).toEqual([undefined, true]);
    this.copies.push({ cluster, identity: cluster.identity, snapshot, files });
    const old = action === 'backs up' ? [] : this.copiesOf(cluster.identity).slice(0, -keep);
    this.copies = this.copies.filter((copy) => !old.includes(copy));
    this.pruned.push(...old.flatMap((copy) => copy.files));
  }

  public expectStoredFiles(): void {
    const files = this.storage.files();
    expect(this.copies.flatMap((copy) => copy.files).filter((file) => !files.includes(file))).toEqual([]);
    expect(files.filter((file) => this.pruned.includes(file) || !file.startsWith('bucket/etcd/'))).toEqual([]);
  }

  /** Fetches in one of the three ways that need no options. */
  public async expectNewest(cluster: BackedUpCluster): Promise<void> {
    const way = (['with the lock', 'without a lock', 'drill'] as const)[this.random(3)]!;
    const fetched = await (way === 'drill' ? cluster.fetchInPod(way) : cluster.fetch(way));
    const fitting = way === 'without a lock' ? this.identitiesOf(cluster) : [cluster.identity];
    const snapshot = fitting.length === 1 ? this.copiesOf(fitting[0]!).at(-1)?.snapshot : undefined;
    expect({ way, ...fetched }).toEqual({ way, ...fetched, snapshot });
    if (fitting.length > 1) for (const identity of fitting) expect(fetched.stderr).toContain(identity);
  }

  public async expectFormerClusters(cluster: BackedUpCluster): Promise<void> {
    for (const identity of this.identitiesOf(cluster).filter((one) => one !== cluster.identity)) {
      const { snapshot } = await cluster.fetch('with the lock', '--owner', `prod/${identity}`);
      expect(snapshot).toBe(this.copiesOf(identity).at(-1)!.snapshot);
    }
  }

  private copiesOf(identity: string): readonly Copy[] {
    return this.copies.filter((copy) => copy.identity === identity);
  }

  private identitiesOf(cluster: BackedUpCluster): readonly string[] {
    return [...new Set(this.copies.filter((copy) => copy.cluster === cluster).map(({ identity }) => identity))];
  }

  /** The transfer breaks off in the middle of a file, or the Pod ends before one of its uploads. */
  private breakUpload({ initContainers = [], ...pod }: PodSpec): PodSpec {
    const uploads = initContainers.filter(({ name }) => name.startsWith('copy-off-cluster'));
    const skipped = uploads[this.random(2 * uploads.length)];
    const limit = ['--max-transfer=8k', '--cutoff-mode=hard', '--retries=1', '--low-level-retries=1'];
    const cutOff =
      this.storage.kind === 'restic' || this.storage.kind === 'folder' ? { fileLimit: 1 } : { args: limit };
    const broken = initContainers.map((container) => {
      if (container === skipped) return { ...container, command: ['/bin/sh', '-c', 'exit 137'] };
      return skipped === undefined && uploads.includes(container) ? { ...container, ...cutOff } : container;
    });
    return { ...pod, initContainers: broken };
  }
}

const STORAGES = [
  ['folder', 'rclone'],
  ['WebDAV', 'rclone-1.73'],
  ['S3', 'rclone-1.73'],
  ['restic', 'restic-0.18'],
  ...(AT_LENGTH
    ? ([
        ['WebDAV', 'rclone'],
        ['restic', 'restic'],
      ] as const)
    : []),
] as const;

describeConformance('the backup law', { judges: [...etcdJudges, ...CLIENTS, 'busybox', 'curl'] }, () => {
  it.each(STORAGES.map(([kind, client], index) => [kind, client, index] as const))(
    'holds on %s, with %s',
    async (kind, client, index) => {
      const random = randomNumbers(index);
      const storage = new Storage(kind);
      const steps: string[] = [];
      let history: History | undefined;
      try {
        await storage.start(client);
        history = new History(storage, random);
        for (const cluster of history.clusters) {
          await cluster.create();
          await history.act(cluster, 'backs up');
        }
        // Drawn without putting back, so that a short history has every action too.
        const remaining = Array.from({ length: AT_LENGTH ? 5 : 1 }, () => ACTIONS).flat();
        while (remaining.length > 0) {
          const [action] = remaining.splice(random(remaining.length), 1);
          const actor = random(2);
          steps.push(`cluster ${actor} ${action}`);
          await history.act(history.clusters[actor]!, action!);
          history.expectStoredFiles();
          for (const cluster of history.clusters) await history.expectNewest(cluster);
        }
        for (const cluster of history.clusters) await history.expectFormerClusters(cluster);
      } catch (cause) {
        throw new Error(`with KVORUM_SEED=${SEED}, after: ${steps.join('; ')}`, { cause });
      } finally {
        for (const cluster of history?.clusters ?? []) await cluster.destroy();
        await storage.programs.stop();
      }
    },
    1_200_000,
  );
});
