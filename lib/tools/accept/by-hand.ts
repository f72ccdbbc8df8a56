import { describeChange } from '../../changes/change-report';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isWithin } from '../../changes/lock/contents';
import type { Row } from '../../changes/target';
import { rowId } from '../../changes/target';
import { compareClusters, PLATFORMS } from '../../plan/compare-clusters';
import { takeChanges } from '../../plan/delivered-changes';
import type { TakenChanges } from '../../plan/delivered-changes';
import { CommandError } from '../system/errors';

/** Whether only a journal or `--by-hand` can record a row. */
function needsEvidence({ effect }: Row): boolean {
  return effect === 'needs a runbook' || effect === 'manual' || effect === 'refused';
}

/** What `--only` calls the change that a row belongs to. Most runbooks make one change, whatever their number of rows. */
function nameOf({ runbook, property, subject }: Row): string {
  const isSeparate = runbook === undefined || PLATFORMS.some(({ separateRows }) => separateRows?.includes(runbook));
  return isSeparate ? (property ?? subject).replace(/^files\[.*|^fileContents\b.*/, 'files') : runbook;
}

/**
 * Records the changes that the operator has made by hand, and leaves the others in the plan.
 *
 * @param only Their names. May be empty if the plan has only one change that needs evidence.
 * @returns Undefined if the whole program is recorded.
 * @throws CommandError if it is unclear which changes are meant.
 */
export function takeNamedChanges(
  cluster: string,
  records: { readonly deployed: ClusterRecord; readonly wanted: ClusterRecord },
  only: readonly string[],
): TakenChanges | undefined {
  const rows = compareClusters(records.deployed, records.wanted);
  const candidates = rows.filter((row) => needsEvidence(row) || (only.length > 0 && row.delivery === 'person'));
  const isNamedBy = (name: string, row: Row): boolean => isWithin(nameOf(row), name) || row.runbook === name;
  const choices = [...Map.groupBy(candidates, nameOf)].map(
    ([name, group]) => `\n  --only ${name.includes(' ') ? `'${name}'` : name}: ${group.map(describeChange).join('; ')}`,
  );
  const unknown = only.find((name) => !candidates.some((row) => isNamedBy(name, row)));
  if (unknown !== undefined) {
    const allowed = choices.length === 0 ? '' : `. It has:${choices.join('')}`;
    throw new CommandError(`the plan of ${cluster} has no change ${unknown} that is made by hand${allowed}`);
  }
  if (only.length === 0 && choices.length > 1) {
    throw new CommandError(
      `${cluster} has several changes. Name those that you have made, and \`kvorum apply\` delivers the others:${choices.join('')}`,
    );
  }
  const named = candidates.filter((row) => only.length === 0 || only.some((name) => isNamedBy(name, row)));
  // A change that the cluster refuses is only made by creating the cluster again, from the whole program.
  if (named.length === candidates.length && (named.length === 0 || named.some(({ effect }) => effect === 'refused'))) {
    return undefined;
  }
  const isOfNamedRunbook = (row: Row): boolean =>
    row.delivery === 'runbook' && !needsEvidence(row) && named.some(({ runbook }) => runbook === row.runbook);
  const result = takeChanges(
    records.deployed,
    records.wanted,
    (row) => named.some((one) => isSameRow(one, row)) || isOfNamedRunbook(row) || row.delivery === 'none',
  );
  if (result.taken.filter((row) => named.some((one) => isSameRow(one, row))).length < named.length) {
    throw new CommandError(
      `${named.map(describeChange).join('; ')} cannot be recorded alone: revert the other changes of ${cluster} in the program until it is`,
    );
  }
  // As after a journal, the operator is told to apply what the runbook has released.
  return result.left.every(({ effect }) => effect === 'held back') ? undefined : result;
}

function isSameRow(a: Row, b: Row): boolean {
  return rowId(a) === rowId(b) && a.effect === b.effect;
}
