import type { RunbookFile } from '../runbooks/file';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import { isRefusal } from '../runbooks/refusal';
import type { ClusterShape } from './cluster-shape';

/** The files of a plan. Empty for a refusal. */
export function filesOf(plan: Plan | Refusal): readonly RunbookFile[] {
  return isRefusal(plan) ? [] : plan.files();
}

/** The runbooks of a cluster: a script and two documents for each supported operation, and the status script. */
export function runbooksOf(shape: ClusterShape): readonly RunbookFile[] {
  return shape._runbooks().runbooks.files();
}
