import type { Construct, IConstruct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { CORE } from '../../core/errors/codes';
import { KvorumError, raise } from '../../core/errors/error';
import { show } from '../../core/errors/format';
import { ANYTHING, copyProps } from '../../core/schema/props';
import { object } from '../../core/schema/schema';
import { DECKHOUSE } from '../codes';
import type { CloudInstancesOptions, LabelSelector } from '../kinds/node-group-instances';
import type { NodeGroupTraits, NodeType } from '../kinds/node-group-spec';
import type { CloudEphemeralNodeGroupProps, IInstanceClass } from './cloud-node-group';
import { CloudEphemeralNodeGroup, CloudPermanentNodeGroup, EPHEMERAL } from './cloud-node-group';
import type { NodeGroupBase } from './node-group-options';
import { commonSpec, TRAITS } from './node-group-options';
import type { StaticNodeGroupProps } from './static-node-group';
import { CloudStaticNodeGroup, StaticNodeGroup } from './static-node-group';

/** Options of `addNodeGroup`: the options of all types of node groups, and the type. */
export interface AddNodeGroupOptions extends StaticNodeGroupProps, CloudInstancesOptions {
  /**
   * The type of the nodes: who creates the machines and sets them up.
   *
   * @default - CloudEphemeral with an `instanceClass`, otherwise Static
   */
  readonly nodeType?: NodeType;
  /**
   * The instance class of the machines. Required for CloudEphemeral.
   *
   * @default - none
   */
  readonly instanceClass?: IInstanceClass;
  /**
   * Minimum number of machines per zone. Required for CloudEphemeral.
   *
   * @default - none
   */
  readonly minPerZone?: number;
  /**
   * Maximum number of machines per zone. Required for CloudEphemeral.
   *
   * @default - none
   */
  readonly maxPerZone?: number;
}

const ADDED = object<AddNodeGroupOptions>({
  ...EPHEMERAL,
  nodeType: ANYTHING,
  count: ANYTHING,
  labelSelector: ANYTHING,
});

/**
 * Creates a node group of any type.
 *
 * @param recorded The group's selector in the lock. A static group keeps it unless the options have one.
 * @throws KV1204 for an unknown node type, and the errors of the group's class.
 */
export function makeNodeGroup(
  scope: Construct,
  name: string,
  options: AddNodeGroupOptions,
  recorded?: LabelSelector,
): NodeGroupBase {
  const given = copyProps(pathOf(scope, name), options, ADDED);
  const { nodeType = given.instanceClass === undefined ? 'Static' : 'CloudEphemeral', ...rest } = given;
  const kept = recorded && rest.labelSelector === undefined && { count: rest.count ?? 0, labelSelector: recorded };
  switch (nodeType) {
    case 'CloudEphemeral':
      return new CloudEphemeralNodeGroup(scope, name, rest as CloudEphemeralNodeGroupProps);
    case 'CloudPermanent':
      return new CloudPermanentNodeGroup(scope, name, rest);
    case 'CloudStatic':
      return new CloudStaticNodeGroup(scope, name, { ...rest, ...kept });
    case 'Static':
      return new StaticNodeGroup(scope, name, { ...rest, ...kept });
    default:
      return rejectNodeType(scope, nodeType, 'CloudEphemeral, CloudPermanent, CloudStatic, Static');
  }
}

const OF_HOSTS = object<NodeGroupTraits & Pick<AddNodeGroupOptions, 'nodeType'>>({ ...TRAITS, nodeType: ANYTHING });

/**
 * Sets the labels, taints and other options of a host group.
 *
 * @throws KV1201 for options that hosts cannot have, KV1204 for a type other than Static, and the errors of a
 * NodeGroup.
 */
export function describeHosts(group: NodeGroupBase, options: AddNodeGroupOptions): void {
  const { nodeType = 'Static', ...traits } = copyProps(group.node.path, options, OF_HOSTS);
  if (nodeType !== 'Static') rejectNodeType(group, nodeType, 'Static: the hosts of the group exist');
  group.resource._addToSpec(commonSpec(traits));
}

/** Rejects a second group with the same name. */
export function rejectDuplicateName(scope: IConstruct, name: string): never {
  const details = {
    message: `a node group named ${name} already exists in the cluster`,
    property: 'name',
    given: name,
  };
  return raise(new KvorumError(DECKHOUSE.groupExists, scope, details));
}

function rejectNodeType(scope: IConstruct, nodeType: unknown, allowed: string): never {
  const message = 'the nodes of the group cannot be of this type';
  return raise(
    new KvorumError(CORE.notInSet, scope, { message, property: 'nodeType', given: show(nodeType), allowed }),
  );
}
