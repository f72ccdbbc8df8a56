import type { RunbookText } from '../../../runbooks/text';
import { joinNames, text } from '../../../runbooks/text';

/** What one converge does to machines. */
export interface ConvergeTask {
  /** `create` covers machines that dhctl does not know yet, for which it needs no confirmation. `delete` is for masters. */
  readonly action: 'create' | 'replace' | 'delete' | 'delete workers';
  /** The machines that it may change. */
  readonly now: RunbookText;
  /** The masters that must wait for the checks of the runbook. */
  readonly later?: readonly string[];
}

/** A task, followed by each prompt of `dhctl converge` with its right answer. A no to some of them turns a safeguard off. */
export function withAnswers(task: RunbookText, { action, now, later = [] }: ConvergeTask): RunbookText {
  const verb = action.startsWith('delete') ? 'DELETE' : 'CHANGE';
  const answers = [
    text(
      'master names and their addresses, or a warning about SSH hosts: `y`. If a pair is wrong, press Ctrl-C: after `n`, dhctl continues without its checks',
    ),
    ...(action === 'delete' ? [text('the number of masters can break the cluster: `y`')] : []),
    text('{verb} objects, for {names}: `y`. The prompt names no machine: read the heading above its plan', {
      verb,
      names: now,
    }),
    ...(later.length === 0
      ? []
      : [
          text(
            '{verb} objects, for {names}: `n`, even if dhctl then reports an error. Each gets its own converge, after the checks of this runbook',
            { verb, names: joinNames(later) },
          ),
        ]),
    text('wait for another master to be ready: `y`'),
    text('retry a drain that has timed out: `y`, and find out which Pod blocks it. A master has left etcd by then'),
    text('continue without a full drain: `n`, and find out which Pod blocks it'),
    text('any other machine, a node template, or taking a single master through three: `n`'),
    text('anything else: press Ctrl-C'),
  ];
  const heading = text('{task} Answer its prompts:', { task });
  const inLanguage = (language: keyof RunbookText): string =>
    [heading[language], ...answers.map((answer) => `- ${answer[language]}`)].join('\n');
  return { en: inLanguage('en'), ru: inLanguage('ru') };
}
