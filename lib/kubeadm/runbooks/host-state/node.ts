import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './node.sh';

const BASH = new BashFile(source);

/** The planned labels and taints, by node name. */
export type PlannedMarks = Readonly<Record<string, readonly string[]>>;

/** The JSONPath that prints a line `marks NAME|LABELS|TAINTS` for each node. */
const MARKS =
  '{range .items[*]}marks {.metadata.name}|{.metadata.labels}|{range .spec.taints[*]}{.key}={.value}:{.effect} {end}{"\\n"}{end}';

/** Shell functions that compare the labels and taints of a node with the planned ones. */
export function missingMarks(marks: PlannedMarks): string {
  // Thousands of workers have few different sets.
  const names = new Map<string, string[]>();
  for (const [name, words] of Object.entries(marks)) {
    const same = names.get(words.join(' ')) ?? [];
    if (words.length > 0) names.set(words.join(' '), same);
    same.push(`'${name}'`);
  }
  const planned = [...names].map(([words, same]) => `    ${same.join(' | ')}) echo '${words}' ;;`);
  return BASH.lines('missing_marks', { planned: planned.join('\n') });
}

/** The steps that make the host `$node` a Ready Node with its labels and taints. */
export function restoreNode(marks: PlannedMarks): readonly Step[] {
  const values = {
    read_marks: BASH.lines('read_marks', { missing_marks: missingMarks(marks), marks: MARKS }),
    find_agents: BASH.definition('find_agents'),
    flannel_subnet: BASH.definition('flannel_subnet'),
    find_stranded: BASH.definition('find_stranded'),
    find_stale_bridge: BASH.definition('find_stale_bridge'),
  };
  const common = {
    hosts: ['$node'],
    seconds: 180,
    back: text('look for the cause in `journalctl -u kubelet`, or at the end of a log in /var/log/pods'),
    effects: [],
  };
  return [
    {
      ...BASH.step('register_node'),
      ...common,
      id: 'registered',
      title: text('The host is registered as a Node'),
      expect: text('`kubectl get nodes` lists it.'),
    },
    {
      ...BASH.step('mark_node', values),
      ...common,
      id: 'role',
      title: text('The Node has its labels and taints'),
      expect: text(
        '`kubectl describe node` shows them. Pods that were scheduled meanwhile stay until you delete them.',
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
