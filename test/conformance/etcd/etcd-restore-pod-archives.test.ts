import { copyFileSync, mkdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Yaml } from 'cdk8s';
import { AgeEncryption, ResticRepository } from 'kvorum/etcd';
import type { EtcdRestorePodProps } from 'kvorum/etcd';

import { restoreScript } from '../../../lib/etcd/restore/restore-source';
import { etcdJudges, EtcdServer } from '../../judges/etcd/etcd';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import type { Ended } from '../../judges/kubernetes/pod';
import { podScriptFaults } from '../../judges/kubernetes/pod-script';
import { smallImage } from '../../judges/machine/busybox';
import { must } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { programOf, restoreManifest, restorePods } from './restore-pods';

const toolImage = 'docker.io/library/busybox:1.37.0';
const encryption = new AgeEncryption({
  image: 'registry.example.com/age:1.2.1',
  recipients: [`age1${'q'.repeat(58)}`],
  identitySecretName: 'age',
});
const ARCHIVE = { snapshotPath: '/b/etcd-backup.tar.gz', toolImage };
const FOLDER = { snapshotPath: '/b/etcd-20260801T060000Z', toolImage };

describeConformance('the restore Pod rejects', { judges: [...etcdJudges, 'busybox', 'curl'] }, () => {
  const make = restorePods('3.6');
  let server: EtcdServer;
  let saved: string;
  let folder: string;
  beforeAll(async () => {
    server = await EtcdServer.start('3.6');
    await server.put('/registry/', 10);
    saved = await server.save('snapshot.db');
  });
  beforeEach(() => {
    folder = newFolder();
  });
  afterEach(() => removeFolder(folder));
  afterAll(() => server.stop());

  const inFolder = (name: string) => join(folder, name);
  const shell = (lines: string) => must('/bin/sh', ['-euc', lines], { cwd: folder });

  /** Runs the containers before the store, with the tools of this machine or those of BusyBox. */
  async function ended(props: Partial<EtcdRestorePodProps>, given: string, tools: string): Promise<Ended | undefined> {
    const bin = tools === 'BusyBox' ? await smallImage(inFolder('bin')) : undefined;
    const { pod } = await make(restoreManifest('3.6', { nodeName: 'master-0', ...props }), {
      volumes: { snapshot: inFolder(given) },
      program: (image, name) => (image === toolImage && bin !== undefined ? join(bin, 'sh') : programOf('3.6', name)),
      ...(bin !== undefined && { env: { PATH: bin } }),
    });
    return pod.init();
  }

  /** An archive of these files, which exist below the folder. */
  const pack = (...files: readonly string[]) => must('tar', ['-czf', 'archive', ...files], { cwd: folder });

  const archives: readonly (readonly [string, () => unknown, string, RegExp])[] = [
    [
      'is empty',
      () => writeFileSync(inFolder('archive'), ''),
      'unpack',
      /etcd-backup\.tar\.gz is empty\. Take another backup/,
    ],
    [
      'is cut off',
      async () => {
        copyFileSync(saved, inFolder('snapshot.db'));
        await pack('snapshot.db');
        truncateSync(inFolder('archive'), 500);
      },
      'unpack',
      /etcd-backup\.tar\.gz is damaged or cut off\. Copy it again/,
    ],
    [
      'has a flipped byte',
      async () => {
        copyFileSync(saved, inFolder('snapshot.db'));
        await pack('snapshot.db');
        flip(inFolder('archive'), 400);
      },
      'unpack',
      /is damaged or cut off/,
    ],
    [
      'was cut off before it was compressed',
      async () => {
        copyFileSync(saved, inFolder('snapshot.db'));
        await shell('tar -cf whole snapshot.db; head -c 9000 whole | gzip > archive');
      },
      'unpack',
      /cannot be unpacked: it is cut off/,
    ],
    [
      'is no archive',
      () => writeFileSync(inFolder('archive'), 'x'.repeat(2048)),
      'unpack',
      /is not a database of etcd/,
    ],
    [
      'holds no snapshot',
      async () => {
        await shell('mkdir pki; echo key > pki/ca.key; echo x > "pki/odd\u001b[31m name"');
        await pack('pki');
      },
      'unpack',
      /holds no database of etcd, but \.\/pki\/\S+.*\n$/,
    ],
    [
      'holds several',
      async () => {
        copyFileSync(saved, inFolder('one.db'));
        copyFileSync(saved, inFolder('two.db'));
        await pack('one.db', 'two.db');
      },
      'unpack',
      /holds several databases\. Unpack it on the node, and name one of them: \.\/\S+ \.\/\S+/,
    ],
    [
      'holds a snapshot that was cut off',
      async () => {
        copyFileSync(saved, inFolder('one.db'));
        truncateSync(inFolder('one.db'), 9000);
        await pack('one.db');
      },
      'unpack',
      /has no hash, 9000 bytes\. It is cut off: take another backup/,
    ],
    [
      'holds a copied database',
      () => must('tar', ['-czf', inFolder('archive'), '-C', server.dataDir, 'member/snap/db']),
      'unpack',
      /Or it is a copy of member\/snap\/db: then set copiedDatabase/,
    ],
    [
      'holds a snapshot with a flipped byte',
      async () => {
        copyFileSync(saved, inFolder('one.db'));
        flip(inFolder('one.db'), 5000);
        await pack('one.db');
      },
      'restore',
      /expected sha256/,
    ],
  ];

  describe.each(['this machine', 'BusyBox'])('with the tools of %s', (tools) => {
    it.each(archives)('an archive that %s', async (_what, prepare, container, says) => {
      await prepare();
      const end = await ended(ARCHIVE, 'archive', tools);
      expect([end?.container, end?.stderr]).toEqual([container, expect.stringMatching(says)]);
      expect(end?.stderr).not.toContain('\u001b');
    });

    it('but not the archive of a whole data directory, if copiedDatabase is set', async () => {
      await must('tar', ['-czf', inFolder('archive'), '-C', server.dataDir, '.']);
      expect(await ended({ ...ARCHIVE, copiedDatabase: true }, 'archive', tools)).toBeUndefined();
    });

    const backups: readonly (readonly [string, string, RegExp, Partial<EtcdRestorePodProps>])[] = [
      [
        'is damaged',
        'printf x >> backup/manifest.json',
        /manifest\.json: FAILED[^]*Z is damaged: its files are not/,
        {},
      ],
      ['has no sums', 'rm backup/SHA256SUMS', /is not a backup, or not a whole one: it has no SHA256SUMS/, {}],
      [
        'has sums without the snapshot',
        'sed -i /snapshot/d backup/SHA256SUMS',
        /SHA256SUMS does not name the snapshot/,
        {},
      ],
      [
        'has no snapshot',
        'rm backup/snapshot.db; cd backup; sha256sum manifest.json > SHA256SUMS',
        /has no snapshot/,
        {},
      ],
      [
        'has two',
        'cp backup/snapshot.db backup/snapshot.db.age',
        /has two snapshots, snapshot\.db and snapshot\.db\.age/,
        {},
      ],
      [
        'is encrypted, without a key',
        'cd backup; mv snapshot.db snapshot.db.age; sha256sum manifest.json snapshot.db.age > SHA256SUMS',
        /the snapshot in \S+Z is encrypted\. Set encryption/,
        {},
      ],
      ['is not encrypted, with a key', 'true', /is not encrypted\. Leave encryption out/, { encryption }],
    ];
    it.each(backups)('a backup folder that %s', async (_what, damage, says, props) => {
      mkdirSync(inFolder('backup'));
      copyFileSync(saved, inFolder('backup/snapshot.db'));
      writeFileSync(inFolder('backup/manifest.json'), '{}\n');
      await shell('cd backup; sha256sum manifest.json snapshot.db > SHA256SUMS');
      await shell(damage);
      const end = await ended({ ...FOLDER, ...props }, 'backup', tools);
      expect([end?.container, end?.stderr]).toEqual(['check', expect.stringMatching(says)]);
    });
  });
});

