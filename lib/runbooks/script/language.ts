import { withValues } from '../../core/output/bash-source';
import type { RunbookText } from '../text';
import { text } from '../text';
import language from './language.sh';
import { expanded } from './quote';

/** What every script says. `%s` is a value. */
const ALWAYS: readonly RunbookText[] = [
  text('You are at: %s'),
  text('What the programs said: %s'),
  text('Nothing was changed.'),
  text('Nothing further is started. What was done stays done: the same command goes on from here.'),
  text('Rollback: %s'),
  text('      This cannot be undone. Type %s to go on:'),
  text('It was not confirmed.'),
  text('      it failed, and is tried again: %s'),
  text('      waits: %s'),
  text('After %s seconds it has not come true%s'),
  text('This is the step at which the run was to end.'),
  text('Nothing in the cluster had to be changed.'),
];

/**
 * The functions by which a script speaks the language of its operator.
 *
 * @param texts What it says beside that. Variables of the shell in them have their values by then.
 */
export function languageOf(texts: readonly RunbookText[]): string {
  const lines = new Map(
    [...ALWAYS, ...texts]
      .filter(({ en, ru }) => en !== '' && en !== ru)
      .map(({ en, ru }) => [en, `    ${spoken(en)}) printf '%s\\n' ${spoken(ru)} ;;`]),
  );
  return withValues(language.trimEnd(), { russian: [...lines.values()].join('\n') });
}

/** A text as a script says it: without the marks of Markdown, as one word of the shell. */
export function spoken(words: string): string {
  return expanded(words.replace(/`/g, ''));
}
