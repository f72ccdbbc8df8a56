import { PLAN_GENERATED } from '../app/planned-app';
import type { GeneratedValues } from '../changes/lock/generated-values';
import { fieldAt } from '../core/schema/fields-at';
import type { ClusterContext } from '../roles/cluster-context';
import { nameOf } from '../topology/cluster-name';

/**
 * The values that a cluster's charts generate in each run. One run cannot tell them, so they come from `kvorum apply`,
 * which has compared two, or from the lock.
 */
export function generatedValuesOf({ chart, deployed }: ClusterContext): GeneratedValues {
  const found = fieldAt(JSON.parse(process.env[PLAN_GENERATED] ?? '{}'), nameOf(chart));
  return (found as GeneratedValues | undefined) ?? deployed?.generated ?? {};
}
