import { S3Backend } from 'cdktf';
import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import {
  ClusterNetwork,
  ClusterSecrets,
  ContainerRuntime,
  Kubeadm,
  KubernetesPrograms,
  KubernetesVersion,
} from 'kvorum/kubeadm';
import { LoginUser, MachineOs, TimeSync } from 'kvorum/machine';
import { YandexCloud } from 'kvorum/yandex';

/** The state holds the keys of the cluster: it lies in an encrypted bucket of Object Storage, which is one of S3's kind. */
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

/** Three masters in three zones and three workers. Each machine has a balancer of its own; people come over a public one. */
export function program(app: ClusterApp): MultiMasterCluster {
  return new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.3'),
      phase: 'bootstrap',
      secrets: ClusterSecrets.fromDirectory('~/.kvorum/prod'),
      programs: KubernetesPrograms.inImage(),
      runtime: ContainerRuntime.crio(),
      network: ClusterNetwork.manifest('/usr/share/k8s/flannel/kube-flannel.yml', { podSubnet: '10.244.0.0/16' }),
    }),
    infrastructure: new YandexCloud({
      folderId: 'b1g4c2a3g6vkffp3qacq',
      os: MachineOs.altContainer({ contains: { kubernetes: true, haproxy: true } }),
      imageId: 'fd8k5kam36qhmnojj8je',
      network: { cidr: '10.10.0.0/16' },
      zones: ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'],
      masters: { cores: 4, memory: 8 },
      workers: { count: 3, cores: 4, memory: 16 },
      apiClients: ['0.0.0.0/0'],
      sshClients: ['10.0.0.0/8'],
      publicApi: true,
      parts: [
        new TimeSync({ servers: ['ntp1.example.org', 'ntp2.example.org'] }),
        new LoginUser({
          name: 'altcos',
          admin: true,
          sshAuthorizedKeys: ['ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFTHIhdBR+hO4szyahwdyen/5CysSTPVxcr2Vj1ziq5F admin'],
        }),
      ],
      backend: (stack) => {
        new S3Backend(stack, { ...state, key: `${stack.node.id}.tfstate` });
      },
    }),
    endpoint: new NodeLocalEndpoint({
      ...{ name: 'api.prod.example.org', port: 8443, ca: Kubeadm.CA_FILE },
      programs: BalancerPrograms.inImage(),
    }),
  });
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  Findings.of(app).acknowledge('KV7124', 'kvorum apply erases the configs after each join');
  Findings.of(app).acknowledge('KV7115', 'the machines exist');
  app.synth();
}
