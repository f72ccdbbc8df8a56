import * as d from 'kvorum/deckhouse';
import { AuditPolicy, AuditRule } from 'kvorum/audit';
import { SecretValue } from 'kvorum';

import { CERTIFICATE } from '../deckhouse/certificate';
import { base64, PEM } from '../deckhouse/keys';
import type { Program } from './program';
import { inChart, RELEASE, takenApart } from './program';

const PUBLIC_KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt oncall';
const template = { labels: { 'ex.example.org/l': 'lval' }, annotations: { 'ex.example.org/a': 'aval' } };
const group = (): object => ({
  ...{ name: 'grpname', ...structuredClone(template), taints: [{ key: 'tkey', value: 'tval', effect: 'NoSchedule' }] },
  kubelet: { rootDir: '/var/lib/kubeletx', containerLogMaxSize: '50Mi' },
  cri: { type: 'NotManaged', notManaged: { criSocketPath: '/run/x/x.sock' } },
  disruptions: { approvalMode: 'Automatic', automatic: { windows: [{ from: '10:00', to: '11:00', days: ['Mon'] }] } },
});
const metadata = (name: string): object => ({
  name,
  labels: { lx: 'mlval' },
  annotations: { 'x.example.org/y': 'manval' },
});

const groups: readonly Program[] = [
  inChart(
    'StaticNodeGroup',
    () => ({ ...group(), count: 2, labelSelector: { matchLabels: { sx: 'selval' } } }),
    (chart, props) => new d.StaticNodeGroup(chart, 'x', props),
  ),
  inChart('CloudStaticNodeGroup', group, (chart, props) => new d.CloudStaticNodeGroup(chart, 'x', props)),
  inChart('CloudPermanentNodeGroup', group, (chart, props) => new d.CloudPermanentNodeGroup(chart, 'x', props)),
  inChart(
    'CloudEphemeralNodeGroup',
    () => ({
      ...group(),
      instanceClass: { kind: 'YandexInstanceClass', name: 'icname' },
      minPerZone: 1,
      maxPerZone: 2,
      zones: ['ru-central1-a'],
    }),
    (chart, props) => new d.CloudEphemeralNodeGroup(chart, 'x', props),
    (chart) => d.ExistingObjects.of(chart).addInstanceClass('YandexInstanceClass', 'icname'),
  ),
  inChart(
    'MasterNodeGroup',
    () => ({ nodeType: 'CloudPermanent', ...structuredClone(template) }),
    (chart, props) => new d.MasterNodeGroup(chart, 'x', props),
  ),
  takenApart(
    inChart(
      'StaticNode',
      () => ({ address: '10.9.0.1', group: 'grpval', ...structuredClone(template), name: 'snname' }),
      (chart, props) =>
        new d.StaticNode(chart, 'x', { ...props, credentials: d.NodeSshAccess.fromName(chart, 'credsx') }),
      (chart) => new d.StaticNodeGroup(chart, 'group', { name: 'grpval', count: 1 }),
    ),
  ),

  inChart(
    'NodeSshAccess',
    () => ({
      user: 'sshuser',
      extraArgs: '-o ServerAliveInterval=7',
      name: 'accname',
      privateKey: SecretValue.unsafePlainText(PEM),
    }),
    (chart, props) => new d.NodeSshAccess(chart, 'x', props),
  ),
];

type Kind = new (scope: never, id: string, props: any) => unknown;
const kind = (Class: Kind, name: string, spec: () => object): Program =>
  inChart(
    Class.name,
    () => ({ metadata: metadata(name), spec: spec() }),
    (chart, props) => new Class(chart as never, 'x', props),
  );

const kinds: readonly Program[] = [
  kind(d.NodeGroup, 'ngname', () => ({ nodeType: 'Static', nodeTemplate: structuredClone(template) })),
  kind(d.NodeGroupConfiguration, 'stepname.sh', () => ({
    nodeGroups: ['*'],
    bundles: ['*'],
    weight: 50,
    content: 'echo scriptbody\n',
  })),
  kind(d.ModuleConfig, 'modname', () => ({
    version: 1,
    enabled: true,
    settings: { keyx: 'valx', nested: { a: ['lx'] } },
  })),
  inChart(
    'TypedModuleConfig',
    () => ({ settings: { keyx: 'valx' }, labels: { labelx: 'lvalx' } }),
    (chart, props) => {
      const schema = { type: 'object', properties: { keyx: { type: 'string' } } };
      return new (class extends d.TypedModuleConfig {})(chart, 'x', { name: 'typed', version: 1, schema }, props);
    },
  ),
  inChart(
    'StaticInstance',
    () => ({
      metadata: metadata('siname'),
      spec: { address: '10.9.0.1', credentialsRef: { kind: 'SSHCredentials', name: 'credx' } },
    }),
    (chart, props) => new d.StaticInstance(chart, 'x', props),
    (chart) => d.ExistingObjects.of(chart).addSshCredentials('credx'),
  ),
  kind(d.SSHCredentials, 'scname', () => ({
    user: 'sshuser',
    privateSSHKey: SecretValue.unsafePlainText(PEM),
    sshExtraArgs: '-o Foo=barx',
  })),
  kind(d.YandexInstanceClass, 'yicname', () => ({
    ...{ cores: 4, memory: 8192, platformID: 'standard-v3', imageID: 'imgx', mainSubnet: 'subnetx' },
    additionalLabels: { lab: 'labvalx' },
  })),
  inChart(
    'KubeSchedulerWebhookConfiguration',
    () => ({
      metadata: metadata('kswname'),
      webhooks: [
        {
          weight: 1,
          clientConfig: {
            caBundle: base64(CERTIFICATE),
            service: { name: 'svcname', namespace: 'svcns', path: '/svcpath', port: 443 },
          },
        },
      ],
    }),
    (chart, props) => new d.KubeSchedulerWebhookConfiguration(chart, 'x', props),
  ),
];

