import { entryDigest } from '../../../changes/rows/machine-configs';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import { formatCommand } from '../tasks/command-line';
import { lastLines, runCommand } from '../tasks/run-command';
import type { Task } from '../tasks/tasks';

/** Somebody has edited an item on its host, or only a runbook may change it. */
type ItemState = 'edited' | 'guarded';

/** What tasks would write or delete on the hosts that have joined. */
export interface HostChanges {
  /** Each name is that of an entry in `ClusterRecord.machines`, or the path of a file that belongs to no entry. */
  readonly changed: readonly { readonly host: string; readonly name: string; readonly state?: ItemState }[];
  /** The hosts that could not be compared, including those that have not joined yet. */
  readonly unseen: readonly { readonly host: string; readonly reason: string }[];
  /** Why the tasks must not run. Each problem names its hosts. */
  readonly problems: readonly string[];
}

/** Makes a `findHostChanges` that shows its progress, and does not repeat a comparison. */
export function hostComparer(run: ApplyRun): (tasks: readonly Task[]) => Promise<HostChanges> {
  const results = new Map<string, Promise<HostChanges>>();
  return (tasks) => {
    const ids = tasks.flatMap(({ id, listChanges }) => (listChanges === undefined ? [] : id));
    const result =
      results.get(ids.join()) ??
      run.log.during('comparing the files on the hosts', [], () => findHostChanges(run, tasks));
    results.set(ids.join(), result);
    return result;
  };
}

/** Compares the hosts with the program. It changes nothing, and asks no question. */
export async function findHostChanges(
  { cluster }: Pick<ApplyRun, 'cluster'>,
  tasks: readonly Task[],
): Promise<HostChanges> {
  const changed = new Map<string, HostChanges['changed'][number]>();
  const unseen = new Map<string, string>();
  const hostsByProblem = new Map<string, readonly string[]>();
  for (const { listChanges, hosts } of tasks) {
    if (listChanges === undefined) continue;
    const outcome = await runCommand(listChanges);
    if (outcome.status !== 0) {
      const reason = `\`${formatCommand(listChanges)}\` has failed: ${lastLines(outcome, 1).trim()}`;
      for (const host of hosts.length > 0 ? hosts : Object.keys(cluster.wanted.hosts)) unseen.set(host, reason);
      continue;
    }
    for (const line of outcome.stdout.split('\n')) {
      const [kind, host = '', text = '', owner = text] = line.split('\t');
      if (kind === 'unseen') unseen.set(host, text);
      if (kind === 'problem') hostsByProblem.set(text, [...(hostsByProblem.get(text) ?? []), host]);
      const name = isEntry(cluster, text) ? text : owner;
      if (kind === 'edited' || kind === 'guarded') changed.set(`${host} ${name}`, { host, name, state: kind });
      else if (kind === 'changed' && !changed.has(`${host} ${name}`)) changed.set(`${host} ${name}`, { host, name });
    }
  }
  return {
    changed: [...changed.values()],
    unseen: [...unseen].map(([host, reason]) => ({ host, reason })),
    problems: [...hostsByProblem].map(([problem, hosts]) => `${hosts.join(', ')}: ${problem}`),
  };
}

/** Whether the plan has a row for an entry of a host's machine config. */
export function isPlannedEntry({ deployed, wanted }: ClusterOutput, host: string, name: string): boolean {
  const before = deployed?.machines;
  return before !== undefined && entryDigest(before[name], host) !== entryDigest(wanted.machines?.[name], host);
}

/** A program can add a drop-in as a file of its own, or as a part of its unit. */
function isEntry({ deployed, wanted }: ClusterOutput, name: string): boolean {
  return [deployed, wanted].some((record) => Object.hasOwn(record?.machines ?? {}, name));
}
