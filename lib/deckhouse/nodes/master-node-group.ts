import type { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { CORE } from '../../core/errors/codes';
import { KvorumError, raise } from '../../core/errors/error';
import { show } from '../../core/errors/format';
import { withoutAbsent } from '../../core/schema/fields-at';
import { ANYTHING, copyProps } from '../../core/schema/props';
import { object } from '../../core/schema/schema';
import { MASTER_TRAITS } from '../kinds/master-traits';
import type { LabelSelector } from '../kinds/node-group-instances';
import type { NodeGroupTraits } from '../kinds/node-group-spec';
import type { DeckhouseRelease } from '../release';
import { BOOTSTRAPPED_MASTERS } from '../rules/nodes/quorum';
import type { NodeGroupOptions } from './node-group-options';
import { commonSpec, mergeTemplate, NodeGroupBase, TRAITS } from './node-group-options';
import { GROUP_LABEL } from './static-node-group';

/** Options of the masters of a cluster. */
export interface MasterOptions extends NodeGroupTraits {
  /**
   * Selects the StaticInstances that become masters. It cannot be changed later.
   *
   * @default - the label `node-group: master`, if there is a count
   */
  readonly labelSelector?: LabelSelector;
  /**
   * Allow ordinary Pods on the masters: the group then has no NoSchedule taint. For single-node and very small
   * clusters.
   *
   * @default false
   */
  readonly schedulable?: boolean;
}

/** Props of `MasterNodeGroup`. */
export interface MasterNodeGroupProps extends MasterOptions {
  /**
   * `Static` for existing machines, `CloudPermanent` for machines that dhctl creates in a cloud.
   *
   * @default 'Static'
   */
  readonly nodeType?: 'Static' | 'CloudPermanent';
  /**
   * The number of StaticInstances that become masters. Masters that are already nodes of the cluster do not count: for
   * three masters, one of them set up by dhctl, the count is 2.
   *
   * @default - the cluster sets up no masters
   */
  readonly count?: number;
  /**
   * The number of masters that are already nodes of the cluster, without a StaticInstance. It is not written to the
   * object, only used to check the quorum.
   *
   * @default 1, or 0 if the group adopts a StaticInstance
   */
  readonly bootstrapped?: number;
  /**
   * The release for which the group is written.
   *
   * @default - the release of the nearest scope that has one
   */
  readonly release?: DeckhouseRelease;
}

const PROPS = object<MasterNodeGroupProps>({
  ...TRAITS,
  labelSelector: ANYTHING,
  schedulable: ANYTHING,
  nodeType: ANYTHING,
  count: ANYTHING,
  bootstrapped: ANYTHING,
  release: ANYTHING,
});

/**
 * The complete master group: Deckhouse creates it only if it is missing, and never corrects it.
 *
 * - The labels `node-role.kubernetes.io/control-plane` and `/master`: Deckhouse uses the first to decide which nodes
 *   run a control plane.
 * - The taint NoSchedule: etcd must not compete with ordinary Pods.
 * - Disruptions approved by hand: disrupting two masters at once loses the quorum.
 */
export class MasterNodeGroup extends NodeGroupBase {
  public constructor(scope: Construct, id: string, props: MasterNodeGroupProps = {}) {
    const given = copyProps(pathOf(scope, id), props, PROPS);
    checkMasters(pathOf(scope, id), given);
    const { nodeType = 'Static', count, schedulable = false } = given;
    const selector = given.labelSelector ?? { matchLabels: { [GROUP_LABEL]: 'master' } };
    const options: NodeGroupOptions = {
      ...given,
      // Deckhouse identifies the group only by this name.
      name: 'master',
      ...mergeTemplate(schedulable ? { ...MASTER_TRAITS, taints: [] } : MASTER_TRAITS, given),
      disruptions: given.disruptions ?? { approvalMode: 'Manual' },
    };
    super(scope, id, options, {
      nodeType,
      ...commonSpec(options),
      ...(count === undefined && given.labelSelector === undefined
        ? {}
        : { staticInstances: withoutAbsent({ count, labelSelector: selector }) }),
    });
    if (given.bootstrapped !== undefined)
      Object.defineProperty(this.resource, BOOTSTRAPPED_MASTERS, { value: given.bootstrapped });
  }
}

/** Checks the props that are not fields of the NodeGroup and not covered by its schema. */
function checkMasters(path: string, { bootstrapped = 0, schedulable = false }: MasterNodeGroupProps): void {
  const problem = (property: string, given: unknown, allowed: string): never =>
    raise(
      new KvorumError(CORE.wrongType, path, {
        message: 'the value has the wrong type',
        property,
        given: show(given),
        allowed,
      }),
    );
  if (!Number.isSafeInteger(bootstrapped) || bootstrapped < 0)
    problem('bootstrapped', bootstrapped, 'a whole number from 0');
  if (typeof schedulable !== 'boolean') problem('schedulable', schedulable, 'true or false');
}
