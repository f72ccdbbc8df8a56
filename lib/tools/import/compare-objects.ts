import { isDeepStrictEqual } from 'node:util';

import { diffBehavior, withoutDefaultUnit } from '../../balancer/existing/behavior';
import { splitConfigLines } from '../../balancer/existing/config-notes';
import { propertyPath, show } from '../../core/errors/format';
import type { Difference as ValueDifference, DiffPolicy } from '../../core/schema/diff';
import { diffFields } from '../../core/schema/diff';
import type { Fields } from '../../core/schema/fields-at';
import { fieldsAt, omitKeys } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { SecretValue } from '../../core/secrets/secret-value';
import { withPruneProtection } from '../../deckhouse/resources/prune-protection';
import { AUDIT_SECRET } from '../../deckhouse/rules/audit';
import { policyFileOf } from '../../existing/check/audit';
import type { SourceObject } from '../../existing/source-object';
import { parsePolicyValue } from './audit-policy';
import { unlessEmpty } from './draft';
import { normalConfiguration } from './kubeadm-cluster';

/** A field in which the output differs from what was read. Lists are compared whole. */
export interface Difference {
  readonly path: readonly string[];
  readonly read: unknown;
  readonly written: unknown;
  /** Why the difference is acceptable. Undefined if it is not. */
  readonly reason: string | undefined;
}

/** The reason for a setting that comes from the static Pods. */
export const ONLY_IN_PODS = 'the static Pods run with it; `kvorum apply` saves it in kubeadm-config';
const DEFAULT = "the platform's default, written out";

// Each pattern is matched against `IDENTITY PATH`.
const ADDED: readonly (readonly [RegExp, string])[] = [
  [
    /^ModuleConfig\/global spec\.settings\.highAvailability$/,
    'what Deckhouse infers from the number of masters, written out so that it holds while one is replaced',
  ],
  [
    /^ModuleConfig\/control-plane-manager spec\.(?:enabled|settings\.(?:apiserver\.basicAuditPolicyEnabled|etcd\.backup\.enabled))$/,
    DEFAULT,
  ],
  [/^ModuleConfig\/\S+ spec\.version$/, 'settings need a version'],
  [
    /^ModuleConfig\/global spec\.settings\.modules\.placement\.customTolerationKeys$/,
    'Deckhouse rejects node group taints whose keys are not listed here',
  ],
  [
    /^NodeGroup\/\S+ spec\.cloudInstances(?:$|\.)/,
    'the migration writes it: `kvorum apply` compares it with the machines',
  ],
  [/^ClusterConfiguration (?:podSubnetNodeCIDRPrefix|clusterDomain)$/, DEFAULT],
  [
    /^YandexClusterConfiguration masterNodeGroup\.instanceClass\.(?:diskType|diskSizeGB|etcdDiskSizeGb)$/,
    "the library's default: compare it with the disks before dhctl converges",
  ],
];
const CONVERTED: readonly (readonly [RegExp, string])[] = [
  [
    /^StaticInstance\/\S+ (?:spec\.credentialsRef\.)?apiVersion$/,
    'the version that the release stores; the fields are the same',
  ],
];
/** These hold only for a file. An object from the cluster that lacks them has lost them. */
const LEFT_OUT_OF_FILE: readonly (readonly [RegExp, string])[] = [
  [
    /^NodeGroup\/master spec\.(?:disruptions\.approvalMode|nodeTemplate\.labels\.node-role\.kubernetes\.io\/(?:control-plane|master))$/,
    'Deckhouse creates the group with it, and an apply of the file keeps it',
  ],
];
// A preview shows this in place of a string that the program gives to a secret field, such as the address of a proxy.
const LITERAL_SECRET = SecretValue.unsafePlainText('any').placeholder;
const OF_KUBEADM: readonly (readonly [RegExp, string])[] = [
  [/ apiVersion$/, 'the current version, with flags as lists'],
  [/ kubernetesVersion$/, 'the exact version that the cluster runs'],
  [/ apiServer\.timeoutForControlPlane$/, 'v1beta4 has moved it out of this document'],
  [/ (?:apiServer|controllerManager|scheduler|etcd\.local)\.(?:extra(?:Args\.|Volumes|Envs)|dataDir$)/, ONLY_IN_PODS],
];

