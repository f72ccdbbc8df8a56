import { Construct } from 'constructs';

import { orRollback } from '../../core/errors/rollback';
import { withoutAbsent } from '../../core/schema/fields-at';
import { ANYTHING } from '../../core/schema/props';
import type { FieldsOf } from '../../core/schema/schema';
import { isPlain } from '../../core/schema/type-guards';
import type { NodeTaint, NodeTemplate } from '../kinds/node-group-instances';
import { TEMPLATE_FIELDS } from '../kinds/node-group-instances';
import type { CommonNodeGroupSpec, NodeGroupSpec, NodeGroupTraits } from '../kinds/node-group-spec';
import { COMMON_FIELDS } from '../kinds/node-group-spec';
import type { DeckhouseRelease } from '../release';
import { NodeGroup } from '../resources/cluster-objects';

/** Options of all types of node groups. */
export interface NodeGroupOptions extends NodeGroupTraits {
  /**
   * Name of the NodeGroup: at most 42 lower-case letters, digits and hyphens.
   *
   * @default - the construct's id
   */
  readonly name?: string;
  /**
   * The release for which the group is written.
   *
   * @default - the release of the nearest scope that has one
   */
  readonly release?: DeckhouseRelease;
}

/** Turns the fields of a schema into group props. The NodeGroup validates their values. */
export function toGroupProps<T>(table: FieldsOf<T>): Readonly<Record<keyof T, typeof ANYTHING>> {
  return Object.fromEntries(Object.keys(table).map((name) => [name, ANYTHING])) as Record<keyof T, typeof ANYTHING>;
}

/** The group props that `NodeGroupTraits` defines. */
export const TRAITS = toGroupProps<NodeGroupTraits>({ ...TEMPLATE_FIELDS, ...COMMON_FIELDS });

/** The group props that `NodeGroupOptions` defines. */
export const OPTIONS = { ...TRAITS, name: ANYTHING, release: ANYTHING } satisfies FieldsOf<NodeGroupOptions>;

/** Base class of the node groups: a NodeGroup as the child `Resource`, and its name. */
export abstract class NodeGroupBase extends Construct {
  /** Name of the NodeGroup. */
  public readonly groupName: string;
  /** The NodeGroup, for patches. */
  public readonly resource: NodeGroup;

  /** @internal */
  protected constructor(scope: Construct, id: string, options: NodeGroupOptions, spec: NodeGroupSpec) {
    super(scope, id);
    this.groupName = options.name ?? id;
    const { release } = options;
    this.resource = orRollback(
      this,
      () => new NodeGroup(this, 'Resource', withoutAbsent({ metadata: { name: this.groupName }, spec, release })),
    );
  }
}

/** Merges a group's fixed labels and taints with the program's. The kind's schema reports values that are not objects or lists. */
export function mergeTemplate(own: NodeTemplate, { labels = {}, taints = [] }: NodeGroupTraits): NodeTemplate {
  return {
    labels: isPlain(labels) ? { ...labels, ...own.labels } : labels,
    taints: Array.isArray(taints) ? [...(own.taints ?? []), ...(taints as readonly NodeTaint[])] : taints,
  };
}

/** The fields of a NodeGroup that all types share. */
export function commonSpec(options: NodeGroupTraits): Omit<NodeGroupSpec, 'nodeType'> {
  const nodeTemplate = optionsIn<NodeTemplate>(TEMPLATE_FIELDS, options);
  const isEmpty = Object.keys(nodeTemplate).length === 0;
  return { ...(isEmpty ? {} : { nodeTemplate }), ...optionsIn<CommonNodeGroupSpec>(COMMON_FIELDS, options) };
}

/** The options that are fields of the given schema. */
export function optionsIn<T extends object>(table: FieldsOf<T>, options: T): T {
  return withoutAbsent(Object.fromEntries(Object.keys(table).map((name) => [name, options[name as keyof T]])) as T);
}