function flip(file: string, at: number): void {
  const bytes = readFileSync(file);
  bytes[at]! ^= 1;
  writeFileSync(file, bytes);
}

describeConformance("the restore Pod's scripts", { judges: ['shellcheck'] }, () => {
  it.each(['check', 'unpack'] as const)(
    '%s passes shellcheck, and has nothing that Kubernetes expands',
    async (step) => {
      expect(await podScriptFaults(restoreScript(step))).toEqual([]);
    },
  );
});

describeConformance('the restore Pod with other sources', { judges: apiServerJudges }, () => {
  it('is accepted by the API server', async () => {
    const offCluster = new ResticRepository({ image: 'docker.io/restic/restic:0.18.0', secretName: 'restic' });
    const sources = [
      { ...ARCHIVE, nodeName: 'master-0' },
      { ...FOLDER, nodeName: 'master-0', encryption },
      { offCluster, backupName: 'etcd-backup', toolImage, encryption },
    ];
    const api = await ApiServer.start();
    try {
      await api.createNamespace('recovery');
      for (const source of sources) {
        const manifest = Yaml.stringify(restoreManifest('3.6', source));
        expect(await api.createDryRun(manifest)).toMatchObject({ accepted: true, stderr: '' });
      }
    } finally {
      await api.stop();
    }
  });
});
