import { S3Backend } from 'cdktf';
import { Findings, MultiMasterCluster } from 'kvorum';
import type { ClusterApp } from 'kvorum';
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
import { LoginUser, MachineOs, SudoRules, TimeSync } from 'kvorum/machine';
import { YandexCloud } from 'kvorum/yandex';

/** The audit policy of the API servers. */
export const audit = AuditPolicy.recommended();

/** Yandex Object Storage is compatible with S3, except for the checks that are skipped here. */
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

/** The key of the administrators of the machines. */
const sshPublicKey =
  'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt you@example.com';

/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export function cluster(app: ClusterApp): MultiMasterCluster {
  const prod = new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.3'),
      // Set it to 'steady' when the cluster runs.
      phase: 'bootstrap',
      // Create them with `npx kvorum secrets init secrets`.
      secrets: ClusterSecrets.fromDirectory('secrets'),
      programs: KubernetesPrograms.inImage(),
      runtime: ContainerRuntime.crio(),
      network: ClusterNetwork.manifest('/usr/share/k8s/flannel/kube-flannel.yml', { podSubnet: '10.244.0.0/16' }),
      // On Flatcar and Fedora CoreOS, only the runbook update-masters reboots masters for updates, one at a time.
      masterReboots: 'runbook',
      // For the backups of etcd: any image with a shell and curl.
      toolImage: 'docker.io/curlimages/curl:8.14.1',
    }),
    // A snapshot each night, on the masters. Copy them to another place, too: see EtcdBackup.
    etcd: { backup: {} },
    infrastructure: new YandexCloud({
      folderId: 'b1g0example0folder00',
      os: MachineOs.altContainer(),
      imageId: 'fd80example0image000',
      network: { cidr: '10.0.0.0/16' },
      zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
      masters: { cores: 4, memory: 8 },
      workers: { count: 3, cores: 4, memory: 16 },
      // The networks that can reach the API.
      apiClients: ['10.0.0.0/16'],
      parts: [
        new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [sshPublicKey] }),
        // Runbooks log in as this user, and cannot type a password.
        new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
        new TimeSync({ servers: ['ntp.example.com'] }),
      ],
      // The Terraform state contains the keys of the cluster: keep it in an encrypted bucket.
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
  Findings.of(prod).acknowledge('KV5764', 'runbooks need sudo without a password, and ops logs in only by key');
  return prod;
}
