import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import { formatCommand } from '../tasks/command-line';
import { lastLines, runCommand } from '../tasks/run-command';
import type { Task } from '../tasks/tasks';

/** What tasks would write or delete on the hosts that have joined. */
export interface HostChanges {
  /** Each name is that of an entry in `ClusterRecord.machines`, or the path of a file that belongs to no entry. */
  readonly changed: readonly { readonly host: string; readonly name: string }[];
  /** The hosts that could not be compared, including those that have not joined yet. */
  readonly unseen: readonly { readonly host: string; readonly reason: string }[];
  /** Why the tasks must not run. Each problem names its hosts. */
  readonly problems: readonly string[];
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
      if (kind !== 'changed') continue;
      const name = isEntry(cluster, text) ? text : owner;
      changed.set(`${host} ${name}`, { host, name });
    }
  }
  return {
    changed: [...changed.values()],
    unseen: [...unseen].map(([host, reason]) => ({ host, reason })),
    problems: [...hostsByProblem].map(([problem, hosts]) => `${hosts.join(', ')}: ${problem}`),
  };
}

/** A program can add a drop-in as a file of its own, or as a part of its unit. */
function isEntry({ deployed, wanted }: ClusterOutput, name: string): boolean {
  return [deployed, wanted].some((record) => Object.hasOwn(record?.machines ?? {}, name));
}
