import { withValues } from '../../core/output/bash-source';
import type { RunbookText } from '../text';
import { text } from '../text';
import language from './language.sh';
import { quoteExpanding } from './quote';

/** The messages that every script prints. `%s` is a value. */
const ALWAYS: readonly RunbookText[] = [
  text('You are at: %s'),
  text('Command output: %s'),
  text('Nothing was changed.'),
  text('Stopped. Completed steps are kept: run the same command to resume.'),
  text('Rollback: %s'),
  text('      This cannot be undone. Type %s to continue:'),
  text('It was not confirmed.'),
  text('      it failed, retrying: %s'),
  text('      it has failed %s times in the same way, retrying for %s more seconds. The output ends with:'),
  text('It failed: %s'),
  text('      waiting: %s'),
  text('Timed out after %s seconds%s'),
  text('%s is in --powered-off, but it answers'),
  text('these masters may still be running. Fix the login, or make sure that they are off and add --powered-off %s'),
  text('Stopped at the requested step.'),
  text('Nothing in the cluster had to be changed.'),
];

/**
 * The shell functions that print messages in the operator's language.
 *
 * @param texts The script's own messages. Shell variables in them have their values by the time they are printed.
 */
export function languageOf(texts: readonly RunbookText[]): string {
  const lines = new Map(
    [...ALWAYS, ...texts]
      .filter(({ en, ru }) => en !== '' && en !== ru)
      .map(({ en, ru }) => [en, `    ${formatMessage(en)}) printf '%s\\n' ${formatMessage(ru)} ;;`]),
  );
  return withValues(language.trimEnd(), { russian: [...lines.values()].join('\n') });
}

/** Formats a message for a script: without Markdown markup, as one shell word. */
export function formatMessage(words: string): string {
  return quoteExpanding(words.replace(/`/g, ''));
}