/** The differences between an object that was read, with its secrets redacted, and the one that the program writes. */
export function diffImportedObject(
  source: SourceObject,
  redacted: Fields,
  output: SourceObject,
): readonly Difference[] {
  const explain = ({ path, before: read, after: written }: ValueDifference): Difference => {
    const added = read === undefined ? [...ADDED, ...(source.isFromServer ? [] : LEFT_OUT_OF_FILE)] : [];
    const reasons = source.group === 'kubeadm.k8s.io' ? OF_KUBEADM : [...CONVERTED, ...added];
    const reason = reasons.find(([pattern]) => pattern.test(`${source.identity} ${path.join('.')}`))?.[1];
    return { path, read, written, reason };
  };
  const policy: DiffPolicy = {
    isEqual: (read, written) =>
      isDeepStrictEqual(read, written) || (typeof read === 'string' && written === LITERAL_SECRET),
    // An object that exists on only one side counts as a single difference, unless one of its fields has a known reason
    // to differ.
    shouldSplit: (difference) => {
      const { before, after } = difference;
      if (isPlain(before) && isPlain(after)) return true;
      if (before !== undefined && after !== undefined) return false;
      return diffFields(difference, policy).some((field) => explain(field).reason !== undefined);
    },
  };
  const root = { path: [], before: normalizeObject(source, redacted), after: normalizeObject(output, output.value) };
  return diffFields(root, policy).map(explain);
}

/** Normalizes an object by removing differences in form that its consumer ignores. */
function normalizeObject(object: SourceObject, value: Fields): Fields {
  if (object.group === 'kubeadm.k8s.io') return normalConfiguration(value);
  if (object.group === 'audit.k8s.io') return { policy: parsePolicyValue(JSON.stringify(value)) };
  const metadata = Object.fromEntries(
    Object.entries(withPruneProtection(object.kind, fieldsAt(value, 'metadata'))).filter(
      ([, one]) => typeof one !== 'object' || unlessEmpty(one ?? {}),
    ),
  );
  const policy = policyFileOf(object);
  if (policy === undefined) return { ...value, metadata };
  const [data, stringData] = ['data', 'stringData'].map((key) => omitKeys(fieldsAt(value, key), AUDIT_SECRET.key));
  return { type: 'Opaque', ...value, metadata, data, stringData, policy: parsePolicyValue(policy.text) };
}

export function describeDifference({ path, read, written, reason = 'cdk8s writes it this way' }: Difference): string {
  const change =
    read === undefined
      ? `${show(written)} is added`
      : written === undefined
        ? 'is dropped'
        : `${show(read)} becomes ${show(written)}`;
  return `${path.reduce(propertyPath, '')}: ${change} (${reason})`;
}

/**
 * The lines that only one of two configurations has, and what behaves differently. Comments and spacing are ignored,
 * and so is an order that has no meaning.
 */
export function lineDifferences(read: string, written: string): readonly string[] {
  if (read === written) return [];
  const linesOf = (text: string): readonly string[] =>
    splitConfigLines(text, /[{}#]|[^\s{}#]{1,4096}/g, '#!')
      .flatMap(({ words }) => words.join(' ').split(/[{}]/))
      .map((line) => line.trim())
      .filter(Boolean);
  const keyOf = (line: string): string => {
    const words = withoutDefaultUnit(line).split(' ');
    // The model writes the options of a server in its own order.
    return (/^(?:default-)?server /.test(line) ? words.sort() : words).join(' ');
  };
  const only = (own: string, other: string): readonly string[] => {
    const left = new Map<string, number>();
    for (const key of linesOf(other).map(keyOf)) left.set(key, (left.get(key) ?? 0) + 1);
    return linesOf(own).filter((line) => {
      const count = left.get(keyOf(line)) ?? 0;
      left.set(keyOf(line), count - 1);
      return count <= 0;
    });
  };
  return [
    ...only(read, written).map((line) => `- ${line}`),
    ...only(written, read).map((line) => `+ ${line}`),
    ...diffBehavior(read, written).map((subject) => `! this changes ${subject}`),
  ];
}
