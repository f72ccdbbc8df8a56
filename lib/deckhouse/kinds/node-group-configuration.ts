import type { Diagnostic } from '../../core/errors/diagnostic';
import { checkSchema, isUnresolved } from '../../core/schema/check-schema';
import { integer, list, object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { DeckhouseRelease } from '../release';
import type { FieldValues, PlatformKind } from './kind';
import { OBJECT_NAME } from './kind';

/**
 * The fields of a NodeGroupConfiguration.
 *
 * @see https://deckhouse.io/modules/node-manager/cr.html#nodegroupconfiguration
 */
export interface NodeGroupConfigurationSpec {
  /** A bash script with Go templates. It runs repeatedly on every node, as root. */
  readonly content: string;
  /** Names of the node groups, or only `*` for all. Groups cannot be excluded. */
  readonly nodeGroups: readonly string[];
  /**
   * Families of operating systems, or only `*` for all: `ubuntu-lts`, `centos`, `debian`, `redos`, `rosa`, `astra`,
   * `altlinux`, `opensuse`. Before 1.67 any name was accepted, for example `centos-7`.
   */
  readonly bundles: readonly string[];
  /**
   * Order of the script: lower weights run first.
   *
   * @default 100
   */
  readonly weight?: number;
}

const BUNDLES = list(oneOf(['ubuntu-lts', 'centos', 'debian', 'redos', 'rosa', 'astra', 'altlinux', 'opensuse', '*']), {
  minItems: 1,
});

export const NODE_GROUP_CONFIGURATION_SPEC = object<NodeGroupConfigurationSpec>({
  content: required(text()),
  nodeGroups: required(list(text({ minLength: 1, maxLength: 42 }), { minItems: 1, unique: true })),
  bundles: required(list(text({ minLength: 1 }), { minItems: 1, unique: true })),
  weight: optional(integer(), { platformDefault: '100' }),
});

export const NODE_GROUP_CONFIGURATION: PlatformKind = {
  kind: 'NodeGroupConfiguration',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1alpha1' }],
  fields: { spec: required(NODE_GROUP_CONFIGURATION_SPEC) },
  name: OBJECT_NAME,
  validate: unknownBundles,
};

function unknownBundles(body: FieldValues, _name: string, release: DeckhouseRelease): readonly Diagnostic[] {
  if (!release.has('bundleNameCheck') || isUnresolved(body.spec)) return [];
  return checkSchema(BUNDLES, (body.spec as NodeGroupConfigurationSpec).bundles, 'spec.bundles', release);
}
