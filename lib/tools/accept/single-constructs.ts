import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isOfConstructs } from '../../changes/lock/record-parts';
import { CommandError } from '../system/errors';

/**
 * Rejects apps whose single constructs would share an entry of a lock. Each would overwrite the record of the other.
 *
 * @param records The records that a command is about to compare or write, each with the path of its lock.
 */
export function rejectSharedEntries(
  records: readonly { readonly lock: string; readonly name: string; readonly wanted: ClusterRecord }[],
): void {
  const ofConstructs = records.filter(({ wanted }) => isOfConstructs(wanted));
  for (const [first, second] of Map.groupBy(ofConstructs, ({ lock, name }) => `${lock}\0${name}`).values()) {
    if (second === undefined) continue;
    throw new CommandError(
      `several apps would keep their single constructs in the entry ${first!.name} of ${first!.lock}: ` +
        "give each app its own lock, as in `new ClusterApp({ lock: 'dev.lock.json' })`, or `lock: false`",
    );
  }
}
