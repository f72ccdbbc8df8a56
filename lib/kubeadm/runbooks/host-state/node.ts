import { BashFile } from '../../../runbooks/bash-file';
import { LIST_STALE_ADDRESSES } from '../../../runbooks/status/questions/questions';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import { isReservedLabel } from '../../facts/node-labels';
import source from './node.sh';
import marksSource from './node-marks.sh';

const BASH = new BashFile(source);
const MARKS_BASH = new BashFile(marksSource);

const COMPARING = ['has_mark', 'missing_marks'].map((name) => MARKS_BASH.definition(name));

/** Shell functions that compare and change the labels and taints of Nodes. */
export const MARK_FUNCTIONS = [
  ...COMPARING,
  MARKS_BASH.definition('mark_changes'),
  MARKS_BASH.definition('set_marks'),
].join('\n');

/** The planned labels and taints, by node name. */
export type PlannedMarks = Readonly<Record<string, readonly string[]>>;

/** The JSONPath that prints a line `marks NAME|LABELS|TAINTS` for each node. */
const MARKS =
  '{range .items[*]}marks {.metadata.name}|{.metadata.labels}|{range .spec.taints[*]}{.key}={.value}:{.effect} {end}{"\\n"}{end}';

/** Shell functions that find the planned labels and taints that a node lacks. */
export function missingMarks(marks: PlannedMarks): string {
  const present = Object.entries(marks).map(
    ([name, words]) => [name, words.filter((mark) => !isAbsence(mark))] as const,
  );
  return [plannedMarks(Object.fromEntries(present)), ...COMPARING].join('\n');
}

function isAbsence(mark: string): boolean {
  return mark.endsWith('-');
}

function plannedMarks(marks: PlannedMarks): string {
  // Thousands of workers have few different sets.
  const names = new Map<string, string[]>();
  for (const [name, words] of Object.entries(marks)) {
    const same = names.get(words.join(' ')) ?? [];
    if (words.length > 0) names.set(words.join(' '), same);
    same.push(`'${name}'`);
  }
  const planned = [...names].map(([words, same]) => `    ${same.join(' | ')}) echo '${words}' ;;`);
  return BASH.definition('planned_marks', { planned: planned.join('\n') });
}

/** @param removesJoinMarks Whether the labels and taints of the host's join are removed, unless they are planned. */
function markNode(marks: PlannedMarks, host: string, removesJoinMarks: boolean): Step {
  const step = BASH.step('mark_node', {
    read_join_marks: removesJoinMarks ? BASH.lines('read_join_marks') : '',
    read_marks: BASH.lines('read_marks', { functions: `${plannedMarks(marks)}\n${MARK_FUNCTIONS}`, marks: MARKS }),
  });
  return {
    ...step,
    commands: [...(removesJoinMarks ? BASH.commandsOf('read_join_marks') : []), ...step.commands],
    ...onNode(host),
    id: 'role',
    title: text('The Node has its labels and taints'),
    expect: text('`kubectl describe node` shows them. Pods that were scheduled meanwhile stay until you delete them.'),
  };
}

function onNode(host: string): Pick<Step, 'hosts' | 'seconds' | 'back' | 'effects'> {
  const back = text('look for the cause in `journalctl -u kubelet`, or at the end of a log in /var/log/pods');
  return { hosts: [host], seconds: 180, back, effects: [] };
}

/** Gives a host that has joined what only the API can set. There is no step if no host needs that. */
export function markNewNode(marks: PlannedMarks, machine: Machine): readonly Step[] {
  const needsApi = Object.values(marks).some((words) => words.some((mark) => isAbsence(mark) || isReservedLabel(mark)));
  return needsApi ? [{ ...markNode(marks, machine.name, false), id: stepId('mark', machine) }] : [];
}

/** The steps that make the host `$node` a Ready Node with its labels and taints. */
export function restoreNode(marks: PlannedMarks, removesJoinMarks: boolean): readonly Step[] {
  const values = {
    find_agents: BASH.definition('find_agents'),
    flannel_subnet: BASH.definition('flannel_subnet'),
    find_stranded: BASH.definition('find_stranded'),
    list_stale_addresses: LIST_STALE_ADDRESSES,
    find_stale_bridge: BASH.definition('find_stale_bridge'),
  };
  const common = onNode('$node');
  return [
    {
      ...BASH.step('register_node'),
      ...common,
      id: 'registered',
      title: text('The host is registered as a Node'),
      expect: text('`kubectl get nodes` lists it.'),
    },
    markNode(marks, '$node', removesJoinMarks),
    {
      ...BASH.step('clean_bridge', values),
      ...common,
      id: 'bridge',
      title: text('The bridge cni0 has no stale address'),
      expect: text(
        'Its first address is FLANNEL_SUBNET of /run/flannel/subnet.env. Without flannel, there is nothing to do.',
      ),
    },
    {
      ...BASH.step('reset_network', values),
      ...common,
      id: 'network',
      title: text('The Pod network is set up on the host'),
      expect: text('New Pods start on the host. This is only needed if they do not.'),
    },
    {
      ...BASH.step('node_reports', values),
      ...common,
      id: 'ready',
      title: text('The Node is Ready'),
      expect: text('`kubectl get nodes` shows it as `Ready`.'),
    },
  ];
}
