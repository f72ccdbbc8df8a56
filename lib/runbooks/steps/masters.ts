import type { RunbookCluster } from '../cluster';
import { OPERATIONS } from '../codes';
import type { RunbookHost } from '../host';
import type { Refusal } from '../refusal';
import { createRejection } from '../refusal';
import type { RunbookText } from '../text';
import { text } from '../text';

/** The purpose line for changing the number of masters. */
export function changeOfMasters(from: number, to: number): RunbookText {
  if (from === to) return text('Replaces healthy masters with new ones.');
  return text('Scales the cluster from {from} masters to {to}.', { from, to });
}

/** Why the masters cannot be changed to these on any platform. Undefined if they can. */
export function checkMasterChange(
  { masters, workers, hasEtcd }: RunbookCluster,
  to: readonly RunbookHost[],
  coming: readonly RunbookHost[],
  leaving: readonly RunbookHost[],
): Refusal | undefined {
  const { length } = to;
  if (length === 0 || (hasEtcd && (length % 2 === 0 || length > 7))) {
    const instead = hasEtcd
      ? 'end with 1, 3, 5 or 7 masters; an even number is fine as an intermediate step'
      : 'keep at least one master';
    return createRejection(OPERATIONS.evenResult, `the cluster would have ${length} masters`, instead);
  }
  if (coming.length === 0 && leaving.length === 0) {
    return createRejection(OPERATIONS.nothingToDo, 'the cluster has these masters already', 'name other masters');
  }
  if (leaving.length === masters.length) {
    const instead = 'keep one of them, and replace it in a second run';
    return createRejection(OPERATIONS.onlyMaster, 'none of the current masters would remain', instead);
  }
  const others = [...masters, ...workers];
  const clash = coming.find(({ name, address }) =>
    others.some((host) => host.address === address && host.name !== name),
  );
  if (clash === undefined) return undefined;
  const instead = 'give it an address of its own, or replace the host that has it';
  return createRejection(
    OPERATIONS.addressInUse,
    `${clash.name} has the address of another host, ${clash.address}`,
    instead,
  );
}
