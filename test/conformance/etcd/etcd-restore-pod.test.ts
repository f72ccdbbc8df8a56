import { copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Yaml } from 'cdk8s';
import { EtcdVersion, restoreCommand } from 'kvorum/etcd';
import type { EtcdRestorePodProps } from 'kvorum/etcd';

import {
  ETCD_VERSIONS,
  etcdJudges,
  type EtcdMinor,
  EtcdServer,
  etcdProgram,
  TRIED_VERSIONS,
} from '../../judges/etcd/etcd';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { run, until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { restoreManifest, restorePods } from './restore-pods';

const manifestOf = (version: EtcdMinor, props: Partial<EtcdRestorePodProps> = {}) =>
  restoreManifest(version, { nodeName: 'master-0', snapshotPath: '/var/backups/etcd/snapshot.db', ...props });

const KEYS = 40;

describeConformance('the restore Pod', { judges: etcdJudges }, () => {
  describe.each(TRIED_VERSIONS)('on etcd %s', (version) => {
    let server: EtcdServer;
    let snapshot: string;
    const make = restorePods(version);
    const podOf = (manifest: ReturnType<typeof manifestOf>, file = snapshot) =>
      make(manifest, { volumes: { snapshot: file } });
    beforeAll(async () => {
      server = await EtcdServer.start(version);
      await server.put('/registry/configmaps/default/c', KEYS);
      snapshot = await server.save('snapshot.db');
      // What is written later is not in it.
      await server.put('/registry/later/', 3);
    });
    afterAll(() => server.stop());

    it('serves the keys of the snapshot, and no others', async () => {
      const { etcdctl, keys } = await podOf(manifestOf(version));
      const found = await keys();
      expect(found).toHaveLength(KEYS);
      expect(found).not.toContain('/registry/later/0');
      expect((await etcdctl('get', '/registry/configmaps/default/c7', '--print-value-only')).stdout).toBe('value 7\n');
    });

    it('restores to a volume that contains lost+found', async () => {
      const { pod, keys } = await podOf(manifestOf(version));
      mkdirSync(join(pod.volume('store'), 'lost+found'));
      expect(await keys()).toHaveLength(KEYS);
    });

    it('never serves an empty store: without a restore, etcd exits with an error', async () => {
      const { pod, healthy } = await podOf(manifestOf(version));
      pod.start();
      await until('etcd has ended', () => pod.programs.ended('etcd') !== undefined);
      expect(pod.programs.ended('etcd')).toBe('exit code 1');
      expect(await healthy()).toBe(false);
    });

    it.each([
      ['a flipped byte', (bytes: Buffer) => flipped(bytes)],
      ['half of the file', (bytes: Buffer) => bytes.subarray(0, Math.floor(bytes.length / 2))],
      ['no hash', (bytes: Buffer) => bytes.subarray(0, bytes.length - 32)],
    ])('fails for %s', async (_summary, damage) => {
      const file = join(server.folder, 'damaged.db');
      writeFileSync(file, damage(readFileSync(snapshot)));
      const { pod } = await podOf(manifestOf(version), file);
      expect(await pod.init()).toMatchObject({ container: 'restore' });
    });

    it('restores a database that is declared as copied', async () => {
      const file = join(server.folder, 'copied.db');
      copyFileSync(join(server.dataDir, 'member/snap/db'), file);
      const { pod } = await podOf(manifestOf(version), file);
      expect(await pod.init()).toMatchObject({ container: 'restore' });
      const told = await podOf(manifestOf(version, { copiedDatabase: true }), file);
      const found = await told.keys();
      expect(found.filter((key) => key.startsWith('/registry/configmaps/'))).toHaveLength(KEYS);
    });

    it('the version table matches the flags and directories that a restore accepts', async () => {
      const facts = EtcdVersion.of(version);
      const member = { name: 'a', peerUrl: 'http://127.0.0.1:1', initialCluster: 'a=http://127.0.0.1:1', token: 't' };
      const restore = async (name: string, more: readonly string[] = []) => {
        const dataDir = join(server.folder, name);
        const [, ...args] = restoreCommand(facts, { snapshot, dataDir, member });
        return (await run(etcdProgram(version, facts.snapshotTool)!, [...args, ...more])).code;
      };
      mkdirSync(join(server.folder, 'empty'));
      expect((await restore('empty')) === 0).toBe(facts.takesEmptyDirectory);
      mkdirSync(join(server.folder, 'full/lost+found'), { recursive: true });
      expect(await restore('full')).not.toBe(0);
      const bumped = await restore('bumped', ['--bump-revision=1000', '--mark-compacted']);
      expect(bumped === 0).toBe(facts.bumpsRevision);
      // The other tool: not there in 3.4, and of no use since 3.6.
      const other = etcdProgram(version, facts.snapshotTool === 'etcdctl' ? 'etcdutl' : 'etcdctl');
      expect(other === undefined).toBe(version === '3.4');
      if (version !== '3.6' && version !== '3.7') return;
      const cwd = join(server.folder, 'other');
      mkdirSync(cwd);
      expect((await run(other!, ['snapshot', 'restore', snapshot], { cwd })).code).toBe(0);
      expect(existsSync(join(cwd, 'default.etcd'))).toBe(false);
    });
  });
});

describeConformance('the restore Pod, validated by the API server', { judges: apiServerJudges }, () => {
  let api: ApiServer;
  beforeAll(async () => {
    api = await ApiServer.start();
    await api.createNamespace('recovery');
  });
  afterAll(() => api.stop());

  it.each(ETCD_VERSIONS)('for etcd %s is accepted', async (version) => {
    const manifests = [
      manifestOf(version),
      manifestOf(version, { imagePullSecrets: ['registry'], copiedDatabase: true }),
    ];
    for (const manifest of manifests) {
      expect(await api.createDryRun(Yaml.stringify(manifest))).toMatchObject({ accepted: true });
    }
  });
});

function flipped(bytes: Buffer): Buffer {
  const copy = Buffer.from(bytes);
  copy[Math.floor(copy.length / 2)]! ^= 1;
  return copy;
}
