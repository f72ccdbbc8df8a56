import { withValues } from '../../core/output/bash-source';
import type { RunbookText } from '../text';
import language from './language.sh';
import { quoteExpanding } from './quote';

/**
 * The shell functions that print messages in the operator's language.
 *
 * @param texts The script's own messages. Shell variables in them have their values by the time they are printed.
 */
export function languageOf(texts: readonly RunbookText[]): string {
  const lines = new Map(
    texts
      .filter(({ en, ru }) => en !== '' && en !== ru)
      .map(({ en, ru }) => [en, `    ${formatMessage(en)}) printf '%s\\n' ${formatMessage(ru)} ;;`]),
  );
  return withValues(language.trimEnd(), { russian: [...lines.values()].join('\n') });
}

/** Formats a message for a script: without Markdown markup, as one shell word. `./NAME.sh` follows KVORUM_RUN. */
export function formatMessage(words: string): string {
  return quoteExpanding(words.replace(/`\.\/([a-z-]+)\.sh`/g, '$$(runbook_command $1)').replace(/`/g, ''));
}
