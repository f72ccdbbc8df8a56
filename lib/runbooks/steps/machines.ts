import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { Machine, Step } from '../step';
import { stepId } from '../step';
import type { RunbookText } from '../text';
import { extractBashMessages, text } from '../text';
import source from './machines.sh';

const BASH = new BashFile(source);

/**
 * The manual step that provides a machine for the host: a new one, or the old one after a repair.
 *
 * @param expect What the operator does.
 * @param isReady The check that runs on the host and prints yes once it is installed.
 */
export function provideMachine(machine: Machine, expect: RunbookText, isReady = 'echo yes'): Step {
  return {
    ...BASH.step('provide_machine', { is_ready: isReady }),
    id: stepId('machine', machine),
    title: text('The machine is up and reachable'),
    hosts: [machine.name],
    expect,
    isByHand: true,
    seconds: 7200,
    back: text('the cluster works without this machine, but has fewer spare members'),
    effects: [{ type: 'provide', host: machine.name }],
  };
}

/**
 * In a cloud, lets the script do a step in which the operator would provide a machine. The host must have left the cluster.
 * The script asks before it deletes the old machine, and only waits if the operator declines.
 */
export function offerNewMachine({ parts }: RunbookCluster, step: Step): Step {
  if (parts.machineScript === undefined) return step;
  const command = `../${parts.machineScript} --lost --replace ${step.hosts[0]}`;
  const interactive = BASH.lines('replace_machine', { script: parts.machineScript });
  return {
    ...step,
    question: `${BASH.lines('unless_lost')}\n${step.question}`,
    interactive,
    messages: extractBashMessages(interactive),
    isByHand: false,
    expect: addHostKeyHint(
      text(
        'The script asks whether to delete the old machine, and runs `{command}`. The etcd disk is kept, unless the host moves to another zone.',
        { command },
      ),
    ),
  };
}

/** Adds a hint about the changed SSH host key to the task of providing a machine. */
export function addHostKeyHint(task: RunbookText): RunbookText {
  return text(
    '{task} Then confirm its new SSH host key: the script asks in a terminal, and otherwise prints the command.',
    { task },
  );
}
