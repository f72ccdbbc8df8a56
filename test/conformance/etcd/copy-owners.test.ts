/** What the backup law leaves out: copies of earlier releases, restore Pods, and a program's own storage class. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { IOffClusterCopy, Transport } from 'kvorum/etcd';

import { copyFunctions } from '../../../lib/etcd/backup/copy-functions';
import { judgesOfEtcd } from '../../judges/etcd/etcd';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { minioJudges } from '../../judges/minio';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { BackedUpCluster, type Program } from './backed-up-cluster';
import { type Client, CLIENTS, Storage, type StorageKind } from './storages';

const failure = (words: string) => ({ snapshot: undefined, stderr: expect.stringContaining(words) });

describeConformance(
  'off-cluster copies',
  { judges: [...judgesOfEtcd('3.6'), ...apiServerJudges, ...minioJudges, ...CLIENTS, 'busybox', 'curl'] },
  () => {
    let storage: Storage;
    const clusters: BackedUpCluster[] = [];
    afterEach(async () => {
      for (const cluster of clusters.splice(0)) await cluster.destroy();
      await storage.stop();
    });

    function useStorage(kind: StorageKind, client?: Client): void {
      beforeEach(() => (storage = new Storage(kind)).start(client));
    }

    async function create(program: Program = {}, identity?: string) {
      const cluster = new BackedUpCluster(storage, program);
      clusters.push(cluster);
      await cluster.create(identity);
      return cluster;
    }

    async function expectEveryFetch(cluster: BackedUpCluster, { snapshot }: { snapshot: string }) {
      expect(await cluster.fetch('with the lock')).toMatchObject({
        snapshot,
        stderr: expect.not.stringContaining('warning'),
      });
      expect(await cluster.fetch('without a lock')).toMatchObject({ snapshot });
      expect(await cluster.fetchInPod('drill')).toEqual({ snapshot, stderr: '' });
      expect(await cluster.fetchInPod('restore')).toEqual({ snapshot, stderr: '' });
    }

    describe.each(['WebDAV', 'restic'] as const)('on %s', (kind) => {
      useStorage(kind);

      it('of an earlier release are fetched until there is a newer one, and never pruned', async () => {
        const cluster = await create({ retention: { keep: 1 } });
        const first = await cluster.backUpWithoutOwner(2);
        const second = await cluster.backUpWithoutOwner(1);
        expect(await cluster.fetchInPod('restore')).toEqual(failure('set backupOwner'));
        cluster.edit({ restorePod: { backupOwner: 'unknown' } });
        await expectEveryFetch(cluster, second);
        cluster.edit({ restorePod: {} });

        const files = await storage.files();
        await expectEveryFetch(cluster, await cluster.backUp());
        expect(await storage.files()).toEqual(expect.arrayContaining(files));
        expect((await cluster.fetch('with the lock', '--owner', 'unknown')).snapshot).toBe(second.snapshot);
        const { stdout: list } = await cluster.fetch('with the lock', '--list');
        expect([list.includes(first.name), list.includes(' latest')]).toEqual([true, kind === 'WebDAV']);
        expect((await cluster.fetch('with the lock', '--copy', first.name)).snapshot).toBe(first.snapshot);
      });

      it('without an owner are told apart by their data, after a revert or beside an earlier release', async () => {
        const [cluster, neighbor] = [await create(), await create()];
        await neighbor.backUpWithoutOwner(-1);
        expect(await cluster.fetch('with the lock')).toMatchObject(failure('is of another cluster'));

        const { snapshot } = await cluster.backUp();
        expect(await cluster.fetch('with the lock')).toMatchObject({ snapshot });
        expect(await cluster.fetchInPod('drill')).toMatchObject({ snapshot });

        const reverted = await cluster.backUpWithoutOwner(-2);
        await neighbor.backUpWithoutOwner(-3);
        expect((await cluster.fetch('with the lock')).snapshot).toBe(reverted.snapshot);
        expect(await cluster.fetch('without a lock')).toMatchObject(failure('several clusters fit'));
        expect(await cluster.fetchInPod('restore')).toEqual(failure('several clusters fit'));
      });

      it('reach a restore Pod of another cluster, or of several namesakes, only by their owner', async () => {
        const [prod, staging] = [await create(), await create({ name: 'staging' })];
        const { snapshot } = await prod.backUp();
        expect(await staging.fetchInPod('restore')).toEqual(failure('set backupOwner'));
        await staging.backUp();
        await expectEveryFetch(prod, { snapshot });

        const backupOwner = `prod/${prod.identity}`;
        await prod.create();
        await prod.backUp();
        expect(await prod.fetchInPod('restore')).toEqual(failure(backupOwner));
        prod.edit({ restorePod: { backupOwner } });
        expect(await prod.fetchInPod('restore')).toMatchObject({ snapshot });
        prod.edit({ restorePod: { backupOwner: 'prod/typo' } });
        expect(await prod.fetchInPod('restore')).toEqual(failure('no complete copy fits'));
      });
    });

    describe('of restic in a locked bucket', () => {
      useStorage('restic on S3', 'restic-0.18');

      it('need no right to delete, and retention then fails without waiting for its own lock', async () => {
        const cluster = await create({ deletes: 'nothing' });
        expect((await cluster.backUp()).failed).toBeUndefined();
        cluster.edit({ retention: { keep: 1 } });
        const { failed, snapshot } = await cluster.backUp();
        expect(failed?.stderr).toContain('the copy is stored, but retention needs the right to delete');
        expect(await cluster.fetch('with the lock')).toMatchObject({ snapshot });
        expect(await cluster.fetchInPod('drill')).toMatchObject({ snapshot });
      });
    });

    describe('of rclone in a locked bucket', () => {
      useStorage('S3', 'rclone-1.73');

      it('may be so large that they are uploaded in parts', async () => {
        const cluster = await create();
        const paths: string[] = [];
        storage.bucket!.proxy.beforeUpload = async (path) => void paths.push(path);
        const { failed, snapshot } = await cluster.backUp((pod) => ({
          ...pod,
          initContainers: pod.initContainers!.map((container) =>
            container.name === 'copy-off-cluster' ? { ...container, args: ['--s3-upload-cutoff=8k'] } : container,
          ),
        }));
        expect([failed, paths]).toEqual([undefined, expect.arrayContaining([expect.stringContaining('partNumber')])]);
        expect(await cluster.fetch('with the lock')).toMatchObject({ snapshot });
      });
    });

    describe('in a folder', () => {
      useStorage('folder');

      it('are removed by number and age, and unfinished ones after a day', async () => {
        const cluster = await create({ retention: { keep: 1, keepDays: 7 } });
        const place = join(storage.root, 'bucket/etcd/etcd-backup/clusters/prod');
        const put = (name: string, days: number, last: string, identity = cluster.identity) => {
          const time = new Date(Date.now() - days * 86_400_000).toISOString().replace(/[-:]|\.\d+/g, '');
          mkdirSync(join(place, name), { recursive: true });
          for (const file of [`owner_${identity}_${time}_192.0.2.1`, 'snapshot.db', last])
            writeFileSync(join(place, name, file), '');
        };
        put('old', 8, 'complete');
        put('young', 6, 'complete');
        put('wrong-clock', -9, 'complete');
        put('abandoned', 2, 'SHA256SUMS');
        put('running', 0.5, 'SHA256SUMS');
        put('foreign', 8, 'SHA256SUMS', 'etcd-1');
        expect((await cluster.backUp()).failed).toBeUndefined();
        expect(readdirSync(place).sort()).toEqual([
          expect.stringMatching(/^etcd-backup-/),
          'foreign',
          'running',
          'wrong-clock',
          'young',
        ]);
      });

      it('belong to the cluster ID of an etcd without Kubernetes', async () => {
        const retention = { keep: 1 };
        const [one, other] = [await create({ retention }, ''), await create({ retention }, '')];
        const { snapshot } = await one.backUp();
        expect((await other.backUp()).failed).toBeUndefined();
        expect(await one.fetchInPod('drill')).toMatchObject({ snapshot });
      });

      it('of an earlier release may be the newest although their Job had its own name', async () => {
        const cluster = await create();
        const scheduled = await cluster.backUpWithoutOwner(2);
        const { name, snapshot } = await cluster.backUpWithoutOwner(1);
        const place = join(storage.root, 'bucket/etcd/etcd-backup');
        renameSync(join(place, name), join(place, 'now-abcde'));
        expect(await cluster.fetch('without a lock')).toMatchObject({ snapshot });
        expect(await cluster.fetchInPod('restore')).toEqual(failure('set backupOwner'));
        cluster.edit({ restorePod: { backupOwner: 'unknown' } });
        expect((await cluster.fetchInPod('restore')).snapshot).toBe(scheduled.snapshot);
      });

      it('of an updated neighbor do not replace those of an earlier release', async () => {
        const cluster = await create();
        const { snapshot } = await cluster.backUpWithoutOwner(1);
        await (await create({ name: 'staging' })).backUp();
        expect(await cluster.fetch('with the lock')).toMatchObject({ snapshot });
        expect(await cluster.fetchInPod('restore')).toEqual(failure('set backupOwner'));
      });

      it('without an owner are not downloaded without end', async () => {
        const [cluster, neighbor] = [await create(), await create()];
        await cluster.backUp();
        for (let hours = 1; hours <= 11; hours += 1) await neighbor.backUpWithoutOwner(-hours);
        expect(await cluster.fetch('with the lock')).toMatchObject(failure('None of the newest 10'));
      });

      it('of a clone come with a warning', async () => {
        const cluster = await create();
        await (await create({ address: '192.0.2.9' }, cluster.identity)).backUp();
        expect((await cluster.fetch('with the lock')).stderr).toContain('warning: the copy was made on 192.0.2.9');
      });

      it('are drilled on the host network, if the backup uses it', async () => {
        const cluster = await create({ backup: { hostNetwork: true } });
        await cluster.backUp();
        expect(await cluster.runDrill()).toBeUndefined();
      });

      it("of a program's own class are drilled: the newest, and not another cluster's", async () => {
        const shell = ({ container, volumeMounts }: Transport, script: string) => [
          { name: container, image: 'example.com/own:1', command: ['/bin/sh', '-c', script], volumeMounts },
        ];
        const offCluster: IOffClusterCopy = {
          encrypts: true,
          copyTo: (transport) => shell(transport, `cp -R ${transport.folder} "$(mktemp -d ${storage.root}/XXXXXX)"`),
          fetchNewest: (transport) => shell(transport, `cp -R ${storage.root} ${transport.folder}`),
        };
        const cluster = await create({ backup: { offCluster } });
        for (let i = 0; i < 3; i += 1) {
          const { snapshot } = await cluster.backUp();
          expect(await cluster.fetchInPod('drill')).toEqual({ snapshot, stderr: '' });
        }
        await cluster.create();
        expect(await cluster.fetchInPod('drill')).toEqual(failure('the backup is of another cluster'));
      });

      it('have the identity that a real API server stores, not that of an object with the same name', async () => {
        const api = await ApiServer.start();
        try {
          const request = (path: string, body?: object) =>
            api.requestAs(api.tokenOf('system:serviceaccount:d8-system:deckhouse'), path, body);
          await until(
            'kube-system exists',
            async () => (await request('/api/v1/namespaces/kube-system')).status === 200,
            60_000,
          );
          const { metadata } = JSON.parse((await request('/api/v1/namespaces/kube-system')).body);
          await request('/apis/rbac.authorization.k8s.io/v1/clusterroles', { metadata: { name: 'kube-system' } });
          await api.createNamespace('shop');
          const keys = ['namespaces/shop', 'clusterroles/kube-system', 'namespaces/kube-system'];
          const values = await Promise.all(keys.map((key) => api.stored(`/registry/${key}`)));
          // In a database file, a value follows its length, whose last byte may be a letter.
          const input = Buffer.concat(values.flatMap((value) => [Buffer.from('*x'), value]));
          const script = `${copyFunctions('find_identity')}\nfind_identity`;
          for (const PATH of [storage.image, process.env.PATH]) {
            expect(execFileSync('sh', ['-c', script], { input, env: { PATH }, encoding: 'utf8' })).toBe(
              `${metadata.uid}\n`,
            );
          }
        } finally {
          await api.stop();
        }
      });
    });
  },
);
