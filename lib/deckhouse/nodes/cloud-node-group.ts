import type { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { withoutAbsent } from '../../core/schema/fields-at';
import { ANYTHING, copyProps } from '../../core/schema/props';
import type { FieldsOf } from '../../core/schema/schema';
import { object } from '../../core/schema/schema';
import type { CloudInstancesOptions, InstanceClassKind } from '../kinds/node-group-instances';
import { CLOUD_OPTIONS } from '../kinds/node-group-instances';
import type { NodeGroupOptions } from './node-group-options';
import { commonSpec, NodeGroupBase, OPTIONS, optionsIn, toGroupProps } from './node-group-options';

/** An instance class: a construct such as YandexInstanceClass, or the kind and name of an existing one. */
export interface IInstanceClass {
  /** The kind, for example `YandexInstanceClass`. */
  readonly kind: string;
  /** Name of the object. */
  readonly name: string;
}

/** Props of `CloudEphemeralNodeGroup`. */
export interface CloudEphemeralNodeGroupProps extends NodeGroupOptions, CloudInstancesOptions {
  /**
   * The instance class of the machines. If the program does not create it, declare it with
   * `ExistingObjects.of(scope).addInstanceClass(kind, name)`.
   */
  readonly instanceClass: IInstanceClass;
  /** Minimum number of machines per zone. */
  readonly minPerZone: number;
  /** Maximum number of machines per zone. */
  readonly maxPerZone: number;
}

/**
 * The props of a group whose machines the cluster provisions.
 * @internal
 */
export const EPHEMERAL = {
  ...OPTIONS,
  instanceClass: ANYTHING,
  minPerZone: ANYTHING,
  maxPerZone: ANYTHING,
  ...toGroupProps(CLOUD_OPTIONS),
} satisfies FieldsOf<Partial<CloudEphemeralNodeGroupProps>>;

/** A group of machines that the cluster creates and deletes in its cloud. */
export class CloudEphemeralNodeGroup extends NodeGroupBase {
  public constructor(scope: Construct, id: string, props: CloudEphemeralNodeGroupProps) {
    const given = copyProps(pathOf(scope, id), props, object<Partial<CloudEphemeralNodeGroupProps>>(EPHEMERAL));
    // In plain JavaScript the class may be missing, which the kind's schema reports.
    const instanceClass = (given.instanceClass as IInstanceClass | undefined) ?? ({} as IInstanceClass);
    const { minPerZone, maxPerZone } = given;
    super(scope, id, given, {
      nodeType: 'CloudEphemeral',
      ...commonSpec(given),
      cloudInstances: withoutAbsent({
        classReference: { kind: instanceClass.kind as InstanceClassKind, name: instanceClass.name },
        minPerZone,
        maxPerZone,
        ...optionsIn<CloudInstancesOptions>(CLOUD_OPTIONS, given),
      }),
    });
  }
}

/**
 * A group of machines that dhctl creates in the cloud and keeps. `nodeGroups[]` of the provider configuration
 * determines their number and size, this object the properties of the nodes.
 */
export class CloudPermanentNodeGroup extends NodeGroupBase {
  public constructor(scope: Construct, id: string, props: NodeGroupOptions = {}) {
    // Matches what dhctl writes when it creates the group.
    const given = copyProps(pathOf(scope, id), props, object<NodeGroupOptions>(OPTIONS));
    const disruptions = given.disruptions ?? { approvalMode: 'Manual' };
    super(scope, id, given, { nodeType: 'CloudPermanent', ...commonSpec({ ...given, disruptions }) });
  }
}
