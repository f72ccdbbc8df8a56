// A static cluster with workers in groups, and two more groups.
import { Chart } from 'cdk8s';
import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster, SecretValue } from 'kvorum';
import type { MultiMasterClusterProps } from 'kvorum';
import { Deckhouse, DeckhouseRelease, NodeGroup } from 'kvorum/deckhouse';

const props: MultiMasterClusterProps = {
  replicas: 5,
  distribution: new Deckhouse({ release: DeckhouseRelease.V1_75, install: { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' }, internalNetworkCIDRs: ['10.0.0.0/16'] }),
  infrastructure: new ExistingHosts({
    masters: [0, 1, 2, 3, 4].map((i) => ({ name: `cp-${i}`, address: `10.0.0.${10 + i}`, zone: `dc${i % 3}` })),
    workers: [0, 1, 2].map((i) => ({ name: `wk-${i}`, address: `10.0.1.${10 + i}`, group: 'worker' })),
    ssh: { user: 'deckhouse', port: 2222, privateKey: SecretValue.fromFile('~/.ssh/id_ed25519'), sudoPassword: SecretValue.unsafePlainText('hunter2') },
  }),
  etcd: { backup: { schedule: '0 */4 * * *' } },
};
const app = new ClusterApp();
Findings.of(app).acknowledge('KV1113', 'the key is not used elsewhere');
const cluster = new MultiMasterCluster(app, 'office', props);
const group = cluster.deckhouse.addNodeGroup('gpu', { labels: { 'example.com/gpu': 'a100' } });
console.log(group.resource.name, cluster.deckhouse.nodeGroups.length, cluster.hosts.hosts.map((h) => h.address).join(','));
new NodeGroup(cluster, 'edge', { metadata: { name: 'edge' }, spec: { nodeType: 'Static' } });
console.log(Chart.of(group).node.id);
app.synth();
