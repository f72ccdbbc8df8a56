import type { ClusterRecord } from '../../changes/lock/cluster-record';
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
interface Source {
  /** The kubectl arguments that select the object. */
  readonly object: readonly string[];
  /** Extracts the YAML from the object's data. */
  readonly text: (data: Readonly<Record<string, string>>) => string | undefined;
  /** The path of each value in the YAML, by its key in a record. */
  readonly places: Readonly<Record<string, readonly string[]>>;
}

const DECKHOUSE = ['podSubnetCIDR', 'serviceSubnetCIDR', 'podSubnetNodeCIDRPrefix'];

const SOURCES: Readonly<Record<string, Source>> = {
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

/** The values of a record that were taken from the program, although only the cluster can confirm them. */
export function assumedFacts({ platform, fields }: ClusterRecord): readonly ClusterFact[] {
  const { places = {} } = SOURCES[platform] ?? {};
  return Object.keys(places).flatMap((key) => {
    const value = fields[key]?.value;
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
  const source = SOURCES[record.platform];
  if (source === undefined) throw new CommandError(`--context is not supported for ${record.platform}`);
  const [kind = '', name = ''] = source.object;
  const text = source.text(dataOf(context, kind, name));
  if (text === undefined) throw new CommandError(`the ${kind} ${name} of ${context} has no configuration`);
  return assumedFacts(record).flatMap((fact) => {
    const value = readFact(text, source.places[fact.key]!, `the ${kind} ${name} of ${context}`);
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
