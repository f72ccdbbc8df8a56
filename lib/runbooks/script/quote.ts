import { bashWord } from '../../core/output/bash-word';

/** Quotes a string as one shell word in which variables are expanded. */
export function expanded(text: string): string {
  return text.includes('$') ? `"${text}"` : bashWord(text);
}

/** Turns each line into a shell comment. */
export function commented(text: string): string {
  return text
    .split('\n')
    .map((line) => `# ${line}`.trimEnd())
    .join('\n');
}
