import type { IConstruct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { KvorumError } from '../../core/errors/error';
import type { Finding } from '../../core/errors/finding';
import { asWarning } from '../../core/errors/finding-type';
import { Findings, isAcknowledged, isSubjectAcknowledged } from '../../core/errors/findings';
import { onceFor } from '../../core/once-for';
import { isError, isUnresolved } from '../../core/schema/check-schema';
import { SecretValue } from '../../core/secrets/secret-value';
import { isMarked } from '../../topology/cluster-mark';
import { groupByCluster } from '../cluster-scope';
import { existingFacts } from '../existing-objects';
import type { FieldValues } from '../kinds/kind';
import type { DeckhouseRelease } from '../release';
import { isUnknown, withAcknowledgeHint } from '../unknown-fields';
import { applyTreeRules, evaluateObject } from './apply-rules';
import { renderedObjectOf } from './engine/object-of-construct';
import { objectView } from './engine/object-view';
import type { RenderedObject } from './engine/rendered-object';
import { RenderedTree } from './engine/rendered-tree';
import { PATCH_HAS_THE_SETTING } from './module-settings';
import { unlessNew } from './new-cluster';
import { NETWORKS_ARE_SET_ONCE } from './releases';
import { installedCluster } from './whole-install';

/** An object whose fields have their own schema. */
interface Checked {
  /** @internal */
  _check(manifest: Readonly<Record<string, unknown>>): readonly Diagnostic[];
}

/** An object that is about to be constructed. */
export interface Candidate {
  readonly path: string;
  readonly kind: string;
  readonly release: DeckhouseRelease;
  readonly manifest: Readonly<Record<string, unknown>>;
}

/**
 * Finds the problems for which Deckhouse would reject an object, before it is constructed.
 *
 * Objects with values that are only known at synth are checked then.
 */
export function findEarlyProblems(candidate: Candidate): readonly KvorumError[] {
  const { path, kind, release, manifest } = candidate;
  if (hasUnresolved(manifest)) return [];
  return evaluateObject(objectView({ ...manifest, kind }, release))
    .filter(([type]) => type.level === 'error' && type.advice !== true)
    .map(([type, details]) => new KvorumError(type, path, details));
}

const watchRoot = onceFor((root: IConstruct) => {
  Findings.of(root).addCheck(() => evaluateTree(root));
});

/** Ensures that the rules run over a construct's tree once per synth. */
export function watchTree(scope: IConstruct): void {
  watchRoot(scope.node.root);
}

type AnyObject = RenderedObject<FieldValues>;

/** The objects of one cluster. */
interface ClusterObjects {
  readonly sound: AnyObject[];
  /** Objects that are invalid themselves. They count as existing for references, but tree rules do not see them. */
  readonly faulty: AnyObject[];
}

/** Problems that stop an installation, but that a running cluster can have. */
const FATAL_IF_NEW = [PATCH_HAS_THE_SETTING.finding, NETWORKS_ARE_SET_ONCE.finding];

function evaluateTree(root: IConstruct): readonly Finding[] {
  const findings: Finding[] = [];
  const constructs = root.node.findAll();
  const clusters = groupByCluster(root, constructs);
  const byCluster = new Map<IConstruct, ClusterObjects>(clusters.all.map((c) => [c, { sound: [], faulty: [] }]));
  for (const scope of constructs) {
    const object = renderedOrUndefined(scope);
    if (object === undefined) continue;
    const problems = object.own ? (scope as unknown as Checked)._check(object.manifest) : [];
    for (const { type, details } of problems) findings.push(withAcknowledgeHint({ type, scope, details }, 'program'));
    const isFaulty = problems.some((one) => isError(one) && !isAccepted(one, scope));
    byCluster.get(clusters.of(scope))?.[isFaulty ? 'faulty' : 'sound'].push(object);
    if (isFaulty || !object.own) continue;
    for (const [type, details] of evaluateObject(object)) findings.push({ type, scope, details });
  }
  const factsOf = existingFacts(clusters, constructs);
  const toInstall = new Set<IConstruct>();
  let everywhere: ReadonlySet<string> | undefined;
  const allNames = (): ReadonlySet<string> =>
    (everywhere ??= namesOf([...byCluster.values()].flatMap(({ sound, faulty }) => [...sound, ...faulty])));
  for (const [cluster, { sound, faulty }] of byCluster) {
    // If a cluster's boundaries are only guessed, references may point to any object in the tree.
    const isGuessed = clusters.all.length > 1 && !isMarked(cluster);
    const others = isGuessed ? allNames() : namesOf(faulty);
    const tree = new RenderedTree(cluster, sound, factsOf(cluster), others);
    if (!tree.isDeployed && installedCluster(tree) !== undefined) toInstall.add(cluster);
    findings.push(...applyTreeRules(tree));
  }
  return findings.map((finding) => {
    const cluster = clusters.of(finding.scope);
    if (toInstall.has(cluster)) return finding;
    const isPast = FATAL_IF_NEW.includes(finding.type) && factsOf(cluster).isDeployed === true;
    return { ...finding, type: isPast ? asWarning(finding.type) : unlessNew(finding.type) };
  });
}

/** For what a patch adds, the code alone is enough. Constructors require the subject. */
function isAccepted(problem: Diagnostic, scope: IConstruct): boolean {
  return isUnknown(problem) && (isSubjectAcknowledged({ ...problem, scope }) || isAcknowledged(problem.type, scope));
}

function namesOf(objects: readonly AnyObject[]): ReadonlySet<string> {
  return new Set(objects.map(({ kind, name }) => `${kind}/${name}`));
}

// An object that cannot be rendered is reported separately, by the renderer.
function renderedOrUndefined(scope: IConstruct): AnyObject | undefined {
  try {
    return renderedObjectOf(scope);
  } catch {
    return undefined;
  }
}

function hasUnresolved(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || SecretValue.isSecretValue(value)) return false;
  if (isUnresolved(value)) return true;
  return Object.values(value).some(hasUnresolved);
}
