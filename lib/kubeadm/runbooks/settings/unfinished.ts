import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import { STATE } from '../../facts/paths';
import source from './unfinished.sh';

const BASH = new BashFile(source);

/** The folder in which a master remembers the changes of its settings that have begun. */
export const UNFINISHED = `${STATE}/unfinished-settings`;

/** Lines for a master that mark this run as begun. They need the variables `plan` and `configuration`. */
export const MARK_UNFINISHED = BASH.lines('mark_unfinished', { unfinished: UNFINISHED });

/** Lines that remove the marks of this run from all masters. */
export const UNMARK_THIS_RUN = BASH.lines('unmark_this_run', { unfinished: UNFINISHED });

/** Makes a step on the operator's machine leave the mark on a master first. */
export function withMark(step: Step): Step {
  return { ...step, commands: [{ on: 'serving', run: MARK_UNFINISHED }, ...step.commands] };
}

/**
 * Removes the marks, and the files that only a reverted change has needed.
 *
 * @param waiting The folder with files that were copied, but not put in place.
 */
export function finishSettings(masters: readonly string[], waiting: string): Step {
  return {
    ...BASH.step('finish_settings', { unfinished: UNFINISHED, waiting }),
    id: 'finish',
    title: text('The masters have nothing left of an unfinished change'),
    hosts: masters,
    expect: text('The folder does not exist.'),
    look: `ls ${UNFINISHED}`,
    seconds: 60,
    back: text('only files that no component uses were removed'),
    changesHost: true,
    effects: [],
  };
}