const others: readonly Program[] = [
  inChart(
    'ControlPlaneManager',
    () => ({
      settings: {
        apiserver: {
          certSANs: ['api.example.org'],
          publishAPI: {
            loadBalancer: { enabled: true, sourceRanges: ['10.0.0.0/8'], annotations: { 'a.example.org/x': 'annval' } },
          },
        },
      },
    }),
    (chart, props) => new d.ControlPlaneManager(chart, 'x', props),
  ),
  inChart(
    'SchedulerExtenders',
    () => ({
      name: 'extname',
      extenders: [
        {
          ca: CERTIFICATE,
          service: { name: 'svcname', namespace: 'svcns', path: '/svcpath', port: 443 },
          filterVerb: 'filterx',
        },
      ],
    }),
    (chart, props) => new d.SchedulerExtenders(chart, 'x', props),
  ),
  inChart(
    'DhctlConfiguration',
    () => ({
      path: 'prodpath/dhctlx',
      release: RELEASE,
      cluster: {
        ...{
          clusterType: 'Static',
          podSubnetCIDR: '10.111.0.0/16',
          serviceSubnetCIDR: '10.222.0.0/16',
          clusterDomain: 'cluster.local',
        },
        ...{
          kubernetesVersion: '1.33',
          defaultCRI: 'Containerd',
          proxy: { httpProxy: 'http://px.example.org:3128', noProxy: ['np.example.org'] },
        },
      },
      init: { deckhouse: { devBranch: 'devbr' } },
      static: { internalNetworkCIDRs: ['10.0.0.0/24'] },
      sshConfig: {
        ...{
          sshUser: 'sshuserx',
          sshExtraArgs: '-o Foo=barx',
          sshBastionHost: 'bastion.example.org',
          sshBastionUser: 'basuser',
        },
        sshAgentPrivateKeys: [{ key: SecretValue.unsafePlainText(PEM) }],
      },
      sshHosts: [{ host: '10.0.0.10' }],
    }),
    (chart, props) => new d.DhctlConfiguration(chart, 'x', props),
  ),
  inChart(
    'AuditPolicySecret',
    () => ({
      ...{ users: ['userx'], userGroups: ['groupx'], verbs: ['get'], namespaces: ['nsx'] },
      resources: [{ group: 'apps', resources: ['deployments'], resourceNames: ['rnx'] }],
    }),
    (chart, props) => new d.AuditPolicySecret(chart, 'x', { policy: AuditPolicy.of([AuditRule.metadata(props)]) }),
    (chart) => d.ExistingObjects.of(chart).addModuleConfig('control-plane-manager'),
  ),
];

/** Users, their rights, and the way of traffic and volumes. */
const access: readonly Program[] = [
  kind(d.User, 'userx', () => ({
    email: 'oncall@example.com',
    password: SecretValue.unsafePlainText(`$2a$10$${'a'.repeat(53)}`),
  })),
  kind(d.Group, 'groupx', () => ({ name: 'gname', members: [{ kind: 'User', name: 'memberx' }] })),
  kind(d.ClusterAuthorizationRule, 'rulex', () => ({
    subjects: [{ kind: 'Group', name: 'subjectx' }],
    accessLevel: 'Admin',
    portForwarding: true,
  })),
  kind(d.NodeUser, 'nodeuserx', () => ({ uid: 1100, sshPublicKey: PUBLIC_KEY, isSudoer: true })),
  kind(d.IngressNginxController, 'nginxx', () => ({
    inlet: 'HostPort',
    hostPort: { httpPort: 80, httpsPort: 443 },
  })),
  kind(d.LocalPathProvisioner, 'localx', () => ({ path: '/opt/localx', reclaimPolicy: 'Retain' })),
];

/** Programs around the objects of Deckhouse. */
export const DECKHOUSE_PROGRAMS: readonly Program[] = [...groups, ...kinds, ...access, ...others];
