import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue, SSH_KEY_PLACEHOLDER } from 'kvorum';
import {
  ClusterAuthorizationRule,
  Cni,
  Deckhouse,
  DeckhouseRelease,
  Group,
  IngressNginxController,
  LocalPathProvisioner,
  NodeUser,
  User,
} from 'kvorum/deckhouse';

/** Three masters, two workers and a frontend of bare metal, with all that people need on the first day. */
export function program(app: ClusterApp, release = DeckhouseRelease.V1_77): MultiMasterCluster {
  const cluster = new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    distribution: new Deckhouse({
      release,
      cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
      deckhouse: { releaseChannel: 'Stable', bundle: 'Default', logLevel: 'Info' },
      global: { modules: { publicDomainTemplate: '%s.apps.example.com' } },
      userAuthn: { publishAPI: { enabled: true } },
      certManager: { email: 'ops@example.com' },
      internalNetworkCIDRs: ['10.0.0.0/24'],
    }),
    infrastructure: new ExistingHosts({
      masters: [
        { name: 'master-0', address: '10.0.0.10' },
        { name: 'master-1', address: '10.0.0.11' },
        { name: 'master-2', address: '10.0.0.12' },
      ],
      workers: [
        { name: 'worker-0', address: '10.0.0.20', group: 'worker' },
        { name: 'worker-1', address: '10.0.0.21', group: 'worker' },
        { name: 'frontend-0', address: '10.0.0.30', group: 'frontend' },
      ],
      groups: {
        // The role by which nginx finds its nodes, and the taint that keeps other Pods away from them.
        frontend: {
          labels: { 'node-role.deckhouse.io/frontend': '' },
          taints: [{ key: 'dedicated.deckhouse.io', value: 'frontend', effect: 'NoExecute' }],
        },
      },
      ssh: { user: 'ubuntu', privateKey: SecretValue.fromFile(process.env.SSH_KEY_FILE ?? '~/.ssh/kvorum-prod') },
    }),
  });

  new IngressNginxController(cluster, 'ingress', {
    metadata: { name: 'nginx' },
    spec: { inlet: 'HostPort', hostPort: { httpPort: 80, httpsPort: 443 } },
  });
  new LocalPathProvisioner(cluster, 'volumes', {
    metadata: { name: 'local' },
    spec: { path: '/opt/local-path-provisioner', nodeGroups: ['worker'] },
  });

  new User(cluster, 'oncall', {
    metadata: { name: 'oncall' },
    spec: { email: 'oncall@example.com', password: SecretValue.fromEnv('ONCALL_PASSWORD_HASH') },
  });
  new Group(cluster, 'admins', {
    metadata: { name: 'admins' },
    spec: { name: 'admins', members: [{ kind: 'User', name: 'oncall' }] },
  });
  new ClusterAuthorizationRule(cluster, 'admins-may-do-all', {
    metadata: { name: 'admins' },
    spec: { subjects: [{ kind: 'Group', name: 'admins' }], accessLevel: 'SuperAdmin', portForwarding: true },
  });
  new NodeUser(cluster, 'oncall-on-nodes', {
    metadata: { name: 'oncall' },
    spec: {
      uid: 1100,
      sshPublicKeys: [process.env.SSH_PUBLIC_KEY ?? SSH_KEY_PLACEHOLDER],
      passwordHash: SecretValue.fromEnv('ONCALL_NODE_PASSWORD_HASH'),
      isSudoer: true,
    },
  });

  return cluster;
}

if (require.main === module) {
  const app = new ClusterApp();
  program(app);
  app.synth();
}
