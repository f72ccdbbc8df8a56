/**
 * Two clusters with equal names and host names share a storage. Whatever they do, in any order, each fetch returns that
 * cluster's newest complete copy, nobody deletes another's copy or any version, and each master has its newest backups.
 */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { judgesOfEtcd } from '../../judges/etcd/etcd';
import type { PodSpec } from '../../judges/kubernetes/pod';
import { minioJudges } from '../../judges/minio';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { AT_LENGTH, randomNumbers, SEED } from '../../support/seed';
import { BackedUpCluster } from './backed-up-cluster';
import { CLIENTS, Storage } from './storages';

const ACTIONS = ['backs up', 'backs up and prunes', 'fails halfway', 'is restored', 'is recreated'] as const;
const ACTIONS_ON_S3 = ['may not prune', 'uploads while the other prunes'] as const;
type Action = (typeof ACTIONS | typeof ACTIONS_ON_S3)[number];
type Change = (pod: PodSpec) => PodSpec;

// The gate draws fewer actions on S3, where each one takes longer.
const SHORT_DRAW_ON_S3: readonly Action[] = ['backs up and prunes', 'fails halfway', ...ACTIONS_ON_S3];
const KEPT_ON_MASTER = AT_LENGTH ? 2 : 1;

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
  private readonly made: Pick<Copy, 'cluster' | 'snapshot'>[] = [];

  public constructor(
    private readonly storage: Storage,
    private readonly random: (limit: number) => number,
  ) {
    const backup = { keep: KEPT_ON_MASTER };
    this.clusters = ['192.0.2.1', '192.0.2.2'].map((address) => new BackedUpCluster(storage, { address, backup }));
  }

  public async act(cluster: BackedUpCluster, action: Action): Promise<void> {
    if (action === 'is recreated') return cluster.create();
    if (action === 'is restored') return cluster.create(cluster.identity);
    if (action === 'uploads while the other prunes') return this.overlap(cluster);
    const keep = action === 'may not prune' ? 1 : 1 + this.random(2);
    const deletes = action === 'may not prune' ? 'locks' : undefined;
    cluster.edit({ retention: action === 'backs up' ? undefined : { keep }, deletes });
    if (action === 'fails halfway') {
      const { failed } = await this.backUp(cluster, (pod) => this.breakUpload(pod));
      expect(failed?.container).toMatch(/^copy-off-cluster/);
      return;
    }
    const hasOldCopy = this.copiesOf(cluster.identity).length > 0;
    const before = await this.storage.files();
    const { failed, snapshot } = await this.backUp(cluster);
    const refusal = expect.objectContaining({ stderr: expect.stringMatching(/Access ?Denied/) });
    expect(failed).toEqual(action === 'may not prune' && hasOldCopy ? refusal : undefined);
    await this.addCopy(cluster, snapshot, before);
    if (action === 'backs up and prunes') this.prune(cluster, keep);
  }

  public async expectStoredFiles(): Promise<void> {
    const files = await this.storage.files();
    expect(this.copies.flatMap((copy) => copy.files).filter((file) => !files.includes(file))).toEqual([]);
    expect(files.filter((file) => this.pruned.includes(file) || !file.startsWith('bucket/etcd/'))).toEqual([]);
    const { bucket } = this.storage;
    if (bucket === undefined) return;
    expect(bucket.proxy.rejected).toEqual([]);
    if (bucket.kind !== 'plain') expect((await bucket.list()).recoverable).toEqual(expect.arrayContaining(this.pruned));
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

  private async backUp(cluster: BackedUpCluster, change?: Change) {
    const { failed, snapshot } = await cluster.backUp(change);
    this.made.push({ cluster, snapshot });
    const newest = this.made.filter((one) => one.cluster === cluster).slice(-KEPT_ON_MASTER);
    expect(cluster.localSnapshots()).toEqual(newest.map((one) => one.snapshot));
    return { failed, snapshot };
  }

  private async addCopy(cluster: BackedUpCluster, snapshot: string, before: readonly string[]): Promise<void> {
    const added = (await this.storage.files()).filter((file) => !before.includes(file));
    expect(added).not.toEqual([]);
    this.copies.push({ cluster, identity: cluster.identity, snapshot, files: added });
  }

  private prune(cluster: BackedUpCluster, keep: number): void {
    const old = this.copiesOf(cluster.identity).slice(0, -keep);
    this.copies = this.copies.filter((copy) => !old.includes(copy));
    this.pruned.push(...old.flatMap((copy) => copy.files));
  }

  /** One cluster has uploaded its data, and its last files are held back until the other one has pruned, or waits. */
  private async overlap(slow: BackedUpCluster): Promise<void> {
    const other = this.clusters.find((cluster) => cluster !== slow)!;
    // restic prunes only if it has forgotten a snapshot.
    if (this.copiesOf(other.identity).length === 0) await this.act(other, 'backs up');
    slow.edit({ retention: undefined, deletes: undefined });
    other.edit({ retention: { keep: 1 }, deletes: undefined });
    const { proxy } = this.storage.bucket!;
    const [held, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    proxy.beforeUpload = async (path) => {
      if (!/\/index\/|\/complete/.test(path)) return;
      proxy.beforeUpload = undefined;
      held.resolve();
      await released.promise;
    };
    const uploading = this.backUp(slow);
    await Promise.race([held.promise, uploading]);

    const before = await this.storage.files();
    const mark = join(this.storage.programs.folder, 'waits');
    let hasPruned = false;
    const pruning = this.backUp(other, (pod) => inOwnProcessNamespace(pod, mark)).finally(() => (hasPruned = true));
    await until('the other cluster has pruned, or waits', () => hasPruned || existsSync(mark));
    const between = await this.storage.files();
    released.resolve();
    const [uploaded, pruned] = await Promise.all([uploading, pruning]);
    rmSync(mark, { force: true });
    expect([uploaded.failed, pruned.failed]).toEqual([undefined, undefined]);
    const files = between.filter((file) => !before.includes(file));
    this.copies.push({ cluster: other, identity: other.identity, snapshot: pruned.snapshot, files });
    this.prune(other, 1);
    await this.addCopy(slow, uploaded.snapshot, between);
    if (this.storage.tool === 'restic') await this.storage.runClient('--no-cache', '--no-lock', 'check');
  }

  private copiesOf(identity: string): readonly Copy[] {
    return this.copies.filter((copy) => copy.identity === identity);
  }

  private identitiesOf(cluster: BackedUpCluster): readonly string[] {
    return [...new Set(this.copies.filter((copy) => copy.cluster === cluster).map(({ identity }) => identity))];
  }

  /** The transfer breaks off in the middle of a file, or the Pod ends before one of its uploads. */
  private breakUpload({ initContainers = [], ...pod }: PodSpec): PodSpec {
    const uploads = initContainers.filter(({ name }) => /^copy-off-cluster(?!-marker)/.test(name));
    const skipped = uploads[this.random(2 * uploads.length)];
    const limit = ['--max-transfer=8k', '--cutoff-mode=hard', '--retries=1', '--low-level-retries=1'];
    const cutOff =
      this.storage.tool === 'restic' || this.storage.kind === 'folder' ? { fileLimit: 1 } : { args: limit };
    const broken = initContainers.map((container) => {
      if (container === skipped) return { ...container, command: ['/bin/sh', '-c', 'exit 137'] };
      return skipped === undefined && uploads.includes(container) ? { ...container, ...cutOff } : container;
    });
    return { ...pod, initContainers: broken };
  }
}

/** As with `hostNetwork`: the Pod has the host name, and cannot see other processes. It creates `mark` when it waits. */
function inOwnProcessNamespace({ initContainers = [], ...pod }: PodSpec, mark: string): PodSpec {
  const changed = initContainers.map((container) => {
    if (!container.image.includes('restic')) return container;
    const script = container.command[2]!.replace(/sleep \d+/g, `touch ${mark}`);
    return { ...container, command: container.command.with(2, script), hasOwnProcesses: true };
  });
  return { ...pod, initContainers: changed };
}

const STORAGES = [
  ['WebDAV', 'rclone-1.73', undefined],
  ['S3', 'rclone-1.73', 'locked'],
  ['restic on S3', 'restic-0.18', 'locked'],
  ...(AT_LENGTH
    ? ([
        ['folder', 'rclone', undefined],
        ['WebDAV', 'rclone', undefined],
        ['S3', 'rclone-1.73', 'versioned'],
        ['S3', 'rclone', 'plain'],
        ['restic', 'restic-0.18', undefined],
        ['restic', 'restic', undefined],
      ] as const)
    : []),
] as const;

const judges = [...judgesOfEtcd('3.6'), ...minioJudges, ...CLIENTS, 'busybox', 'curl'] as const;

describeConformance('the backup law', { judges }, () => {
  it.each(
    STORAGES.map(([kind, client, bucket], index) => ({
      kind,
      client,
      bucket,
      index,
      title: [kind, bucket ?? []].flat().join(', '),
    })),
  )(
    'holds on $title, with $client',
    async ({ kind, client, bucket, index }) => {
      const random = randomNumbers(index);
      const storage = new Storage(kind);
      const steps: string[] = [];
      let history: History | undefined;
      try {
        await storage.start(client, bucket);
        history = new History(storage, random);
        for (const cluster of history.clusters) {
          await cluster.create();
          await history.act(cluster, 'backs up');
        }
        // Drawn without putting back, so that a short history has every action too.
        const actions = bucket === undefined ? ACTIONS : AT_LENGTH ? [...ACTIONS, ...ACTIONS_ON_S3] : SHORT_DRAW_ON_S3;
        const remaining = Array.from({ length: AT_LENGTH ? (bucket === undefined ? 5 : 3) : 1 }, () => actions).flat();
        while (remaining.length > 0) {
          const [action] = remaining.splice(random(remaining.length), 1);
          const actor = random(2);
          steps.push(`cluster ${actor} ${action}`);
          await history.act(history.clusters[actor]!, action!);
          await history.expectStoredFiles();
          for (const cluster of history.clusters) await history.expectNewest(cluster);
        }
        for (const cluster of history.clusters) await history.expectFormerClusters(cluster);
      } catch (cause) {
        throw new Error(`with KVORUM_SEED=${SEED}, after: ${steps.join('; ')}`, { cause });
      } finally {
        for (const cluster of history?.clusters ?? []) await cluster.destroy();
        await storage.stop();
      }
    },
    1_200_000,
  );
});
