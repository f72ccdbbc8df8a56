import { S3Backend } from 'cdktf';
import { ClusterApp, MultiMasterCluster, SSH_KEY_PLACEHOLDER } from 'kvorum';
import { NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, Kubeadm, KubernetesVersion } from 'kvorum/kubeadm';
import { LoginUser, MachineOs, SudoRules, TimeSync } from 'kvorum/machine';
import { YandexCloud } from 'kvorum/yandex';

/** The Terraform state is in a bucket of Object Storage, which is S3-compatible apart from the checks skipped here. */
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

/** The public addresses from which you connect. */
const OFFICE = '203.0.113.0/24';

/** Three masters in three zones and three workers, on the public Debian image. Clients reach the API through a public load balancer. */
export function program(app: ClusterApp): MultiMasterCluster {
  return new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.34.3'),
      secrets: ClusterSecrets.fromDirectory('~/.kvorum/prod'),
      network: ClusterNetwork.flannel(),
    }),
    infrastructure: new YandexCloud({
      folderId: 'b1g4c2a3g6vkffp3qacq',
      os: MachineOs.debian({ release: '13' }),
      imageFamily: 'debian-13',
      network: { cidr: '10.10.0.0/16' },
      // With a public address, each master can be the jump host for SSH.
      masters: { cores: 4, memory: 8, publicAddresses: true },
      workers: { count: 3, cores: 4, memory: 16 },
      // A new cloud has 200 GB of SSD: have that raised in the console first.
      quotas: { ssd: 400 },
      apiClients: [OFFICE],
      sshClients: [OFFICE],
      publicApi: true,
      parts: [
        new TimeSync({ servers: ['0.debian.pool.ntp.org', '1.debian.pool.ntp.org'] }),
        new LoginUser({
          name: 'ops',
          admin: true,
          sshAuthorizedKeys: [process.env.SSH_PUBLIC_KEY ?? SSH_KEY_PLACEHOLDER],
        }),
        new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
      ],
      backend: (stack) => {
        new S3Backend(stack, { ...state, key: `${stack.node.id}.tfstate` });
      },
    }),
    login: { user: 'ops' },
    endpoint: new NodeLocalEndpoint({ name: 'api.prod.example.org', port: 7445 }),
  });
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  app.synth();
}
