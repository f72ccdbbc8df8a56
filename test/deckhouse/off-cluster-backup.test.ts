/** What a copy of Deckhouse's archive takes from its cluster, and where it is rejected. */
import { ApiObject, Chart } from 'cdk8s';
import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import type { EtcdBackupOptions } from 'kvorum';
import { Deckhouse, DeckhouseArchiveCopy, DeckhouseRelease, ModuleConfig } from 'kvorum/deckhouse';
import type { DeckhouseArchiveCopyProps, DeckhouseProps } from 'kvorum/deckhouse';
import { AgeEncryption, RcloneRemote, ResticRepository } from 'kvorum/etcd';

import { refusals } from '../support/errors';
import { findingsOf, foundOf } from '../support/findings';

const restic = new ResticRepository({ image: 'docker.io/restic/restic:0.18.0', secretName: 'restic' });
const rclone = new RcloneRemote({ image: 'docker.io/rclone/rclone:1.70.0', secretName: 'r', destination: 's3:etcd' });
const age = new AgeEncryption({ image: 'example.org/age:1.2.1', recipients: [`age1${'q'.repeat(58)}`] });
const ENCRYPTS = { controlPlaneManager: { apiserver: { encryptionEnabled: true } } };

let app: ClusterApp;
beforeEach(() => (app = ClusterApp.forTesting()));

function cluster(props: DeckhouseProps = {}, backup?: EtcdBackupOptions, id = 'prod'): MultiMasterCluster {
  const distribution = new Deckhouse({ release: DeckhouseRelease.V1_77, ...props });
  return new MultiMasterCluster(app, id, { replicas: 3, distribution, ...(backup && { etcd: { backup } }) });
}

function copyIn(scope: Chart, props: Partial<DeckhouseArchiveCopyProps> = {}): DeckhouseArchiveCopy {
  return new DeckhouseArchiveCopy(scope, 'copy', { offCluster: restic, namespace: 'kube-system', ...props });
}

const podOf = ({ resource }: DeckhouseArchiveCopy) => resource.toJson().spec.jobTemplate.spec.template.spec;
const stepsOf = (copy: DeckhouseArchiveCopy): string[] => podOf(copy).initContainers.map(({ name }: any) => name);
const hostPathsOf = (copy: DeckhouseArchiveCopy): string[] =>
  podOf(copy).volumes.flatMap(({ hostPath }: any) => hostPath?.path ?? []);
const codes = (): string[] => findingsOf(app).flatMap(({ code }) => (code.startsWith('KV45') ? code : []));

