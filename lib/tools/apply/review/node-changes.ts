import { hostOfTarget } from '../../../changes/compare/platform-rules';
import type { Row } from '../../../changes/target';
import { PLATFORMS } from '../../../plan/compare-clusters';
import { section } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import type { StatusFinding } from '../status-findings';
import { lastLines, runCommand } from '../tasks/run-command';
import type { FirstDeliveries } from '../tasks/select-tasks';
import { tasksOf } from '../tasks/tasks';

const NODE_FINDINGS = ['node-metadata-missing', 'master-role-missing', 'node-taint-unplanned'];

/** The key of a host's Node among the withheld objects. */
export function nodeKey(host: string): string {
  return `Node/${host}`;
}

/** The host whose labels or taints a row changes. Undefined for other rows. */
export function changedNode({ delivery, target }: Row): string | undefined {
  return delivery === 'node' ? hostOfTarget(target, PLATFORMS) : undefined;
}

/** A change of a Node's labels or taints. */
export interface NodeChange {
  /** `changed`, or `unsent` if it needs the consent to a first delivery. */
  readonly kind: string;
  readonly host: string;
  readonly change: string;
}

/**
 * Compares the live Nodes with the program. The plan cannot show what an interrupted run has left, or what an earlier
 * release has recorded without delivering it.
 */
export async function findNodeChanges({ cluster, log }: ApplyRun): Promise<readonly NodeChange[]> {
  const command = tasksOf(cluster).find(({ delivers }) => delivers === 'node')?.listChanges;
  if (command === undefined) return [];
  const outcome = await log.during('comparing the Nodes', [], () => runCommand(command));
  if (outcome.status !== 0) {
    log.write(`warning: the labels and taints of the Nodes were not compared: ${lastLines(outcome, 1).trim()}\n`);
    return [];
  }
  return outcome.stdout
    .split('\n')
    .map(parseLine)
    .filter(({ kind }) => kind === 'changed' || kind === 'unsent');
}

/** Shows the changes of Nodes, asks for the consent that some need, and adds the result to that for objects. */
export function reviewNodes(run: ApplyRun, lines: readonly NodeChange[], objects: FirstDeliveries): FirstDeliveries {
  const changed = lines.filter(({ kind }) => kind === 'changed');
  const unsent = lines.filter(({ kind }) => kind === 'unsent');
  run.log.write(section('This run changes these Nodes:', formatLines(changed)));
  const isAllowed = unsent.length === 0 || mayOverwrite(run, unsent);
  return {
    ...objects,
    withheld: new Set([...objects.withheld, ...(isAllowed ? [] : hostsOf(unsent).map(nodeKey))]),
    nodes: { changed: hostsOf(changed), overwritten: isAllowed ? hostsOf(unsent) : [] },
  };
}

/** Whether a finding is about labels or taints that this run has offered to change. It must not block the run. */
export function isAboutNodeChange(
  { cluster, firstDeliveries: { nodes, withheld } }: ApplyRun,
  { id, hosts }: StatusFinding,
): boolean {
  const planned = cluster.rows.flatMap((row) => changedNode(row) ?? []);
  const changing = [...planned, ...(nodes?.changed ?? []), ...(nodes?.overwritten ?? [])];
  return NODE_FINDINGS.includes(id) && hosts.every((host) => changing.includes(host) || withheld.has(nodeKey(host)));
}

function parseLine(line: string): NodeChange {
  const [kind = '', host = '', change = ''] = line.split('\t');
  return { kind, host, change };
}

function hostsOf(lines: readonly NodeChange[]): readonly string[] {
  return [...new Set(lines.map(({ host }) => host))];
}

function formatLines(lines: readonly NodeChange[]): readonly string[] {
  return [...Map.groupBy(lines, ({ change }) => change)].map(
    ([change, same]) => `${hostsOf(same).join(', ')}: ${change}`,
  );
}

function mayOverwrite(run: ApplyRun, lines: readonly NodeChange[]): boolean {
  const title = 'apply has never set the labels and taints of these Nodes, which may have been edited by hand:';
  run.log.write(section(title, formatLines(lines)));
  if (run.allowsOverwriting('Change these Nodes?')) return true;
  run.log.write('They stay as they are. Describe them in the program, or run apply with --overwrite-edits.\n');
  return false;
}
