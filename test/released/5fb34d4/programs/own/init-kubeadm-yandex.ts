import { S3Backend } from 'cdktf';
import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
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

/** The audit policy of the API servers. */
export const audit = AuditPolicy.recommended();

/** Object Storage speaks the language of S3, but for what is skipped. */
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

/** Who may log in to the machines. */
const sshPublicKey =
  'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt you@example.com';

/** The whole cluster. Change what is said here: what cannot work is refused, with the change to make. */
export function cluster(app: ClusterApp): MultiMasterCluster {
  return new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.3'),
      // 'steady' once the cluster is there.
      phase: 'bootstrap',
      // `npx kvorum secrets init secrets` makes them.
      secrets: ClusterSecrets.fromDirectory('secrets'),
      programs: KubernetesPrograms.inImage(),
      runtime: ContainerRuntime.crio(),
      network: ClusterNetwork.manifest('/usr/share/k8s/flannel/kube-flannel.yml', { podSubnet: '10.244.0.0/16' }),
    }),
    infrastructure: new YandexCloud({
      folderId: 'b1g0example0folder00',
      os: MachineOs.altContainer({ contains: { kubernetes: true, haproxy: true } }),
      imageId: 'fd80example0image000',
      network: { cidr: '10.0.0.0/16' },
      zones: ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'],
      masters: { cores: 4, memory: 8 },
      workers: { count: 3, cores: 4, memory: 16 },
      // Who may reach the API.
      apiClients: ['10.0.0.0/16'],
      sshClients: ['10.0.0.0/8'],
      parts: [
        new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [sshPublicKey] }),
        new TimeSync({ servers: ['ntp.example.com'] }),
      ],
      // The state of Terraform holds the keys of the cluster: it belongs into an encrypted bucket.
      backend: (stack) => {
        new S3Backend(stack, { ...state, key: `${stack.node.id}.tfstate` });
      },
    }),
    endpoint: new NodeLocalEndpoint({
      name: 'api.prod.internal',
      port: 8443,
      ca: Kubeadm.CA_FILE,
      programs: BalancerPrograms.inImage(),
    }),
  });
}

const app = new ClusterApp();
cluster(app);
Findings.of(app).acknowledge('KV7124', 'kvorum apply erases the configs after each join');
Findings.of(app).acknowledge('KV7115', 'the machines exist');
app.synth();
