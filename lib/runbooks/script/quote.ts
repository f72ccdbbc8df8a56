import { quoteBashWord } from '../../core/output/bash-word';

/** Quotes a string as one shell word in which variables are expanded. */
export function quoteExpanding(text: string): string {
  return text.includes('$') ? `"${text}"` : quoteBashWord(text);
}

/** Turns each line into a shell comment. */
export function toComment(text: string): string {
  return text
    .split('\n')
    .map((line) => `# ${line}`.trimEnd())
    .join('\n');
}
