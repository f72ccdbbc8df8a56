import { BashFile } from '../bash-file';
import type { Machine, Step } from '../step';
import { stepId } from '../step';
import type { RunbookText } from '../text';
import { text } from '../text';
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

/** Adds a hint about the changed SSH host key to the task of providing a machine. */
export function addHostKeyHint(task: RunbookText): RunbookText {
  return text('{task} Confirm its new SSH host key when the script asks.', { task });
}
