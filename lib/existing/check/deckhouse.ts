import { basename } from 'node:path';

import type { IConstruct } from 'constructs';
import { RootConstruct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { onceFor } from '../../core/once-for';
import { isError } from '../../core/schema/check-schema';
import type { Fields } from '../../core/schema/fields-at';
import type { DeckhouseRelease } from '../../deckhouse/release';
import { applyTreeRules, evaluateObject } from '../../deckhouse/rules/apply-rules';
import {
  ENABLED_POLICY_EXISTS,
  POLICY_IS_ENABLED,
  POLICY_IS_READ_STRICTLY,
  POLICY_STARTS_THE_SERVER,
} from '../../deckhouse/rules/audit';
import type { ObjectView } from '../../deckhouse/rules/engine/object-view';
import { objectView } from '../../deckhouse/rules/engine/object-view';
import type { RenderedObject } from '../../deckhouse/rules/engine/rendered-object';
import { RenderedTree } from '../../deckhouse/rules/engine/rendered-tree';
import { GROUPS_OF_CONFIGURATION_EXIST, SELECTED_GROUPS_EXIST } from '../../deckhouse/rules/nodes/node-configuration';
import { INSTANCE_CLASS_EXISTS } from '../../deckhouse/rules/nodes/node-group-tree';
import { CREDENTIALS_EXIST } from '../../deckhouse/rules/nodes/static-instances';
import { AUDIT_IDENTITY, describingRelease, missingObjects, validateTable } from '../deckhouse-object';
import type { ObjectPlace, SourceObject } from '../source-object';

/** The rules that report a missing object. Their usual fix names a construct, which files do not have. */
const REFERENCE_RULES = [
  ENABLED_POLICY_EXISTS,
  POLICY_IS_ENABLED,
  GROUPS_OF_CONFIGURATION_EXIST,
  SELECTED_GROUPS_EXIST,
  INSTANCE_CLASS_EXISTS,
  CREDENTIALS_EXIST,
];

/** Validates one object against its schema, or otherwise with the single-object rules. */
export function validateObject(
  object: SourceObject,
  release: DeckhouseRelease,
): { readonly problems: readonly Diagnostic[]; readonly view?: ObjectView<Fields> } {
  const known = verdicts(object);
  let verdict = known.get(release.version);
  if (verdict !== undefined) return verdict;
  const problems = validateTable(object, release);
  if (problems.some(isError)) verdict = { problems };
  else {
    const own = describingRelease(object, release);
    const view = objectView(object.value, own ?? release);
    const ofRules = own === undefined ? [] : evaluateObject(view).map(([type, details]) => ({ type, details }));
    verdict = { view, problems: [...problems, ...ofRules] };
  }
  known.set(release.version, verdict);
  return verdict;
}

// Cached, because detecting the release has already checked every object.
const verdicts = onceFor<SourceObject, Map<string, ReturnType<typeof validateObject>>>(() => new Map());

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
  const byScope = new Map<IConstruct, SourceObject>();
  const others = new Set(existing);
  const sound = objects.flatMap((object): readonly RenderedObject<Fields>[] => {
    const { view } = validateObject(object, release);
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
    .map(({ type, scope, details }) => {
      const isReference = REFERENCE_RULES.some(({ finding }) => finding.code === type.code);
      const fix = 'correct or add the object that is missing; if only the cluster has it, pass --exists KIND/NAME';
      return byScope.get(scope)!.placed({ type, details: isReference ? { ...details, fix } : details });
    });
}

/** Missing objects that teams usually keep elsewhere: the audit policy Secret, and kinds that the files do not have at all. */
export function assumedObjects(objects: readonly SourceObject[]): readonly string[] {
  const kinds = new Set(objects.map(({ kind }) => kind));
  return missingObjects(objects).filter(
    (identity) => identity === AUDIT_IDENTITY || !kinds.has(identity.split('/')[0]!),
  );
}
