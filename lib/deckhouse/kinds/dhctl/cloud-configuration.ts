import type { AnyField, ObjectSchema } from '../../../core/schema/schema';
import { integer, list, openObject, optional, required, secret, text } from '../../../core/schema/schema';
import { NETWORK_FORM } from '../../../core/values/ip';
import type { KindTable } from '../kind';
import type { NodeTemplate } from '../node-group-instances';
import { NODE_TEMPLATE } from '../node-group-instances';
import type { CloudProvider } from './cluster-configuration';

/** Metadata about a provider's configuration. */
export interface Cloud {
  /** Its name in the ClusterConfiguration. */
  readonly provider: CloudProvider;
  /** The kind of its configuration. */
  readonly kind: string;
  /** The paths of the fields that can hold the node network. */
  readonly networks: readonly string[];
  /** The paths of the fields that hold secrets. No schema marks them. */
  readonly secrets: readonly string[];
}

/** The fields that the configurations of all providers have. */
export interface CommonCloudFields {
  /** The machines of the masters. */
  readonly masterNodeGroup: {
    readonly replicas: number;
    readonly zones?: readonly string[];
    readonly volumeTypeMap?: unknown;
  };
  /**
   * The zones that the cluster may use.
   *
   * @default - all zones of the region
   */
  readonly zones?: readonly string[];
  /**
   * The groups of workers that dhctl creates.
   *
   * @default - none
   */
  readonly nodeGroups?: readonly {
    readonly name: string;
    readonly replicas: number;
    readonly nodeTemplate?: NodeTemplate;
  }[];
}

function cloud(
  provider: CloudProvider,
  name: string,
  networks: readonly string[],
  ...secrets: readonly string[]
): Cloud {
  return { provider, kind: `${name}ClusterConfiguration`, networks, secrets };
}

const INTERNAL = 'internalNetworkCIDR';

/** The clouds of dhctl 1.76. */
export const CLOUDS: readonly Cloud[] = [
  cloud(
    'AWS',
    'AWS',
    ['nodeNetworkCIDR', 'vpcNetworkCIDR'],
    'provider.providerSecretAccessKey',
    'provider.providerAccessKeyId',
  ),
  cloud('Azure', 'Azure', ['subnetCIDR', 'vNetCIDR'], 'provider.clientSecret'),
  cloud('DVP', 'DVP', [], 'provider.kubeconfigDataBase64'),
  cloud('Dynamix', 'Dynamix', ['nodeNetworkCIDR'], 'provider.appSecret'),
  cloud('GCP', 'GCP', ['subnetworkCIDR'], 'provider.serviceAccountJSON'),
  cloud(
    'Huaweicloud',
    'HuaweiCloud',
    [`standard.${INTERNAL}`, `vpcPeering.${INTERNAL}`],
    'provider.secretKey',
    'provider.accessKey',
  ),
  cloud('OpenStack', 'OpenStack', [`standard.${INTERNAL}`, `standardWithNoRouter.${INTERNAL}`], 'provider.password'),
  cloud('VCD', 'VCD', [INTERNAL], 'provider.password', 'provider.apiToken'),
  cloud('Yandex', 'Yandex', ['nodeNetworkCIDR'], 'provider.serviceAccountJSON', 'withNATInstance.exporterAPIKey'),
  cloud('Zvirt', 'Zvirt', [], 'provider.password'),
  cloud('vSphere', 'Vsphere', [INTERNAL], 'provider.password', 'nsxt.password'),
];

/** The kinds of the providers' configurations. */
export const CLOUD_KINDS: readonly string[] = CLOUDS.map(({ kind }) => kind);

/** The cloud whose configuration has the given kind. */
export function cloudOfKind(kind: unknown): Cloud | undefined {
  return CLOUDS.find((one) => one.kind === kind);
}

const ZONES = optional(list(text({ minLength: 1 }), { unique: true }));

const COMMON_FIELDS: ObjectSchema['fields'] = {
  masterNodeGroup: required(
    openObject({
      replicas: required(integer({ min: 1 }), { change: 'scales masters' }),
      zones: ZONES,
      instanceClass: required(openObject({})),
    }),
  ),
  zones: ZONES,
  nodeGroups: optional(
    list(
      openObject({
        name: required(text({ minLength: 1 })),
        replicas: required(integer({ min: 0 }), { change: 'adds or removes nodes' }),
        nodeTemplate: optional(NODE_TEMPLATE, { change: 'in place' }),
      }),
    ),
  ),
};

function buildKindTable({ kind, networks, secrets }: Cloud): KindTable {
  const fields: Record<string, AnyField> = { ...COMMON_FIELDS };
  const add = (path: string, field: AnyField): void => {
    const [outer = '', inner] = path.split('.');
    const siblings = (fields[outer]?.shape as ObjectSchema | undefined)?.fields;
    fields[outer] = inner === undefined ? field : optional(openObject({ ...siblings, [inner]: field }));
  };
  for (const path of networks) add(path, optional(text(NETWORK_FORM), { change: 'refused' }));
  for (const path of secrets) add(path, optional(secret()));
  return {
    kind,
    change: 'unknown',
    apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1' }],
    fields,
    isOpen: true,
  };
}

/** The schemas of the clouds whose other fields the library passes on unchecked: all except Yandex Cloud. */
export const OPEN_CLOUD_TABLES: readonly KindTable[] = CLOUDS.filter(({ provider }) => provider !== 'Yandex').map(
  buildKindTable,
);

/** The names that dhctl gives to the masters of a cluster in a cloud, in order. */
export function cloudMasterNames(prefix: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, i) => `${prefix}-master-${i}`);
}
