import { copyFileSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

import { App, Chart, Testing } from 'cdk8s';
import { Findings } from 'kvorum';
import { DeckhouseArchiveCopy } from 'kvorum/deckhouse';
import { AgeEncryption, EtcdBackup, EtcdVersion, RcloneRemote, ResticRepository } from 'kvorum/etcd';
import type { EtcdBackupProps, EtcdRestorePodProps } from 'kvorum/etcd';

import { markCluster } from '../../../lib/topology/cluster-mark';
import { TRIED_VERSIONS, etcdJudges, EtcdServer } from '../../judges/etcd/etcd';
import { must, run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { pathOfPrograms, restoreManifest, restorePods, runJobPod } from './restore-pods';

const toolImage = 'docker.io/curlimages/curl:8.14.1';
const restic = new ResticRepository({ image: 'docker.io/restic/restic:0.18.0', secretName: 'restic' });
const rclone = new RcloneRemote({
  image: 'docker.io/rclone/rclone:1.70.0',
  secretName: 'rclone',
  destination: 'SITE:etcd/prod',
});
const KEYS = 20;
const judges = [...etcdJudges, 'curl', 'restic', 'rclone', 'age', 'age-keygen'] as const;

/** What backups have left: on the node, and off the cluster. */
describeConformance('the restore Pod reads what backups have written', { judges }, () => {
  describe.each(TRIED_VERSIONS)('with etcd %s:', (version) => {
    const make = restorePods(version);
    let server: EtcdServer;
    let folder: string;
    let env: Readonly<Record<string, string>>;
    let encryption: AgeEncryption;

    beforeAll(async () => {
      folder = newFolder();
      server = await EtcdServer.start(version);
      await server.put('/registry/', KEYS);
      env = {
        PATH: pathOfPrograms(),
        ...{ RESTIC_REPOSITORY: join(folder, 'repository'), RESTIC_PASSWORD: 'secret' },
        ...{ RCLONE_CONFIG_SITE_TYPE: 'alias', RCLONE_CONFIG_SITE_REMOTE: join(folder, 'site') },
      };
      mkdirSync(join(folder, 'identity'));
      const { stderr } = await run(judge('age-keygen'), ['--output', join(folder, 'identity/identity')]);
      const [, recipient = ''] = /Public key: (age1\w+)/.exec(stderr) ?? [];
      const image = 'registry.example.com/age:1.2.1';
      encryption = new AgeEncryption({ image, recipients: [recipient], identitySecretName: 'age' });

      await backUp('plain', { offCluster: restic });
      await backUp('encrypted', { offCluster: rclone, encryption });
      copyFileSync(await server.save('snapshot.db'), join(folder, 'etcd-backup.snapshot'));
      await must('tar', ['-czf', join(folder, 'etcd-backup.tar.gz'), '-C', folder, 'etcd-backup.snapshot']);
      await must('/bin/sh', ['-c', 'gzip -c etcd-backup.snapshot > snapshot.db.gz'], { cwd: folder });
      const chart = new Chart(new App(), 'etcd', { namespace: 'kube-system' });
      markCluster(chart);
      new DeckhouseArchiveCopy(chart, 'archive', { toolImage, offCluster: rclone, encryption });
      await runJob(chart, { archive: join(folder, 'etcd-backup.tar.gz') });
    });
    afterAll(async () => {
      await server.stop();
      removeFolder(folder);
    });

    async function backUp(name: string, props: Partial<EtcdBackupProps>): Promise<void> {
      mkdirSync(join(folder, name));
      const chart = new Chart(new App(), 'etcd');
      markCluster(chart);
      const image = `registry.example.com/etcd:${version}.30-0`;
      const hostPath = '/var/backups/etcd';
      const options = { version: EtcdVersion.of(version), image, toolImage, hostPath, minimumFree: 0, ...props };
      Findings.of(new EtcdBackup(chart, name, options)).acknowledge('KV4523', 'the test reads the copy');
      await runJob(chart, { backups: join(folder, name) });
    }

    async function runJob(chart: Chart, volumes: Readonly<Record<string, string>>): Promise<void> {
      const [job] = Testing.synth(chart);
      expect(await runJobPod(job.spec.jobTemplate.spec.template.spec, server, { volumes, env })).toBeUndefined();
    }

    /** The keys in the Pod. @param snapshot what lies at `snapshotPath`, below the folder of this test. */
    async function restored(props: Partial<EtcdRestorePodProps>, snapshot = ''): Promise<readonly string[]> {
      const node = props.snapshotPath === undefined ? {} : { nodeName: 'master-0' };
      const volumes = { snapshot: join(folder, snapshot), identity: join(folder, 'identity') };
      const { keys } = await make(restoreManifest(version, { ...node, ...props }), { volumes, env });
      return keys();
    }
    const backupIn = (name: string) => join(name, readdirSync(join(folder, name))[0]!);
    const BACKUP = '/var/backups/etcd/etcd-20260801T060000Z';

    it('a backup folder', async () => {
      expect(await restored({ snapshotPath: BACKUP, toolImage }, backupIn('plain'))).toHaveLength(KEYS);
    });

    it("an encrypted backup's folder, and the encrypted file in it", async () => {
      const stored = backupIn('encrypted');
      expect(await restored({ snapshotPath: BACKUP, toolImage, encryption }, stored)).toHaveLength(KEYS);
      const file = { snapshotPath: `${BACKUP}/snapshot.db.age`, encryption };
      expect(await restored(file, join(stored, 'snapshot.db.age'))).toHaveLength(KEYS);
    });

    it.each([
      ['/var/lib/etcd/etcd-backup.tar.gz', 'etcd-backup.tar.gz'],
      ['/root/copy.tgz', 'etcd-backup.tar.gz'],
      ['/root/snapshot.db.gz', 'snapshot.db.gz'],
    ])('the archive %s', async (snapshotPath, file) => {
      expect(await restored({ snapshotPath, toolImage }, file)).toHaveLength(KEYS);
    });

    it('the newest copy in a restic repository', async () => {
      expect(await restored({ offCluster: restic, backupName: 'plain', toolImage })).toHaveLength(KEYS);
    });

    it('the newest encrypted copy on an rclone remote', async () => {
      const source = { offCluster: rclone, toolImage, encryption };
      expect(await restored({ ...source, backupName: 'encrypted' })).toHaveLength(KEYS);
      // That of Deckhouse's archive, which is packed below the encryption.
      expect(await restored({ ...source, backupName: 'archive' })).toHaveLength(KEYS);
    });
  });
});
