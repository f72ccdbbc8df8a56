import { formatRows } from '../../../changes/change-report';
import { kindOf } from '../../../changes/lock/object-keys';
import { mainObjectsOf } from '../../../changes/rows/pod-network';
import type { DraftRow } from '../../../changes/target';
import { startObjectRow } from '../../../changes/target';
import { groupBy } from '../../../core/group-by';
import { section } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import { formatCommand } from '../tasks/command-line';
import { keysOf } from '../tasks/manifest-objects';
import type { FirstDeliveries } from '../tasks/select-tasks';
import { objectTasks } from '../tasks/select-tasks';
import { tasksOf } from '../tasks/tasks';
import type { LiveChanges } from './live-changes';
import { unplannedChanges } from './live-changes';

/**
 * Decides about each object that `apply` has never sent. One that exists and differs may have been edited by hand, so it
 * is shown, and needs a consent that `--yes` does not give.
 */
export function reviewFirstDeliveries(run: ApplyRun, live: LiveChanges): FirstDeliveries {
  const changes = groupBy(unplannedChanges(live, []), ({ target }) => target.name);
  const isMissing = (key: string): boolean =>
    changes.get(key)?.some(({ property, after }) => property === undefined && after === 'new') === true;
  const uncompared = new Set([...live.unseen.map(({ target }) => target.name), ...live.encrypted]);
  const unsent = offeredKeys(run.cluster, run.options.skipsManifests);
  const blocked = reviewNetwork(run, unsent.filter(isMissing));
  const result = { matching: new Set<string>(), approved: new Set<string>(), withheld: new Set<string>() };
  for (const key of unsent) {
    if (blocked.has(key)) result.withheld.add(key);
    else if (!changes.has(key) && !uncompared.has(key)) result.matching.add(key);
    else if (isMissing(key) || mayOverwrite(run, key, changes.get(key))) result.approved.add(key);
    else result.withheld.add(key);
  }
  return result;
}

function offeredKeys(cluster: ClusterOutput, skipsManifests: boolean): readonly string[] {
  const offered = keysOf(objectTasks(cluster, skipsManifests));
  return (cluster.wanted.unsent ?? []).filter((key) => offered.has(key));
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
      : section(`${start} may have been edited by hand (cluster -> program):`, formatRows(changes)),
  );
  if (run.options.overwritesEdits || (!run.options.yes && run.agrees(`Overwrite ${subject}?`))) return true;
  run.log.write('It stays as it is. Copy the edits into the program, or run apply with --overwrite-edits.\n');
  return false;
}

/** Makes a test for the rows about withheld objects. A patch can rename an object, and then only its kind is certain. */
export function isWithheldIn({ cluster, firstDeliveries }: ApplyRun): (row: DraftRow) => boolean {
  const { withheld } = firstDeliveries;
  const kinds = new Set([...withheld].map(kindOf));
  const written = keysOf(tasksOf(cluster));
  return ({ target: { name } }) => withheld.has(name) || (kinds.has(kindOf(name)) && !written.has(name));
}

/** Lists the objects that a run has left as they are. */
export function describeWithheld({ withheld }: FirstDeliveries): string {
  return section(
    'These objects were not delivered, for the reasons above. The next apply offers them again:',
    [...withheld].map((key) => startObjectRow(key).subject),
  );
}

/** Lists the objects about which a dry run cannot decide, because it does not ask the cluster. */
export function describeUnsent(cluster: ClusterOutput, skipsManifests: boolean): string {
  return section(
    'apply has never sent these objects. It creates missing ones, and asks before it overwrites one that differs:',
    offeredKeys(cluster, skipsManifests).map((key) => startObjectRow(key).subject),
  );
}
