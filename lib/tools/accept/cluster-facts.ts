import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { splitFieldKey } from '../../changes/lock/object-keys';
import { YamlError } from '../../yaml/error';
import { CommandError } from '../system/errors';
import { Kubectl } from '../system/kubectl';
import { readYamlString } from '../../yaml/read-string';

/** A value that only the cluster can confirm. It was chosen when the cluster was created, and cannot change. */
export interface ClusterFact {
  /** Its key among the fields of the record. */
  readonly key: string;
  /** Its display name. */
  readonly name: string;
  /** Its value. */
  readonly value: unknown;
}

type SourceData = Readonly<Record<string, string>>;

/** Where a distribution stores the values that a cluster was created with. */
export interface FactSource {
  /** The kubectl arguments that select the object. */
  readonly object: readonly string[];
  /** Extracts the YAML from the object's data. */
  readonly text: (data: SourceData) => string | undefined;
  /** The path of each value in the YAML, by its key in a record. */
  readonly places: Readonly<Record<string, readonly string[]>>;
}

const DECKHOUSE = ['podSubnetCIDR', 'serviceSubnetCIDR', 'podSubnetNodeCIDRPrefix'];

const SOURCES: Readonly<Record<string, FactSource>> = {
  Deckhouse: {
    object: ['secret', 'd8-cluster-configuration'],
    text: ({ 'cluster-configuration.yaml': text }) => text && Buffer.from(text, 'base64').toString('utf8'),
    places: Object.fromEntries(DECKHOUSE.map((name) => [`ClusterConfiguration ${name}`, [name]])),
  },
  kubeadm: {
    object: ['configmap', 'kubeadm-config'],
    text: ({ ClusterConfiguration: text }) => text,
    places: {
      'kubeadm network': ['networking', 'podSubnet'],
      'kubeadm serviceSubnet': ['networking', 'serviceSubnet'],
      'kubeadm dnsDomain': ['networking', 'dnsDomain'],
      'kubeadm endpoint': ['controlPlaneEndpoint'],
    },
  },
};

/** The settings of a cloud provider that say where the machines are. Credentials may change, so they are left out. */
const PROVIDER_FIELD =
  /^\w+ClusterConfiguration (?:nodeNetworkCIDR|provider\.(?:cloudID|folderID|region|location|subscriptionId|tenantID|tenantName))$/;

/** Where a cluster stores its networks. Undefined for an unknown distribution. */
export function networkSource({ platform }: ClusterRecord): FactSource | undefined {
  return SOURCES[platform];
}

/** Where a cluster stores its cloud provider's settings. Undefined if the record has none. */
export function providerSource({ fields }: ClusterRecord): FactSource | undefined {
  const keys = Object.keys(fields).filter((key) => PROVIDER_FIELD.test(key));
  if (keys.length === 0) return undefined;
  return {
    object: ['secret', 'd8-provider-cluster-configuration'],
    text: ({ 'cloud-provider-cluster-configuration.yaml': text }) =>
      text && Buffer.from(text, 'base64').toString('utf8'),
    places: Object.fromEntries(keys.map((key) => [key, splitFieldKey(key).at(-1)!.split('.')])),
  };
}

/** The values of a record that were taken from the program, although only the cluster can confirm them. */
export function assumedFacts(record: ClusterRecord, source = networkSource(record)): readonly ClusterFact[] {
  return Object.keys(source?.places ?? {}).flatMap((key) => {
    const value = record.fields[key]?.value;
    return value === undefined || value === null ? [] : [{ key, name: key.slice(key.indexOf(' ') + 1), value }];
  });
}

/**
 * Reads the assumed values from a running cluster.
 *
 * @param context The kubectl context.
 * @returns The cluster's actual value for each one that is in the record.
 * @throws CommandError if kubectl cannot read them.
 */
export function readFacts(record: ClusterRecord, context: string): readonly ClusterFact[] {
  const source = networkSource(record);
  if (source === undefined) throw new CommandError(`--context is not supported for ${record.platform}`);
  const { data, reason = 'it does not exist' } = readData(new Kubectl(context), source);
  const where = describeSource(source, context);
  if (data === undefined) throw new CommandError(`kubectl cannot read ${where}: ${reason}`);
  const text = source.text(data);
  if (text === undefined) throw new CommandError(`${where} has no configuration`);
  return factsIn(text, source, record, context);
}

/**
 * Reads a setting from the configuration that has a cluster's networks. Undefined if there is no such setting, or the
 * user may not read it.
 *
 * @param path The keys that lead to it.
 * @throws CommandError if the cluster is unreachable, or its configuration is not YAML.
 */
export function readSetting(kubectl: Kubectl, record: ClusterRecord, ...path: readonly string[]): string | undefined {
  const source = networkSource(record);
  if (source === undefined) return undefined;
  const text = source.text(readData(kubectl, source).data ?? {});
  return text === undefined ? undefined : readFact(text, path, describeSource(source, 'the cluster'));
}

/** The YAML of a cluster's cloud provider settings. Undefined if it has none, or the user may not read them. */
export function readProviderConfiguration(kubectl: Kubectl, record: ClusterRecord): string | undefined {
  const source = providerSource(record);
  return source?.text(readData(kubectl, source).data ?? {});
}

/**
 * The actual value of each of a record's facts, from the YAML of their source.
 *
 * @param context The kubectl context, for errors.
 */
export function factsIn(
  text: string,
  source: FactSource,
  record: ClusterRecord,
  context: string,
): readonly ClusterFact[] {
  return assumedFacts(record, source).flatMap((fact) => {
    const value = readFact(text, source.places[fact.key]!, describeSource(source, context));
    return value === undefined ? [] : [{ ...fact, value }];
  });
}

function readData(kubectl: Kubectl, source: FactSource): { readonly data?: SourceData; readonly reason?: string } {
  const [resource = '', name = ''] = source.object;
  const { objects, reason } = kubectl.get({ resource, names: [name], namespace: 'kube-system' });
  const [object] = objects;
  return object === undefined ? { reason } : { data: (object.data ?? {}) as SourceData };
}

function describeSource({ object }: FactSource, context: string): string {
  return `the ${object.join(' ')} of ${context}`;
}

function readFact(text: string, place: readonly string[], where: string): string | undefined {
  try {
    return readYamlString(text, ...place);
  } catch (e) {
    if (!(e instanceof YamlError)) throw e;
    throw new CommandError(`${where} cannot be read: ${e.message}`);
  }
}
