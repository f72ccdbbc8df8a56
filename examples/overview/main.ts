import { Chart } from 'cdk8s';
import { TerraformStack } from 'cdktf';
import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster } from 'kvorum';
import {
  ApiServerBalancer,
  BalancerPrograms,
  HaproxyService,
  KeepalivedService,
  VirtualAddress,
} from 'kvorum/balancer';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import { EtcdRestorePod, EtcdVersion } from 'kvorum/etcd';
import { Hostname, MachineConfig, MachineOs } from 'kvorum/machine';
import { WorkerInstance, YandexNetwork, YandexProvider } from 'kvorum/yandex';

const app = new ClusterApp();

// A Deckhouse cluster on three hosts: ModuleConfigs, NodeGroups, the audit policy and runbooks.
const masters = [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}` }));
const virtualIp = '10.0.0.100';
const cluster = new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({
    release: DeckhouseRelease.V1_76,
    cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
    deckhouse: { releaseChannel: 'Stable' },
    controlPlaneManager: { apiserver: { certSANs: [virtualIp] } },
  }),
  infrastructure: new ExistingHosts({ masters }),
});
cluster.deckhouse.addNodeGroup('worker');

// A Pod that serves an etcd snapshot. It has its own chart, because you apply it only when you need it.
new EtcdRestorePod(new Chart(app, 'recovery', { namespace: 'recovery' }), 'etcd-restore', {
  version: EtcdVersion.V3_6,
  image: 'registry.k8s.io/etcd:3.6.6-0',
  nodeName: 'master-0',
  snapshotPath: '/var/backups/etcd/snapshot.db',
});

// Two load balancers that share the API's virtual IP: haproxy and keepalived, as Butane and Ignition.
const hosts = [0, 1].map((i) => ({ name: `lb-${i}`, address: `10.0.0.2${i}` }));
const vip = new VirtualAddress({ cluster: 'prod', address: virtualIp, subnet: '10.0.0.0/24', hosts });
// Once the cluster has a CA, let the health checks verify the API servers: add `ca: '/etc/haproxy/ca.crt'` here, and
// replace the acknowledgement below with `machine.addFile({ path: '/etc/haproxy/ca.crt', contents: caCertificate })`.
const { haproxy } = new ApiServerBalancer({ servers: masters, port: 6443 });
const programs = BalancerPrograms.container({
  haproxy: 'docker.io/library/haproxy:3.2.21',
  keepalived: 'docker.io/osixia/keepalived:2.3.4',
});
for (const { name } of hosts) {
  const machine = new MachineConfig(app, name, {
    os: MachineOs.fedoraCoreOs({ ignition: '2.14.0' }),
    parts: [
      new Hostname(),
      new HaproxyService({ haproxy, programs }),
      new KeepalivedService({ keepalived: vip.keepalived(name), programs }),
    ],
  });
  Findings.of(machine).acknowledge('KV6010', 'Deckhouse creates the CA only when it installs the cluster');
}

// Two VMs in Yandex Cloud with their network, as Terraform JSON.
const stack = new TerraformStack(app, 'cloud');
new YandexProvider(stack, 'yandex', { folderId: 'b1g0example0folder00' });
const zones = ['ru-central1-a', 'ru-central1-d'] as const;
const network = new YandexNetwork(stack, 'network', { name: 'prod', cidr: '10.10.0.0/16', zones });
for (const [i, zone] of zones.entries()) {
  const subnet = network.subnet(zone);
  new WorkerInstance(stack, `worker-${i}`, {
    cluster: 'prod',
    host: `worker-${i}`,
    subnet,
    address: subnet.address(20),
    imageId: 'fd80example0image000',
    cores: 4,
    memory: 16,
  });
}

app.synth();
