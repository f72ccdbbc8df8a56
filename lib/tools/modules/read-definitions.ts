import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { CommandError } from '../system/errors';
import type { Kubectl } from '../system/kubectl';
import type { ModuleSource } from './module-source';

/** The kind in which a cluster has the settings schemas of each module that it has loaded. */
export const DEFINITION_KIND = 'ModuleSettingsDefinition';

/**
 * Reads the modules of a running cluster.
 *
 * @throws CommandError if the cluster is unreachable, lacks the kind, or does not let the user list it.
 */
export function readClusterModules(kubectl: Kubectl): readonly ModuleSource[] {
  const { objects, refusal, reason } = kubectl.get({ resource: 'modulesettingsdefinitions.deckhouse.io' });
  if (refusal === 'unknown kind') {
    throw new CommandError(
      `the cluster has no ${DEFINITION_KIND}s: it does not run Deckhouse, or an old release. Name the modules' openapi/config-values.yaml instead`,
    );
  }
  if (refusal !== undefined) throw new CommandError(`kubectl cannot list the ${DEFINITION_KIND}s: ${reason}`);
  return objects.map(fromDefinition);
}

/** The newest version in a ModuleSettingsDefinition. A module without a schema takes any settings. */
export function fromDefinition(definition: Fields): ModuleSource {
  const name = stringAt(definition, 'metadata', 'name') ?? '';
  const numberOf = (version: unknown): number => Number(fieldAt(version, 'name'));
  const newest = itemsAt(definition, 'spec', 'versions')
    .toSorted((a, b) => numberOf(a) - numberOf(b))
    .at(-1);
  const schema = fieldAt(newest, 'schema', 'openAPIV3Schema');
  return {
    name,
    version: fieldAt(newest, 'name'),
    document: { root: isPlain(schema) ? schema : { type: 'object', additionalProperties: true } },
    origin: `${DEFINITION_KIND}/${name}`,
  };
}
