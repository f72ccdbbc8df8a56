import { formatRows } from '../../../changes/change-report';
import { kindOf } from '../../../changes/lock/object-keys';
import { mainObjectsOf } from '../../../changes/rows/pod-network';
import type { DraftRow, Row } from '../../../changes/target';
import { startObjectRow } from '../../../changes/target';
import { section, shortened } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import { formatCommand } from '../tasks/command-line';
import { keysOf } from '../tasks/manifest-objects';
import type { FirstDeliveries } from '../tasks/select-tasks';
import { objectTasks } from '../tasks/select-tasks';
import { tasksOf } from '../tasks/tasks';
import { approveImported } from './imported-objects';
import type { LiveChanges } from './live-changes';
import { unplannedChanges } from './live-changes';
import { changedNode, nodeKey } from './node-changes';

/**
 * Decides about each object that `apply` has never sent. One that exists and differs may have been edited by hand, so it
 * is shown, and needs a consent that `--yes` does not give. An imported object needs it even if it is missing.
 */
export function reviewFirstDeliveries(run: ApplyRun, live: LiveChanges): FirstDeliveries {
  const changes = Map.groupBy(unplannedChanges(live, []), ({ target }) => target.name);
  const isMissing = (key: string): boolean =>
    changes.get(key)?.some(({ property, after }) => property === undefined && after === 'new') === true;
  const uncompared = new Set([...live.unseen.map(({ target }) => target.name), ...live.encrypted]);
  const isMatching = (key: string): boolean => !changes.has(key) && !uncompared.has(key);
  const { unsent, imported } = offeredKeys(run.cluster, run.options.skipsManifests);
  const blocked = reviewNetwork(run, unsent.filter(isMissing));
  const result = {
    matching: new Set<string>(),
    approved: new Set<string>(),
    withheld: new Set<string>(),
    untouched: new Set<string>(),
  };
  for (const key of unsent) {
    if (blocked.has(key)) result.withheld.add(key);
    else if (isMatching(key)) result.matching.add(key);
    else if (isMissing(key) || mayOverwrite(run, key, changes.get(key))) result.approved.add(key);
    else result.withheld.add(key);
  }
  const approved = approveImported(
    run,
    imported.filter((key) => !isMatching(key)),
    changes,
  );
  for (const key of imported) {
    if (approved.has(key)) result.approved.add(key);
    else if (!isMatching(key)) result.withheld.add(key);
    else if (run.options.overwritesEdits) result.matching.add(key);
    else result.untouched.add(key);
  }
  return result;
}

function offeredKeys(
  cluster: ClusterOutput,
  skipsManifests: boolean,
): Record<'unsent' | 'imported', readonly string[]> {
  const offered = keysOf(objectTasks(cluster, skipsManifests));
  const { unsent = [], imported = [] } = cluster.wanted;
  return { unsent: unsent.filter((key) => offered.has(key)), imported: imported.filter((key) => offered.has(key)) };
}

/** A cluster without the program's Pod network may run another one. Returns the objects that must not be sent then. */
function reviewNetwork({ cluster, log }: ApplyRun, missing: readonly string[]): ReadonlySet<string> {
  const absent = mainObjectsOf(cluster.wanted.network).find((key) => missing.includes(key));
  if (absent === undefined) return new Set();
  const tasks = tasksOf(cluster).filter(({ delivers }) => delivers === 'network');
  const title =
    `The cluster has no ${startObjectRow(absent).subject}, so it may run another Pod network than the program's. ` +
    'Describe that one in the program, or remove it and run:';
  const commands = tasks.flatMap((task) => task.commands).filter(({ input }) => input === undefined);
  log.write(section(title, commands.map(formatCommand)));
  return keysOf(tasks);
}

/** @param changes Undefined if the object could not be compared. */
function mayOverwrite(run: ApplyRun, key: string, changes: readonly DraftRow[] | undefined): boolean {
  const { subject } = startObjectRow(key);
  const start = `apply has never sent ${subject}, which`;
  run.log.write(
    changes === undefined
      ? `${start} could not be compared.\n`
      : section(`${start} may have been edited by hand (cluster -> program):`, formatRows(changes, run.log.style)),
  );
  if (run.allowsOverwriting(`Overwrite ${subject}?`)) return true;
  run.log.write('It stays as it is. Copy the edits into the program, or run apply with --overwrite-edits.\n');
  return false;
}

/** Makes a test for the rows about withheld objects. A patch can rename an object, and then only its kind is certain. */
export function isWithheldIn({ cluster, firstDeliveries }: ApplyRun): (row: Row) => boolean {
  const { withheld } = firstDeliveries;
  const kinds = new Set([...withheld].map(kindOf));
  const written = keysOf(tasksOf(cluster));
  return (row) => {
    const { name } = row.target;
    const node = changedNode(row);
    // A value that the lock did not have is recorded with the host's machine config. Its Node still needs the consent.
    if (node !== undefined) return row.before !== undefined && withheld.has(nodeKey(node));
    return withheld.has(name) || (kinds.has(kindOf(name)) && !written.has(name));
  };
}

/** Lists the objects that a run has left as they are. */
export function describeWithheld({ withheld }: FirstDeliveries): string {
  return section(
    'These objects were not delivered, for the reasons above. The next apply offers them again:',
    listObjects([...withheld]),
  );
}

/** Lists the objects about which a dry run cannot decide, because it does not ask the cluster. */
export function describeUnsent(cluster: ClusterOutput, skipsManifests: boolean): string {
  const { unsent, imported } = offeredKeys(cluster, skipsManifests);
  return (
    section(
      'apply has never sent these objects. It creates missing ones, and asks before it overwrites one that differs:',
      listObjects(unsent),
    ) +
    section(
      'These objects were imported. apply asks before it sends them, even if they are missing:',
      listObjects(imported),
    )
  );
}

function listObjects(keys: readonly string[]): readonly string[] {
  return shortened(keys.map((key) => startObjectRow(key).subject));
}
