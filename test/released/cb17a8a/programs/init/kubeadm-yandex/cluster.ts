import { S3Backend } from 'cdktf';
import { Findings, MultiMasterCluster, SSH_KEY_PLACEHOLDER, type ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesVersion } from 'kvorum/kubeadm';
import { LoginUser, MachineOs, SudoRules, TimeSync } from 'kvorum/machine';
import { YandexCloud } from 'kvorum/yandex';

/** Put in your public SSH key, such as the line in ~/.ssh/id_ed25519.pub. Only the preview accepts the placeholder. */
const sshPublicKey = SSH_KEY_PLACEHOLDER;

/** What every machine gets in addition to Kubernetes. */
const parts = [
  new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [sshPublicKey] }),
  // Scripts log in as this user, and cannot type a password.
  new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
  new TimeSync({ servers: ['0.pool.ntp.org', '1.pool.ntp.org'] }),
];

/** The folder in the cloud that gets all resources. */
const folderId = 'b1g0example0folder00';

/** The public networks from which you work. Only they can reach SSH and the API. */
const operators = ['203.0.113.0/24'];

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

/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export const cluster = (app: ClusterApp): MultiMasterCluster => {
  const prod = new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit: AuditPolicy.recommended(),
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.3'),
      // Create them with `npx kvorum secrets init secrets`.
      secrets: ClusterSecrets.fromDirectory('secrets'),
      network: ClusterNetwork.flannel({ podSubnet: '10.244.0.0/16' }),
      // The CIS benchmark, verified kubelets, Pod Security baseline, and automatic certificate renewal.
      hardening: true,
      // /etc/hosts lists only the masters and the host itself, so a new worker changes no other worker.
      hostsFile: 'masters',
      // A stopping API server ends its watches, instead of waiting a minute for them.
      drainWatches: true,
      // A containerd that supports this Kubernetes version. To update it, edit these versions and apply.
      runtime: ContainerRuntime.containerdRelease({
        containerd: { version: '2.3.4' },
        runc: { version: '1.4.3' },
        cniPlugins: { version: '1.9.1' },
      }),
    }),
    // A snapshot every six hours, on the masters. Add offCluster to copy them to another place, too.
    // A backup must leave 17 % of the disk free, because the kubelet evicts Pods below 15 %.
    etcd: { backup: { minimumFree: 17 } },
    // The namespace of the cluster's manifests. The backup needs privileged Pods.
    namespace: 'kube-system',
    infrastructure: new YandexCloud({
      folderId,
      os: MachineOs.debian({ release: '13' }),
      imageFamily: 'debian-13',
      network: { cidr: '10.0.0.0/16' },
      zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'],
      // Host names in the cloud's DNS must be unique in a network.
      hostnamePrefix: 'prod',
      // The disks exceed the SSD quota of a new cloud. Have it raised, then add it here, such as quotas: { ssd: 400 }.
      masters: { cores: 4, memory: 8, publicAddresses: true },
      workers: { count: 3, cores: 4, memory: 16 },
      sshClients: operators,
      apiClients: operators,
      publicApi: true,
      serialConsole: false,
      parts,
      backend: (stack) => {
        // A stack's ID starts with the cluster's name, so no other cluster in this bucket has the same key.
        new S3Backend(stack, { ...state, key: `${folderId}/${stack.node.id}.tfstate` });
      },
    }),
    // How scripts log in: as root, or as a user with sudo without a password. Also: port, keyFile, jumpHost.
    login: { user: 'ops' },
    // Each node reaches the API through its own haproxy. The port cannot change later.
    endpoint: new NodeLocalEndpoint({ port: 7445 }),
  });
  Findings.of(prod).acknowledge('KV5764', 'runbooks need sudo without a password, and ops logs in only by key');
  return prod;
};
