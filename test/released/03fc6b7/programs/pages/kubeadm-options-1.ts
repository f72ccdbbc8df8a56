import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { ExternalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { FileText, MachineOs, TimeSync } from 'kvorum/machine';

const kubeConfigFile = '/etc/kubernetes/admission/webhook.yaml';
const admission = FileText.yaml({
  apiVersion: 'apiserver.config.k8s.io/v1',
  kind: 'AdmissionConfiguration',
  plugins: [{ name: 'ImagePolicyWebhook', configuration: { imagePolicy: { kubeConfigFile, defaultAllow: true } } }],
});

const app = ClusterApp.forTesting();
new MultiMasterCluster(app, 'lab', {
  replicas: 3,
  audit: AuditPolicy.recommended(),
  distribution: new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.36.3'),
    phase: 'steady',
    secrets: ClusterSecrets.fromDirectory('~/.kvorum/lab'),
    programs: KubernetesPrograms.inImage(),
    runtime: ContainerRuntime.containerd({ version: '2.1' }),
    network: ClusterNetwork.none({ podSubnet: '10.244.0.0/16' }),
    certSANs: ['k8s.tunnel.example.org', '203.0.113.7'],
    files: [
      { flag: 'admission-control-config-file', path: '/etc/kubernetes/admission/config.yaml', content: admission },
      { path: kubeConfigFile, content: SecretValue.fromFile('webhook.kubeconfig') },
    ],
    extraArgs: { apiServer: { 'enable-admission-plugins': 'NodeRestriction,ImagePolicyWebhook' } },
    auditLog: { maxAge: 90, maxBackups: 40 },
    kubelet: { protectKernelDefaults: true, systemReserved: { cpu: '500m', memory: '1Gi' } },
    masterReboots: 'runbook',
  }),
  infrastructure: new ExistingHosts({
    os: MachineOs.flatcar({ release: '4230.2.0' }),
    parts: [new TimeSync({ servers: ['ntp.example.org'] })],
    masters: [1, 2, 3].map((i) => ({ name: `master0${i}`, address: `10.150.0.16${i}` })),
    workers: [
      {
        name: 'storage01',
        address: '10.150.0.171',
        taints: [{ key: 'example.org/storage', effect: 'NoSchedule' }],
        kubelet: { maxPods: 30 },
      },
    ],
  }),
  endpoint: new ExternalEndpoint({ name: 'api.lab.internal', port: 6443 }),
});
app.synth();
