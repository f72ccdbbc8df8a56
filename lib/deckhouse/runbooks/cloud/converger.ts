import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './converger.sh';

const BASH = new BashFile(source);

const LOOK = "kubectl get moduleconfig terraform-manager -o 'jsonpath={.spec.settings.autoConvergerEnabled}'";

/**
 * Deckhouse converges by itself each hour, and takes every change that destroys nothing for granted: it would make masters without the checks
 * of a runbook, and machines again that an operator has just deleted.
 */
export function pauseConverger(): Step {
  return {
    ...BASH.step('pause_converger'),
    id: 'converger-off',
    title: text('Deckhouse makes no machines by itself'),
    hosts: ['workstation'],
    expect: text('`false`. A GitOps controller that applies the ModuleConfig `terraform-manager` is paused.'),
    look: LOOK,
    // After a recovery, the Pods of the webhooks for ModuleConfigs have to start first.
    seconds: 900,
    back: text('set `autoConvergerEnabled` as it was'),
    effects: [],
  };
}

/** It does so again, where it did before. */
export function resumeConverger(): Step {
  return {
    ...pauseConverger(),
    ...BASH.step('resume_converger'),
    id: 'converger-on',
    title: text('Deckhouse looks after its machines again'),
    expect: text('`true`, or nothing. Where you had switched it off yourself, it stays `false`.'),
    back: text('switch it off again, until `dhctl terraform check` finds no changes'),
  };
}

/** Steps during which it rests. Once dhctl has done its part of them, another run leaves it alone. */
export function withoutConverger(steps: readonly Step[]): readonly Step[] {
  const pause = pauseConverger();
  const tasks = steps.filter(({ isByHand }) => isByHand === true).map(({ kind, hosts }) => `${kind}:${hosts[0]}`);
  const question = `${BASH.lines('unless_converged', { tasks: tasks.join(' ') })}\n${pause.question}`;
  return [{ ...pause, question }, ...steps, resumeConverger()];
}