describe('a remote that does not encrypt', () => {
  it('is an error that names both ways out', () => {
    copyIn(cluster(), { offCluster: rclone });
    expect(() => app.synth()).toThrow(/KV4523[^]*encryption: new AgeEncryption[^]*acknowledge\('KV4523'/);
  });

  it('is accepted with age, or with an acknowledgement', () => {
    copyIn(cluster(), { offCluster: rclone, encryption: age });
    Findings.of(copyIn(cluster({}, undefined, 'other'), { offCluster: rclone })).acknowledge('KV4523', 'crypt');
    expect(codes()).toEqual([]);
  });
});

describe('the keys of a cluster that encrypts its Secrets', () => {
  it.each([
    ['restic', {}, ['check', 'add-archive', 'pack-keys']],
    ['age', { encryption: age }, ['check', 'encrypt', 'pack-keys', 'encrypt-keys']],
    ['withKeys: false', { withKeys: false }, ['check']],
  ])('with %s', (_, props, steps) => {
    expect(stepsOf(copyIn(cluster(ENCRYPTS), props))).toEqual(steps);
    expect(codes()).toEqual([]);
  });

  it('are never copied in plain text, even if the remote is said to encrypt', () => {
    const copy = copyIn(cluster(ENCRYPTS), { offCluster: rclone });
    Findings.of(copy).acknowledge('KV4523', 'crypt');
    expect(codes()).toEqual(['KV4530']);
    expect(hostPathsOf(copy)).not.toContain('/etc/kubernetes');
  });

  it("are not in another cluster's copy", () => {
    cluster(ENCRYPTS);
    expect(stepsOf(copyIn(cluster({}, undefined, 'other')))).toEqual(['check']);
  });

  it('are found in a ModuleConfig that is created later', () => {
    const chart = new Chart(app, 'objects');
    const copy = copyIn(chart);
    const spec = { version: 1, settings: ENCRYPTS.controlPlaneManager };
    new ModuleConfig(chart, 'settings', { metadata: { name: 'control-plane-manager' }, spec });
    expect(hostPathsOf(copy)).toContain('/etc/kubernetes');
  });
});

it.each([
  [undefined, {}, '/var/lib/etcd'],
  [{ hostPath: '/var/backups/etcd' }, {}, '/var/backups/etcd'],
  [{ hostPath: '/var/backups/etcd' }, { hostPath: '/mnt/etcd' }, '/mnt/etcd'],
])('with the backup %j and the props %j, the archive is in %s', (backup, props, folder) => {
  expect(hostPathsOf(copyIn(cluster({}, backup), props))).toEqual([`${folder}/etcd-backup.tar.gz`]);
});

describe('the namespace', () => {
  it('must be chosen, because a running CronJob would otherwise get a twin', () => {
    copyIn(cluster(), { namespace: undefined });
    expect(foundOf(app, 'KV4532')[0]?.fix).toMatch(/namespace: 'kube-system'.*delete it.*namespace: 'default'/);
  });

  it.each([
    ['kube-system', undefined, []],
    ['backups', undefined, ['KV4533']],
    ['backups', 'baseline', ['KV4533']],
    ['backups', 'privileged', []],
  ])('%s with the policy %s gives %j', (namespace, policy, expected) => {
    const chart = cluster();
    copyIn(chart, { namespace });
    const metadata = { name: namespace, labels: { 'security.deckhouse.io/pod-policy': policy! } };
    if (policy !== undefined) new ApiObject(chart, 'namespace', { apiVersion: 'v1', kind: 'Namespace', metadata });
    expect(codes()).toEqual(expected);
  });
});

describe('etcd.backup.offCluster', () => {
  const copyOf = (backup: EtcdBackupOptions): DeckhouseArchiveCopy =>
    cluster(ENCRYPTS, { offCluster: restic, ...backup }).node.findChild('etcd-backup') as DeckhouseArchiveCopy;

  it("copies the cluster's archive and keys from kube-system, and writes the script that fetches them", () => {
    const copy = copyOf({ hostPath: '/srv/etcd' });
    expect(copy.resource.metadata.namespace).toBe('kube-system');
    expect(hostPathsOf(copy)).toEqual(['/srv/etcd/etcd-backup.tar.gz', '/etc/kubernetes']);
    expect(codes()).toEqual([]);
    expect(app.render().map(({ path }) => path)).toContain('prod/runbooks/fetch-backup.sh');
  });

  it.each([
    [undefined, '30 1 * * *', 26],
    ['0 */6 * * *', '15 */6 * * *', 26],
    ['50 2 * * 0', '59 2 * * 0', 170],
    ['*/30 * * * *', '*/30 * * * *', 26],
  ])('follows the schedule %s with %s, and takes an archive of up to %d hours', (schedule, expected, hours) => {
    const copy = copyOf({ schedule });
    expect(copy.resource.toJson().spec.schedule).toBe(expected);
    expect(podOf(copy).initContainers[0].env).toContainEqual({ name: 'MAX_AGE', value: `${hours * 3600}` });
  });

  it('is required for the options of a copy', () => {
    expect(refusals(() => cluster({}, { encryption: age }))).toEqual(['KV2205 etcd.backup.encryption']);
  });
});
