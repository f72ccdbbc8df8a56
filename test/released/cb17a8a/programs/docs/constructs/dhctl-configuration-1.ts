import { Chart } from 'cdk8s';
import { ClusterApp, SecretValue } from 'kvorum';
import { Cni, CniModule, DeckhouseRelease, DhctlConfiguration } from 'kvorum/deckhouse';

const app = new ClusterApp();
const chart = new Chart(app, 'prod');
DeckhouseRelease.V1_76.setFor(chart);
new CniModule(chart, 'cni', { cni: Cni.cilium({ tunnelMode: 'VXLAN' }) });
new DhctlConfiguration(chart, 'dhctl', {
  cluster: { clusterType: 'Static', podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16', kubernetesVersion: '1.33' },
  sshConfig: { sshUser: 'ubuntu', sshAgentPrivateKeys: [{ key: SecretValue.fromFile('~/.ssh/id_ed25519') }] },
  sshHosts: [{ host: '10.0.0.10' }],
});
app.synth();
