import { ExistingHosts, Findings, MultiMasterCluster, OutputFile, SecretValue } from 'kvorum';
import * as b from 'kvorum/balancer';
import { Deckhouse, DhctlCloud } from 'kvorum/deckhouse';
import * as e from 'kvorum/etcd';
import { KubeSchedulerConfiguration } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

import { CERTIFICATE } from '../deckhouse/certificate';
import { CLOUDS } from '../deckhouse/clouds';
import { PEM } from '../deckhouse/keys';
import { ToyKubeadm } from '../cluster/lab';
import { asRunning } from '../deckhouse/running';
import { DECKHOUSE_PROGRAMS } from './deckhouse-programs';
import { KUBEADM_PROGRAMS } from './kubeadm-programs';
import { MACHINE_PROGRAMS } from './machine-programs';
import type { Program } from './program';
import { inApp, inChart, onMachines, RELEASE, takenApart } from './program';
import { YANDEX_PROGRAMS } from './yandex-programs';

const masters = (): object[] =>
  [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}`, bootstrapped: i === 0 }));
const install = { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' };
const ssh = (): object => ({ user: 'sshuser', privateKey: SecretValue.unsafePlainText(PEM), extraArgs: '-o Foo=barx' });

const clusters: readonly Program[] = [
  takenApart(
    inApp(
      'MultiMasterCluster',
      () => ({
        id: 'prodx',
        replicas: 3,
        distribution: new Deckhouse({ release: RELEASE }),
        infrastructure: new ExistingHosts({ masters: masters(), ssh: ssh() } as never),
      }),
      (app, { id, ...props }) => asRunning(new MultiMasterCluster(app, id, props)),
    ),
  ),
  inApp(
    'Deckhouse',
    () => ({
      release: RELEASE,
      internalNetworkCIDRs: ['10.0.0.0/24'],
      global: { modules: { publicDomainTemplate: '%s.apps.example.org' } },
      controlPlaneManager: {
        apiserver: { certSANs: ['api.example.org'], auditLog: { output: 'File', path: '/var/log/auditx' } },
      },
      masters: { labels: { 'ex.example.org/l': 'lval' }, annotations: { 'ex.example.org/a': 'aval' } },
      install: { ...install, clusterDomain: 'cluster.local' },
      ...{ selectorLabel: 'rolex', credentialsName: 'capsx' },
    }),
    (app, props) =>
      asRunning(
        new MultiMasterCluster(app, 'prod', {
          replicas: 3,
          distribution: new Deckhouse(props),
          infrastructure: new ExistingHosts({ masters: masters(), ssh: ssh() } as never),
        }),
      ),
  ),
  inApp(
    'DhctlCloud',
    () => ({ configuration: structuredClone(CLOUDS.gcp) }),
    (app, props) =>
      asRunning(
        new MultiMasterCluster(app, 'prod', {
          replicas: 3,
          distribution: new Deckhouse({ release: RELEASE }),
          infrastructure: new DhctlCloud(props),
        }),
      ),
  ),
  inApp(
    'ExistingHosts',
    () => ({
      masters: masters(),
      workers: [
        { name: 'worker-0', address: '10.0.0.20', group: 'workgrp', zone: 'rackx' },
        { name: 'worker-1', address: '10.0.0.21', group: 'workgrp', ssh: ssh() },
      ],
      groups: {
        workgrp: {
          labels: { 'ex.example.org/l': 'lval' },
          taints: [{ key: 'tkey', value: 'tval', effect: 'NoSchedule' }],
          labelSelector: { matchLabels: { sx: 'selval' } },
          ssh: ssh(),
        },
      },
      ssh: ssh(),
      installerSsh: ssh(),
    }),
    (app, props) =>
      asRunning(
        new MultiMasterCluster(app, 'prod', {
          replicas: 3,
          distribution: new Deckhouse({ release: RELEASE, install, internalNetworkCIDRs: ['10.0.0.0/24'] }),
          infrastructure: new ExistingHosts(props),
        }),
      ),
  ),
  inApp(
    'KeepalivedEndpoint',
    () => ({
      ...{ name: 'api.example.org', virtualIp: '10.0.0.60', port: 8443, ca: '/etc/kubernetes/pki/cax.crt' },
      ...{ on: 'masters', interface: 'ethx', subnet: '10.0.0.0/24', programs: b.BalancerPrograms.inImage() },
    }),
    (app, props) =>
      new MultiMasterCluster(app, 'prod', {
        replicas: 3,
        distribution: new ToyKubeadm(),
        infrastructure: new ExistingHosts({ masters: masters(), os: MachineOs.altContainer() } as never),
        endpoint: new b.KeepalivedEndpoint(props),
      }),
  ),
];

const backup = {
  ...{
    version: e.EtcdVersion.V3_6,
    image: 'registry.k8s.io/etcd:3.6.6-0',
    toolImage: 'docker.io/curlimages/curl:8.14.1',
  },
  hostPath: '/var/backups/etcdx',
};
const RECIPIENT = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p';
const external = (form: e.MemberForm) => (): object => ({
  version: e.EtcdVersion.V3_6,
  members: [0, 1, 2].map((i) => ({
    name: `etcd-${i}`,
    address: `10.0.0.2${i}`,
    serverSans: [`san${i}.example.org`, `10.0.0.2${i}`],
  })),
  ...{ token: 'tokenx', form, dataDir: '/var/lib/etcdx', pkiPath: '/etc/etcdx/pki' },
});

const etcd: readonly Program[] = [
  inChart(
    'EtcdBackup',
    () => ({
      ...backup,
      ...{ schedule: '7 */6 * * *', timeZone: 'Europe/Berlin', node: 'nodex', endpoint: 'https://10.0.0.5:2379' },
      ...{ pkiPath: '/etc/kubernetes/pkix/etcd', drill: { schedule: '9 3 * * 1', maxAge: '26h' }, deadline: '61m' },
      ...{ workSize: '11Gi', memoryLimit: '3Gi', name: 'bkname', namespace: 'bkns' },
    }),
    (chart, props) => new e.EtcdBackup(chart, 'x', props),
  ),
  inChart(
    'AgeEncryption',
    () => ({
      image: 'registry.example.org/age:1.2.1',
      recipients: [RECIPIENT],
      identitySecretName: 'ageid',
      identityKey: 'idkey',
    }),
    (chart, props) =>
      new e.EtcdBackup(chart, 'x', { ...backup, node: 'n', drill: {}, encryption: new e.AgeEncryption(props) }),
  ),
  inChart(
    'RcloneRemote',
    () => ({ image: 'docker.io/rclone/rclone:1.69.0', secretName: 'rclonex', destination: 'remote:bucketx/pathx' }),
    (chart, props) => new e.EtcdBackup(chart, 'x', { ...backup, offCluster: new e.RcloneRemote(props) }),
    (chart) => Findings.of(chart).acknowledge('KV4523', 'the remote encrypts the copies'),
  ),
  inChart(
    'ResticRepository',
    () => ({ image: 'docker.io/restic/restic:0.18.0', secretName: 'resticx' }),
    (chart, props) => new e.EtcdBackup(chart, 'x', { ...backup, offCluster: new e.ResticRepository(props) }),
  ),
  inChart(
    'EtcdDefragmentation',
    () => ({
      ...{
        toolImage: backup.toolImage,
        schedule: '7 2 * * *',
        timeZone: 'Europe/Berlin',
        node: 'nodex',
        name: 'dfname',
      },
      ...{ endpoint: 'https://10.0.0.5:2379', namespace: 'dfns', alerts: { labels: { 'ex.example.org/l': 'lval' } } },
    }),
    (chart, props) => new e.EtcdDefragmentation(chart, 'x', props),
  ),
  inChart(
    'EtcdAlerts',
    () => ({ members: 5, job: 'etcd-x', labels: { releasex: 'lval' }, name: 'alname', namespace: 'alns' }),
    (chart, props) => new e.EtcdAlerts(chart, 'x', props),
  ),
  inChart(
    'EtcdRestorePod',
    () => ({
      ...{
        version: e.EtcdVersion.V3_6,
        image: 'registry.k8s.io/etcd:3.6.6-0',
        nodeName: 'nodenm',
        name: 'rpname',
        namespace: 'rpns',
      },
      ...{ snapshotPath: '/var/backups/snapx.db', storeSize: '6Gi', imagePullSecrets: ['pullsec'] },
    }),
    (chart, props) => new e.EtcdRestorePod(chart, 'x', props),
  ),
  inApp('ExternalEtcd of systemd', external(e.MemberForm.systemd({ program: '/usr/local/bin/etcd' })), (app, props) =>
    new e.ExternalEtcd(props).addFiles(app, 'etcd'),
  ),
  inApp(
    'ExternalEtcd of static Pods',
    external(e.MemberForm.staticPod({ image: 'registry.k8s.io/etcd:3.6.6-0' })),
    (app, props) => new e.ExternalEtcd(props).addFiles(app, 'etcd'),
  ),
];

const balancers: readonly Program[] = [
  onMachines(
    'HaproxyService',
    () => ({ servers: [{ name: 'masterx', address: '10.0.0.10' }], port: 8443, ca: '/etc/kubernetes/pki/cax.crt' }),
    (config, props) =>
      config.add(
        new b.HaproxyService({
          haproxy: new b.ApiServerBalancer(props).haproxy,
          programs: b.BalancerPrograms.container('registry.example.org/b:1'),
        }),
      ),
  ),
  onMachines(
    'KeepalivedService',
    () => ({
      cluster: 'labx',
      address: '10.0.0.60',
      hosts: [1, 2].map((i) => ({ name: `host${i}`, address: `10.0.0.1${i}`, interface: 'ethx' })),
    }),
    (config, props) =>
      config.add(
        new b.KeepalivedService({
          keepalived: new b.VirtualAddress(props).keepalived('host1'),
          programs: b.BalancerPrograms.container('registry.example.org/b:1'),
        }),
      ),
  ),
];

const others: readonly Program[] = [
  inChart(
    'KubeSchedulerConfiguration',
    () => ({
      hostPath: '/etc/kubernetes/schedx.yaml',
      extenders: [
        {
          ca: CERTIFICATE,
          service: { name: 'svcname', namespace: 'svcns', path: '/svcpath', port: 443 },
          filterVerb: 'filterx',
        },
      ],
    }),
    (chart, props) => new KubeSchedulerConfiguration(props).writeTo(chart, 'x', 'scheduler/x.yaml'),
  ),
  inApp(
    'OutputFile',
    () => ({ path: 'ofx/file.txt', content: 'contx', mode: 0o644 }),
    (app, props) => new OutputFile(app, 'x', props),
  ),
];

/** Programs around every public class that takes texts. */
export const PROGRAMS: readonly Program[] = [
  ...clusters,
  ...DECKHOUSE_PROGRAMS,
  ...etcd,
  ...MACHINE_PROGRAMS,
  ...balancers,
  ...YANDEX_PROGRAMS,
  ...KUBEADM_PROGRAMS,
  ...others,
];
