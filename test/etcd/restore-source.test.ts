import { App, Chart, Testing } from 'cdk8s';
import { AgeEncryption, EtcdRestorePod, EtcdVersion, RcloneRemote, ResticRepository } from 'kvorum/etcd';
import type { EtcdRestorePodProps } from 'kvorum/etcd';

import { refusedBy } from './refused';
import { codeAndProperty } from '../support/errors';

const POD = { version: EtcdVersion.V3_6, image: 'registry.k8s.io/etcd:3.6.6-0' };
const ON_NODE = { ...POD, nodeName: 'master-0' };
const toolImage = 'docker.io/library/busybox:1.37.0';
const offCluster = new ResticRepository({ image: 'docker.io/restic/restic:0.18.0', secretName: 'restic' });
const age = { image: 'registry.example.com/age:1.2.1', recipients: [`age1${'q'.repeat(58)}`] };
const encryption = new AgeEncryption({ ...age, identitySecretName: 'age' });
const FOLDER = '/var/backups/etcd/etcd-20260801T060000Z';

const refused = (props: object) =>
  refusedBy((chart) => new EtcdRestorePod(chart, 'restore', props as EtcdRestorePodProps));

function specOf(props: Partial<EtcdRestorePodProps>) {
  const chart = new Chart(new App(), 'etcd', { namespace: 'recovery' });
  new EtcdRestorePod(chart, 'restore', { ...POD, ...props });
  return Testing.synth(chart)[0].spec;
}

describe('a path that is not a snapshot yet', () => {
  it.each([
    [
      '/b/etcd-backup.tar.gz',
      'tar -xzOf /b/etcd-backup.tar.gz > /b/etcd-backup.db`, and name /b/etcd-backup.db; or set `toolImage`',
    ],
    ['/var/lib/etcd/etcd-backup.tar.gz', 'and name /var/tmp/etcd-backup.db; or set `toolImage`'],
    ['/b/snapshot.db.gz', 'gzip -dc /b/snapshot.db.gz > /b/snapshot.db`, and name /b/snapshot.db; or set `toolImage`'],
    [
      '/b/snapshot.db.age',
      'age --decrypt --identity KEY --output /b/snapshot.db /b/snapshot.db.age`, and name /b/snapshot.db; or set `encryption`',
    ],
    [
      '/b/x.tar.gz.age',
      '--output /b/x.tar.gz /b/x.tar.gz.age`, and name /b/x.tar.gz; or set `encryption` and `toolImage`',
    ],
    [FOLDER, `name ${FOLDER}/snapshot.db, or set \`toolImage\``],
    ['/var/lib/etcd', 'save a snapshot with etcdctl'],
    ['/var/lib/etcd/member/snap/db', 'save a snapshot with etcdctl'],
    ['/b/member/snap/db', 'set `copiedDatabase: true`'],
  ])('%s is rejected, and the error explains how to get a snapshot from it', (snapshotPath, fix) => {
    const [error, ...more] = refused({ ...ON_NODE, snapshotPath });
    expect([error?.code, more]).toEqual(['KV4512', []]);
    expect(error?.message).toContain(fix);
  });

  it.each([
    ['/b/snapshot.zip', 'unzip -p /b/snapshot.zip > /b/snapshot.db`, and name /b/snapshot.db\n'],
    ['/b/snapshot.tar.xz.age', '--output /b/snapshot.tar.xz /b/snapshot.tar.xz.age`, and name /b/snapshot.tar.xz\n'],
    ['/var/lib/etcd/member/snap/db', 'save a snapshot with etcdctl'],
    ['/var/lib/etcd/etcd-20260801T060000Z', 'save a snapshot with etcdctl'],
  ])('%s is always rejected', (snapshotPath, fix) => {
    const [error, ...more] = refused({ ...ON_NODE, snapshotPath, toolImage, encryption });
    expect([error?.code, more]).toEqual(['KV4512', []]);
    expect(`${error?.message}\n`).toContain(fix);
  });

  it.each([
    { snapshotPath: '/b/member/snap/db', copiedDatabase: true },
    { snapshotPath: '/var/lib/etcd-backup/snapshot-2026.01.02' },
    { snapshotPath: '/var/lib/etcd/etcd-backup.tar.gz', toolImage },
    { snapshotPath: '/b/snapshot.db.age', encryption },
    { snapshotPath: FOLDER, toolImage },
  ])('is accepted with %j', (props) => {
    expect(refused({ ...ON_NODE, ...props })).toEqual([]);
  });
});

