import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './node-fencing.sh';

const BASH = new BashFile(source);
const VALUES = { find_fenced: BASH.lines('find_fenced') };

/** Script lines for the last master whose API server runs, just before it stops. */
export const PAUSE_FENCING = BASH.lines('pause', VALUES);

/** Script lines for the master that remains in a restore, from 1.77 on. */
export const SET_MAINTENANCE = BASH.lines('set_maintenance');

/**
 * A step that pauses node fencing and then stops the last API server. Both are in one step, so that fencing is paused
 * only after the operator has confirmed the stop.
 *
 * @param more Additional script lines to run on the hosts before the stop.
 */
export function withFencingPaused(step: Step, ...more: readonly string[]): Step {
  return {
    ...step,
    commands: [{ on: 'host', run: [PAUSE_FENCING, ...more].join('\n') }, ...step.commands],
    back: text(
      '{back}. Remove the annotation node-manager.deckhouse.io/fencing-disable from the nodes that have kvorum.io/fencing',
      {
        back: step.back,
      },
    ),
  };
}

/** Resumes node fencing that a runbook has paused, and lists the nodes that fencing may have stopped. */
export function resumeFencing(master: string): Step {
  return {
    ...BASH.step('resume_fencing', VALUES),
    id: 'fencing',
    title: text('Node fencing is active again'),
    hosts: [master],
    expect: text(
      'All nodes are Ready. A node with fencing enabled halts when it cannot reach the API, and you must restart it manually.',
    ),
    look: 'kubectl get nodes',
    seconds: 120,
    back: text('nothing to roll back'),
    effects: [],
  };
}
