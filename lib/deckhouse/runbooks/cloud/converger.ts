import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './converger.sh';

const BASH = new BashFile(source);

const LOOK = "kubectl get moduleconfig terraform-manager -o 'jsonpath={.spec.settings.autoConvergerEnabled}'";

const READ_MARK = BASH.lines('read_mark');

/** A `change` edits the settings of dhctl, which then differ from the machines until it has finished. */
type Purpose = 'repair' | 'change';

/**
 * Pauses Deckhouse's hourly automatic converge, which applies every non-destructive change without confirmation. It
 * would create masters without the runbook's checks, and recreate machines that an operator has just deleted.
 */
export function pauseConverger(purpose: Purpose = 'repair'): Step {
  const values =
    purpose === 'repair'
      ? { mark: 'paused', take_over: '' }
      : { mark: 'changing', take_over: BASH.lines('take_over_pause', { read_mark: READ_MARK }) };
  return {
    ...BASH.step('pause_converger', values),
    id: 'converger-off',
    title: text('Automatic converge is disabled'),
    hosts: ['workstation'],
    expect: text('`false`. If a GitOps controller applies the ModuleConfig `terraform-manager`, it must be paused.'),
    look: LOOK,
    // After a recovery, the ModuleConfig webhook Pods have to start first.
    seconds: 900,
    back: text('restore the previous value of `autoConvergerEnabled`'),
    effects: [],
  };
}

/** Resumes the automatic converge, if it was enabled before. A repair leaves it off for a change that was stopped. */
export function resumeConverger(purpose: Purpose = 'repair'): Step {
  const unlessChanging = purpose === 'repair' ? BASH.lines('unless_changing') : '';
  return {
    ...pauseConverger(),
    ...BASH.step('resume_converger', { read_mark: READ_MARK, unless_changing: unlessChanging }),
    id: 'converger-on',
    title: text('This runbook no longer pauses the automatic converge'),
    expect: text('`true`, or no output. If you had switched it off yourself before this runbook, it stays `false`.'),
    back: text('disable automatic converge again until `dhctl terraform check` finds no changes'),
  };
}

/**
 * Pauses the automatic converge around the steps of a change. A rerun does not pause it again once dhctl has finished its work in
 * those steps.
 *
 * @param last The check that has to pass before it is resumed.
 */
export function withoutConverger(steps: readonly Step[], last: Step): readonly Step[] {
  const pause = pauseConverger('change');
  const tasks = steps.filter(({ isByHand }) => isByHand === true).map(({ kind, hosts }) => `${kind}:${hosts[0]}`);
  const question = `${BASH.lines('unless_converged', { tasks: tasks.join(' ') })}\n${pause.question}`;
  return [{ ...pause, question }, ...steps, last, resumeConverger('change')];
}
