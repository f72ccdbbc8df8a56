/** Objects on both sides of each admission policy of Deckhouse that matches a typed kind. */
import { base64, PEM, PUBLIC_KEY } from '../../deckhouse/keys';

/** What is next to the metadata in a valid object of each kind other than ModuleConfig. */
export const BODIES: Readonly<Record<string, object>> = {
  ClusterAuthorizationRule: { spec: { accessLevel: 'User', subjects: [{ kind: 'Group', name: 'ops' }] } },
  Group: { spec: { name: 'ops', members: [] } },
  IngressNginxController: { spec: { ingressClass: 'nginx', inlet: 'HostPort', hostPort: { httpPort: 80 } } },
  KubeSchedulerWebhookConfiguration: {
    webhooks: [
      {
        weight: 1,
        failurePolicy: 'Ignore',
        timeoutSeconds: 5,
        filterVerb: 'filter',
        clientConfig: { caBundle: 'ABCD', service: { name: 'extender', namespace: 'ops', port: 443, path: '/' } },
      },
    ],
  },
  LocalPathProvisioner: { spec: { path: '/opt/volumes' } },
  NodeGroup: { spec: { nodeType: 'Static' } },
  NodeGroupConfiguration: { spec: { content: 'true', nodeGroups: ['*'], bundles: ['*'] } },
  NodeUser: { spec: { uid: 1100, sshPublicKeys: [PUBLIC_KEY] } },
  SSHCredentials: { spec: { user: 'ops', privateSSHKey: base64(PEM) } },
  StaticInstance: { spec: { address: '192.0.2.10', credentialsRef: { kind: 'SSHCredentials', name: 'ops' } } },
  User: { spec: { email: 'ops@example.org', password: `$2y$10$${'a'.repeat(53)}` } },
  YandexInstanceClass: { spec: { cores: 4, memory: 8192 } },
};

/** A change of a valid object. */
export interface Sample {
  readonly metadata?: object;
  readonly spec?: object;
  /** The only object that it applies to. Default: each that the policy matches. */
  readonly only?: string;
  /** The metadata of the object in the cluster. Default: the object is new. */
  readonly live?: object;
  /** What the library reports, if the policy rejects the object. Default: both accept it. */
  readonly code?: string;
}

const prefix = (reserved: string): readonly Sample[] => [
  { metadata: { name: `${reserved}-ops` }, code: 'KV3392' },
  { metadata: { name: `${reserved}ops` } },
];
const HERITAGE: readonly Sample[] = [
  { metadata: { labels: { heritage: 'deckhouse' } }, code: 'KV3393' },
  { metadata: { labels: { heritage: 'Helm' } } },
];
const settings = (settings: object | undefined, code?: string): Sample => ({
  only: 'deckhouse',
  spec: settings === undefined ? { version: undefined, settings } : { settings },
  ...(code && { code }),
});
const window = (from: string, to: string, code?: string): Sample =>
  settings(
    {
      update: {
        windows: [
          { from: '01:00', to: '02:00' },
          { from, to },
        ],
      },
    },
    code,
  );
const registry = (mode: string, code?: string): Sample => {
  const source = mode === 'Local' ? {} : { [mode.toLowerCase()]: { imagesRepo: 'registry.example.org/deckhouse' } };
  return { ...settings({ registry: { mode, ...source } }, code), live: {} };
};
const FINALIZED = { finalizers: ['deckhouse.io/finalizer'] };

/** The samples by the name of their policy. */
export const SAMPLES: Readonly<Record<string, readonly Sample[]>> = {
  'd8ms-prefix.deckhouse.io': prefix('d8ms'),
  'd8a-prefix.deckhouse.io': prefix('d8a'),
  'label-objects.deckhouse.io': HERITAGE,
  'deny-set-heritage-label.deckhouse.io': [
    // The policy label-objects lets this one pass.
    {
      metadata: { labels: { heritage: 'deckhouse', 'maintenance.deckhouse.io/no-resource-reconciliation': '' } },
      code: 'KV3393',
    },
  ],
  'deny-deckhouse-finalizers.deckhouse.io': [
    { live: FINALIZED, metadata: { finalizers: ['example.org/keep'] }, code: 'KV3394' },
    { live: FINALIZED, metadata: { labels: { team: 'ops' } } },
  ],
  'mc-update-windows.deckhouse.io': [
    window('22:00', '03:00', 'KV3437'),
    window('8:00', '08:00', 'KV3437'),
    window('10:00', '9:59', 'KV3437'),
    window('23:00', '0:00', 'KV3437'),
    window('9:59', '10:00'),
    window('0:00', '23:59'),
    settings({ update: { windows: [] } }),
    settings(undefined, 'KV3719'),
  ],
  'deckhouse-module-registry-validation': [
    registry('Proxy', 'KV3718'),
    registry('Local', 'KV3718'),
    registry('Direct'),
    registry('Unmanaged'),
  ],
  'system-users.deckhouse.io': [
    ...['ops@localhost', 'ops@example.o', "o'neil@example.org", 'ops@example..org', 'ops@пример.рф', 'ops'].map(
      (email) => ({ spec: { email }, code: 'KV1206' }),
    ),
    ...['first.last+k8s@mail.example.org', 'on_call-1@xn--e1afmkfd.xn--p1ai'].map((email) => ({ spec: { email } })),
  ],
};