describe('the source of a restore Pod', () => {
  it.each([
    [{}, 'KV1213'],
    [{ snapshotPath: '/b/s.db', offCluster, backupName: 'etcd-backup', toolImage }, 'KV1212 KV1212'],
    [{ snapshotPath: '/b/s.db', backupName: 'etcd-backup' }, 'KV1212'],
  ])('must be exactly one: %j', (source, codes) => {
    const errors = refused({ ...ON_NODE, ...source });
    expect(errors.map((error) => error.code).join(' ')).toBe(codes);
    expect(errors[0]?.message).toMatch(/snapshotPath/);
  });

  it.each([
    [{ snapshotPath: '/b/s.db' }, ['KV1202 nodeName']],
    [{ offCluster }, ['KV1202 backupName', 'KV1202 toolImage']],
    [
      { snapshotPath: '/b/s.db.age', nodeName: 'a', encryption: new AgeEncryption(age) },
      ['KV4513 encryption.identitySecretName'],
    ],
    [{ offCluster, backupName: 'x', toolImage: 'busybox' }, ['KV4502 toolImage']],
  ])('is rejected if it is incomplete: %j', (source, codes) => {
    expect(refused({ ...POD, ...source }).map(codeAndProperty)).toEqual(codes);
  });

  it.each([
    [{ snapshotPath: '/b/s.db', toolImage, encryption }, []],
    [{ snapshotPath: '/b/s.tgz', toolImage, encryption }, ['unpack']],
    [{ snapshotPath: '/b/s.db.age', encryption }, ['decrypt']],
    [{ snapshotPath: '/b/s.tgz.age', toolImage, encryption }, ['decrypt', 'unpack']],
    [{ snapshotPath: FOLDER, toolImage }, ['check', 'unpack']],
    [{ snapshotPath: FOLDER, toolImage, encryption }, ['check', 'decrypt', 'unpack']],
    [{ offCluster, backupName: 'x', toolImage }, ['fetch', 'check', 'unpack']],
  ])('%j has the steps %j', (source, steps) => {
    const { initContainers } = specOf({ ...('offCluster' in source ? {} : { nodeName: 'master-0' }), ...source });
    expect(initContainers.map((c: { name: string }) => c.name)).toEqual([...steps, 'restore']);
  });

  it('on the node is mounted separately and read-only, and is never exposed to the served store', () => {
    const { volumes, initContainers, containers } = specOf({
      nodeName: 'm',
      snapshotPath: FOLDER,
      toolImage,
      encryption,
    });
    expect(volumes).toEqual([
      { name: 'store', emptyDir: { sizeLimit: '10Gi' } },
      { name: 'snapshot', hostPath: { path: FOLDER, type: 'Directory' } },
      { name: 'identity', secret: { secretName: 'age', defaultMode: 0o400 } },
    ]);
    const mounts = initContainers.flatMap((c: any) => c.volumeMounts.filter((m: any) => m.name !== 'store'));
    expect(mounts.every((m: any) => m.readOnly)).toBe(true);
    expect(containers[0].volumeMounts).toEqual([{ name: 'store', mountPath: '/restore' }]);
    const withKey = initContainers.filter((c: any) => c.volumeMounts.some((m: any) => m.name === 'identity'));
    expect(withKey.map((c: any) => c.name)).toEqual(['decrypt']);
  });

  it('outside the cluster needs no node: the scheduler picks a healthy master', () => {
    const remote = new RcloneRemote({
      image: 'docker.io/rclone/rclone:1.70.0',
      secretName: 'r',
      destination: 'site:etcd',
    });
    const source = { offCluster: remote, backupName: 'etcd-backup', toolImage };
    const { nodeName, tolerations, volumes, initContainers, nodeSelector } = specOf(source);
    expect(nodeSelector).toEqual({ 'node-role.kubernetes.io/control-plane': '' });
    expect([nodeName, tolerations]).toEqual([
      undefined,
      [{ key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' }],
    ]);
    expect(volumes).toEqual([{ name: 'store', emptyDir: { sizeLimit: '10Gi' } }]);
    expect(initContainers[2].command).toEqual(
      expect.arrayContaining(['copy', 'site:etcd/etcd-backup', '/restore/fetched']),
    );
    expect(specOf({ ...source, nodeName: 'worker-1' }).nodeName).toBe('worker-1');
  });

  it('passes user strings to scripts as variables', () => {
    const [unpack] = specOf({ nodeName: 'm', snapshotPath: '/b/strange=name.tgz', toolImage }).initContainers;
    expect(unpack.command.join(' ')).not.toContain('strange');
    expect(unpack.env).toContainEqual({ name: 'GIVEN', value: '/b/strange=name.tgz' });
  });
});
