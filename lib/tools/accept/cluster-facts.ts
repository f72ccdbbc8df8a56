import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { splitFieldKey } from '../../changes/lock/object-keys';
import { YamlError } from '../../yaml/error';
import { CommandError } from '../system/errors';
import { Kubectl } from '../system/kubectl';
import { readYamlString } from '../system/yaml-text';

/** A value that only the cluster can confirm. It was chosen when the cluster was created, and cannot change. */
export interface ClusterFact {
  /** Its key among the fields of the record. */
  readonly key: string;
  /** Its display name. */
  readonly name: string;
  /** Its value. */
  readonly value: unknown;
}

/** Where a distribution stores the values that a cluster was created with. */
export interface FactSource {
  /** The kubectl arguments that select the object. */
  readonly object: readonly string[];
  /** Extracts the YAML from the object's data. */
  readonly text: (data: Readonly<Record<string, string>>) => string | undefined;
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
  const [kind = '', name = ''] = source.object;
  const text = source.text(dataOf(context, kind, name));
  if (text === undefined) throw new CommandError(`the ${kind} ${name} of ${context} has no configuration`);
  return factsIn(text, source, record, context);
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
    const value = readFact(text, source.places[fact.key]!, `the ${source.object.join(' ')} of ${context}`);
    return value === undefined ? [] : [{ ...fact, value }];
  });
}

function dataOf(context: string, kind: string, name: string): Readonly<Record<string, string>> {
  const { objects, reason } = new Kubectl(context).get({ resource: kind, names: [name], namespace: 'kube-system' });
  const [object] = objects;
  if (object !== undefined) return (object.data ?? {}) as Readonly<Record<string, string>>;
  throw new CommandError(`kubectl cannot read the ${kind} ${name} of ${context}: ${reason ?? 'it does not exist'}`);
}

function readFact(text: string, place: readonly string[], where: string): string | undefined {
  try {
    return readYamlString(text, ...place);
  } catch (e) {
    if (!(e instanceof YamlError)) throw e;
    throw new CommandError(`${where} cannot be read: ${e.message}`);
  }
}
