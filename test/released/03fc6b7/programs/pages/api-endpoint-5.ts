import { ClusterApp } from 'kvorum';
import { ApiServerBalancer, BalancerPrograms, HaproxyService } from 'kvorum/balancer';
import { MachineConfig, MachineOs } from 'kvorum/machine';

const { haproxy } = new ApiServerBalancer({
  servers: [{ name: 'master01', address: '10.150.0.161' }],
  port: 8443,
  bind: '127.0.0.1',
  ca: '/etc/kubernetes/pki/ca.crt',
});

const app = new ClusterApp();
const machine = new MachineConfig(app, 'worker01', { os: MachineOs.altContainer() });
machine.add(new HaproxyService({ haproxy, programs: BalancerPrograms.inImage() }));
app.synth();
