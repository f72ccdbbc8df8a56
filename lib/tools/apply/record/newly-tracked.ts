import { isCompared } from '../../../changes/compare/recorded-fields';
import type { Row } from '../../../changes/target';
import { assumedFacts } from '../../accept/cluster-facts';
import { isProgramOfLock, updateOf } from '../../project/library-updates';
import { digestOfProgram } from '../../project/program-digest';
import type { ClusterOutput } from '../cluster-output';

/** Whether a row is only about fields that a newer library tracks. With the same program, nobody has anything to do. */
export function isNewlyTracked({ name, deployed, wanted, rows, lockPath, folder }: ClusterOutput, row: Row): boolean {
  if (row.effect !== 'not compared' || row.delivery !== 'person' || deployed === undefined) return false;
  // Only the cluster can confirm facts such as its networks.
  if (
    updateOf(deployed, wanted) === undefined ||
    assumedFacts(wanted).some(({ key }) => !isCompared(deployed, wanted, key))
  )
    return false;
  return isProgramOfLock({ name, deployed, changes: rows }, lockPath, digestOfProgram(folder));
}
