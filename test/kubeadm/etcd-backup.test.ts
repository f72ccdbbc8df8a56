import { ApiObject, Chart } from 'cdk8s';
import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import type { EtcdBackupOptions } from 'kvorum';
import { EtcdBackup, EtcdVersion, ResticRepository } from 'kvorum/etcd';
import { ExistingKubeadm, KubernetesVersion } from 'kvorum/kubeadm';

import { asRunning } from '../deckhouse/running';
import { refusals } from '../support/errors';
import { foundOf } from '../support/findings';
import { silentStderr } from '../support/stderr';
import { kubeadm, lab, MASTERS } from './clusters';

silentStderr();

const toolImage = 'curlimages/curl:8.10.1';
const namespace = 'kube-system';
const RESTIC = { image: 'docker.io/restic/restic:0.18.0', secretName: 'restic' };
const environment = { RESTIC_REPOSITORY: 's3:s3.example.org/etcd', RESTIC_PASSWORD: SecretValue.fromEnv('PASSWORD') };
const offCluster = new ResticRepository({ ...RESTIC, environment });
const BACKUP = {
  version: EtcdVersion.V3_6,
  image: 'registry.k8s.io/etcd:3.6.8-0',
  toolImage,
  hostPath: '/srv/etcd',
  offCluster,
};

let app: ClusterApp;
beforeEach(() => (app = ClusterApp.forTesting()));

const withBackup = (backup: EtcdBackupOptions) => lab(app, kubeadm({ toolImage }), { namespace, etcd: { backup } });
const textOf = (name: string): string => String(app.render().find(({ path }) => path.endsWith(name))?.text);

/** The kinds of the objects that the step `apply` delivers. Undefined if there is no such step. */
function deliveredKinds(): readonly string[] | undefined {
  const phases: readonly { path: string; applies: string[]; files: string[] }[] = JSON.parse(
    textOf('report.json'),
  ).phases;
  return phases
    .find(({ path }) => path === 'lab:apply')
    ?.applies.flatMap((chart) => phases.find(({ path }) => path === chart)!.files)
    .flatMap((file) => textOf(file.replace('manifests/', '')).match(/(?<=^kind: ).*/gm) ?? []);
}

test('etcd.backup takes offCluster, as KV4522 advises, and its Secret is delivered', () => {
  withBackup({ offCluster, keep: 3 });
  expect(foundOf(app, 'KV4522')).toEqual([]);
  expect(deliveredKinds()).toEqual(['CronJob', 'Secret']);
  expect(textOf('shape.json')).toContain('Secret/kube-system/restic');
  expect(textOf('images.txt')).toContain(RESTIC.image);
});

test('without `environment` the user creates the Secret', () => {
  withBackup({ offCluster: new ResticRepository(RESTIC) });
  expect(deliveredKinds()).toEqual(['CronJob']);
});

test('a cluster without objects has no step that applies them', () => {
  lab(app);
  expect(deliveredKinds()).toBeUndefined();
});

test('backups that the program adds are delivered, and share their Secret', () => {
  const cluster = lab(app, kubeadm(), { namespace });
  new EtcdBackup(cluster, 'hourly', BACKUP);
  new EtcdBackup(cluster, 'paused', { ...BACKUP, suspend: true });
  expect(deliveredKinds()).toEqual(['CronJob', 'CronJob', 'Secret']);
  expect(textOf('fetch-backup-2.sh')).toContain('label=paused');
  expect(textOf('run-scheduled-backup.sh')).toContain('is_new_cluster=yes cron_jobs=(kube-system/hourly)');
});

test('a backup in a chart inside the cluster is delivered', () => {
  new EtcdBackup(new Chart(lab(app), 'backups', { namespace }), 'hourly', BACKUP);
  expect(deliveredKinds()).toEqual(['CronJob', 'Secret']);
});

test('the backup is delivered to an existing cluster, too', () => {
  const distribution = new ExistingKubeadm({
    kubernetesVersion: KubernetesVersion.of('1.36.3'),
    toolImage,
    controlPlaneEndpoint: 'api.example.org:6443',
  });
  lab(app, undefined, {
    distribution,
    infrastructure: new ExistingHosts({ masters: MASTERS }),
    endpoint: undefined,
    namespace,
    etcd: { backup: { offCluster } },
  });
  expect(deliveredKinds()).toEqual(['CronJob', 'Secret']);
});

test("an object in the secrets chart gets the cluster's namespace, and is delivered", () => {
  const chart = lab(app, kubeadm(), { namespace }).secretsChart();
  const secret = new ApiObject(chart, 'restic', { apiVersion: 'v1', kind: 'Secret', stringData: environment });
  expect([secret.metadata.namespace, deliveredKinds()]).toEqual([namespace, ['Secret']]);
});

test("the cluster's namespace does not rename Deckhouse's SSH credentials in the lock", () => {
  const ssh = { user: 'caps', privateKey: SecretValue.fromEnv('KEY') };
  asRunning(
    new MultiMasterCluster(app, 'prod', {
      replicas: 3,
      namespace,
      infrastructure: new ExistingHosts({ masters: MASTERS, ssh }),
    }),
  );
  expect(textOf('shape.json')).toMatch(/"SSHCredentials\/[^/"]+"/);
  expect(textOf('shape.json')).not.toContain(`SSHCredentials/${namespace}/`);
});

test.each<readonly [string, () => unknown]>([
  ['KV1201 etcd.backup.image', () => withBackup({ image: BACKUP.image } as EtcdBackupOptions)],
  [
    'KV1203 environment.RESTIC_PASSWORD',
    () => new ResticRepository({ ...RESTIC, environment: { RESTIC_PASSWORD: 'x' } }),
  ],
  [
    'KV2205 etcd.backup.keep',
    () => new MultiMasterCluster(app, 'prod', { replicas: 3, etcd: { backup: { offCluster, keep: 3 } } }),
  ],
])('rejects: %s', (error, call) => {
  expect(refusals(call)).toEqual([error]);
});
