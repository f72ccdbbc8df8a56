import { S3Backend } from 'cdktf';
import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { MachineOs, TimeSync } from 'kvorum/machine';
import { YandexCloud } from 'kvorum/yandex';

// A bucket of Object Storage, which is one of S3's kind but for what is skipped.
const state = {
  bucket: 'example-terraform-state',
  region: 'ru-central1',
  endpoints: { s3: 'https://storage.yandexcloud.net' },
  skipCredentialsValidation: true,
  skipMetadataApiCheck: true,
  skipRegionValidation: true,
  skipRequestingAccountId: true,
  skipS3Checksum: true,
};

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.36.3'),
    phase: 'bootstrap',
    secrets: ClusterSecrets.fromDirectory('~/.kvorum/prod'),
    programs: KubernetesPrograms.inImage(),
    runtime: ContainerRuntime.crio(),
    network: ClusterNetwork.none({ podSubnet: '10.244.0.0/16' }),
  }),
  infrastructure: new YandexCloud({
    folderId: 'b1g4c2a3g6vkffp3qacq',
    os: MachineOs.altContainer({ contains: { kubernetes: true, haproxy: true } }),
    imageId: 'fd8k5kam36qhmnojj8je',
    network: { cidr: '10.10.0.0/16' },
    zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
    masters: { cores: 4, memory: 8 },
    quotas: { ssd: 250 }, // a new cloud has 200 GB: have it raised first
    apiClients: ['10.0.0.0/8'],
    sshClients: ['10.0.0.0/8'],
    parts: [new TimeSync({ servers: ['ntp.example.org'] })],
    backend: (stack) => {
      new S3Backend(stack, { ...state, key: `${stack.node.id}.tfstate` });
    },
  }),
  endpoint: new NodeLocalEndpoint({
    ...{ name: 'api.prod.example.org', port: 8443, ca: Kubeadm.CA_FILE },
    programs: BalancerPrograms.inImage(),
  }),
});
Findings.of(app).acknowledge('KV7124', 'kvorum apply erases the configs after each join');
app.synth();
