import { basename } from 'node:path';

import type { IConstruct } from 'constructs';
import { RootConstruct } from 'constructs';

import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { onceFor } from '../../core/once-for';
import { isError } from '../../core/schema/check-schema';
import type { Fields } from '../../core/schema/fields-at';
import { fieldsAt } from '../../core/schema/fields-at';
import { MASTER_TRAITS } from '../../deckhouse/kinds/master-traits';
import type { DeckhouseRelease } from '../../deckhouse/release';
import { applyTreeRules, evaluateObject } from '../../deckhouse/rules/apply-rules';
import { POLICY_IS_READ_STRICTLY, POLICY_STARTS_THE_SERVER } from '../../deckhouse/rules/audit';
import type { ObjectView } from '../../deckhouse/rules/engine/object-view';
import { objectView } from '../../deckhouse/rules/engine/object-view';
import type { RenderedObject } from '../../deckhouse/rules/engine/rendered-object';
import { RenderedTree } from '../../deckhouse/rules/engine/rendered-tree';
import { unlessNew } from '../../deckhouse/rules/new-cluster';
import { isUnknown } from '../../deckhouse/unknown-fields';
import { AUDIT_IDENTITY, describingRelease, missingObjects, validateTable } from '../deckhouse-object';
import type { ObjectPlace, SourceObject } from '../source-object';
import { InvalidFieldError, partialView } from './partial-view';

/** The problems of one object, and how rules see it. */
interface ObjectVerdict {
  readonly problems: readonly Diagnostic[];
  /** Undefined if the schema has errors other than unknown fields. */
  readonly view?: ObjectView<Fields> | undefined;
  /** In that case, the valid part of the object. */
  readonly partial?: ObjectView<Fields> | undefined;
}

/** Validates one object against its schema and with the single-object rules. */
export function validateObject(object: SourceObject, release: DeckhouseRelease): ObjectVerdict {
  const known = verdicts(object);
  if (!known.has(release.patchVersion)) known.set(release.patchVersion, evaluate(object, release));
  return known.get(release.patchVersion)!;
}

function evaluate(object: SourceObject, release: DeckhouseRelease): ObjectVerdict {
  const ofSchema = validateTable(object, release);
  const own = describingRelease(object, release);
  const view = objectView(asStored(object), own ?? release);
  const withRules = (seen: ObjectView<Fields>): readonly Diagnostic[] =>
    own === undefined ? [] : evaluateObject(seen).map(([type, details]) => ({ type: unlessNew(type), details }));
  const invalid = ofSchema.filter((one) => isError(one) && !isUnknown(one)).map(({ details }) => details.property);
  if (invalid.length === 0) return { view, problems: [...ofSchema, ...withRules(view)] };
  const partial = partialView(view, invalid);
  const ofRules = partial === undefined ? [] : withRules(partial).filter(({ type }) => type !== CORE.checkFailed);
  return { partial, problems: [...ofSchema, ...ofRules] };
}

/** Deckhouse creates the group `master`, and both kubectl and dhctl merge a file into it: what the file leaves out stays. */
function asStored({ identity, value, isFromServer }: SourceObject): Fields {
  if (identity !== 'NodeGroup/master' || isFromServer) return value;
  const spec = fieldsAt(value, 'spec');
  const { labels, taints } = MASTER_TRAITS;
  return {
    ...value,
    spec: {
      ...spec,
      disruptions: { approvalMode: 'Manual', ...fieldsAt(spec, 'disruptions') },
      nodeTemplate: {
        taints,
        ...fieldsAt(spec, 'nodeTemplate'),
        labels: { ...labels, ...fieldsAt(spec, 'nodeTemplate', 'labels') },
      },
    },
  };
}

// Cached, because detecting the release has already checked every object.
const verdicts = onceFor<SourceObject, Map<string, ObjectVerdict>>(() => new Map());

// The policy is checked as a file instead, which gives the position of each problem.
const OF_POLICY = [POLICY_STARTS_THE_SERVER.finding, POLICY_IS_READ_STRICTLY.finding];

/**
 * Runs the rules that span several objects.
 *
 * @param existing The identities of objects that are only in the cluster.
 */
export function validateTree(
  objects: readonly SourceObject[],
  release: DeckhouseRelease,
  existing: readonly string[],
): readonly Diagnostic<ObjectPlace>[] {
  const verdictOf = (object: SourceObject): ObjectVerdict => validateObject(object, release);
  const found = evaluateTree(objects, release, existing, (object) => verdictOf(object).view);
  if (objects.every((object) => verdictOf(object).partial === undefined)) return found;
  // A rule stops at the first invalid field that it reads, so invalid objects get a run of their own.
  const isNew = ({ type, object }: Diagnostic<ObjectPlace>): boolean =>
    type !== CORE.checkFailed && verdictOf(object!).partial !== undefined;
  try {
    const all = evaluateTree(objects, release, existing, (one) => verdictOf(one).view ?? verdictOf(one).partial);
    return [...found, ...all.filter(isNew)];
  } catch (e) {
    // The tree itself needs some fields.
    if (e instanceof InvalidFieldError) return found;
    throw e;
  }
}

function evaluateTree(
  objects: readonly SourceObject[],
  release: DeckhouseRelease,
  existing: readonly string[],
  viewOf: (object: SourceObject) => ObjectView<Fields> | undefined,
): readonly Diagnostic<ObjectPlace>[] {
  const byScope = new Map<IConstruct, SourceObject>();
  const others = new Set(existing);
  const sound = objects.flatMap((object): readonly RenderedObject<Fields>[] => {
    const view = viewOf(object);
    if (view === undefined) {
      others.add(object.identity);
      return [];
    }
    // Rules tell objects apart by their constructs, and name them by their paths.
    const scope = new RootConstruct(basename(object.file.name));
    const own = describingRelease(object, release) !== undefined;
    if (!own) release.setFor(scope);
    byScope.set(scope, object);
    return [{ ...view, scope, own, manifest: object.value }];
  });
  if (sound.length === 0) return [];
  const tree = new RenderedTree(sound[0]!.scope, sound, { objects: others, nodeAddresses: new Set(), hosts: [] });
  return applyTreeRules(tree)
    .filter(({ type }) => !OF_POLICY.includes(type))
    .map(({ type, scope, details }) => byScope.get(scope)!.placed({ type: unlessNew(type), details }));
}

/** Missing objects that teams usually keep elsewhere: the audit policy Secret, and kinds that the files do not have at all. */
export function assumedObjects(objects: readonly SourceObject[]): readonly string[] {
  const kinds = new Set(objects.map(({ kind }) => kind));
  return missingObjects(objects).filter(
    (identity) => identity === AUDIT_IDENTITY || !kinds.has(identity.split('/')[0]!),
  );
}
