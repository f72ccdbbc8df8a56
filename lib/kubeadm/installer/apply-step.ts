import { ApiObject } from 'cdk8s';

import type { ClusterContext } from '../../roles/cluster-context';
import type { ClusterStep } from '../../topology/cluster-step';

/** The step that applies the cluster's objects, if it has any at the synth. */
export function applyObjectsStep({ chart }: ClusterContext): ClusterStep {
  return {
    id: 'apply',
    title: 'Apply the objects of the cluster',
    where: 'workstation',
    applies: [chart.node.path],
    delivers: 'manifest',
    _needsObjects: !chart.node.findAll().some((one) => ApiObject.isApiObject(one)),
  };
}
