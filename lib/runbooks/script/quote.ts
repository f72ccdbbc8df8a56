import { bashWord } from '../../core/output/bash-word';

/** A text in which variables of the shell are replaced by their values, as one word. */
export function expanded(text: string): string {
  return text.includes('$') ? `"${text}"` : bashWord(text);
}

/** Lines with a space in front, but for empty ones. Here-documents must not be moved. */
export function commented(text: string): string {
  return text
    .split('\n')
    .map((line) => `# ${line}`.trimEnd())
    .join('\n');
}
