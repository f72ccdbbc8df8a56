import { describeChange } from '../../../changes/change-report';
import { kindOf, splitFieldKey } from '../../../changes/lock/object-keys';
import { uncomparedKeys } from '../../../changes/rows/object-settings';
import type { Row } from '../../../changes/target';
import { rowId } from '../../../changes/target';
import { mayBeNewDefault } from '../../../plan/compare-clusters';
import { formatFact } from '../../accept/adopted-record';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import { problemOf } from '../preflight';
import { commandLine, formatCommand } from '../tasks/command-line';
import { runCommand } from '../tasks/run-command';
import { recordRows } from './record-changes';

/**
 * Records the removed objects that are gone from the cluster, and the changes that the operator says are made.
 *
 * @returns Whether there were any.
 */
export async function recordWorkOfPeople(run: ApplyRun): Promise<boolean> {
  const done = new Set<string>();
  for (const row of run.cluster.rows) {
    if (row.delivery === 'deletion' ? await isGone(run, row) : isMadeByHand(run, row)) done.add(rowId(row));
  }
  return recordRows(run, (row) => done.has(rowId(row)));
}

/** Whether the object of a deletion row no longer exists. False if that is unknown. */
export async function isGone({ api }: ApplyRun, { command }: Row): Promise<boolean> {
  if (command === undefined || (await problemOf(() => api.connect())).length > 0) return false;
  const get = commandLine(['kubectl', 'get', ...command.slice(2), '--ignore-not-found', '--output', 'name']);
  const { status, stdout } = await runCommand(get);
  return status === 0 && stdout.trim() === '';
}

function isMadeByHand(run: ApplyRun, row: Row): boolean {
  if (row.delivery !== 'person' || run.options.yes || run.options.ask === undefined) return false;
  if (row.effect === 'not compared') {
    run.log.write(`The lock does not have these values yet:\n${formatUncompared(run.cluster, row) || formatRow(row)}`);
    return run.agrees('Does the cluster have them?');
  }
  run.log.write(`No step can make this change:\n${formatRow(row)}`);
  return run.agrees('Have you made it?');
}

/** The program's values behind a row that is not compared. A row about Terraform stacks has none. */
function formatUncompared({ deployed, wanted }: ClusterOutput, { target }: Row): string {
  const keys = deployed === undefined ? [] : uncomparedKeys({ before: deployed, after: wanted });
  return keys
    .filter((key) => kindOf(splitFieldKey(key)[0]!) === target.name)
    .map((name) => formatFact({ name, value: wanted.fields[name]?.value }))
    .join('');
}

/** Lists the rows that stay in the plan, with what each one needs. */
export function describeOpenRows(name: string, rows: readonly Row[], isDryRun = false): string {
  const manual = isDryRun ? 'No step would make these changes' : 'No step has made these changes';
  const groups = [
    ['deletion', 'apply deletes nothing. Delete these objects yourself, then run it again'],
    ['manifest', 'These manifests were not applied. Once they are, run `kvorum accept --ordinary`'],
    ...(isDryRun ? [['interactive', 'apply makes these changes only in a terminal'] as const] : []),
  ] as const;
  const rest = rows.filter(
    (row) =>
      row.effect !== 'held back' && !mayBeNewDefault(row) && groups.every(([delivery]) => delivery !== row.delivery),
  );
  const isCompared = ({ effect }: Row): boolean => effect !== 'not compared';
  // Their advice has the command that records them.
  const isManual = ({ effect }: Row): boolean => effect === 'manual';
  const parts = [
    ...groups.map(([delivery, title]) => [title, rows.filter((row) => row.delivery === delivery)] as const),
    ['These new defaults have waited. Run apply again', rows.filter(mayBeNewDefault)] as const,
    [`${manual}. Make them`, rest.filter(isManual)] as const,
    [
      `${manual}. Make them, then run \`kvorum accept ${name}\``,
      rest.filter((row) => isCompared(row) && !isManual(row)),
    ] as const,
    [
      `The lock does not have these values yet. If the cluster has them, run \`kvorum accept ${name}\``,
      rest.filter((row) => !isCompared(row)),
    ] as const,
  ];
  return parts.map(([title, list]) => (list.length === 0 ? '' : `${title}:\n${list.map(formatRow).join('')}`)).join('');
}

/** Lists the rows that wait for skipped workers. */
export function describeSkippedRows(rows: readonly Row[]): string {
  if (rows.length === 0) return '';
  return `These workers do not answer. Once they are back, run apply again:\n${rows.map(formatRow).join('')}`;
}

function formatRow(row: Row): string {
  const { command, nextCommand, fix, note } = row;
  const commands = [command, nextCommand].map((words) => words && formatCommand({ words }));
  const details = [...(row.delivery === 'manifest' ? [] : [fix ?? note]), ...commands];
  return `  ${describeChange(row)}\n${details.map((line) => (line === undefined ? '' : `    ${line}\n`)).join('')}`;
}
