import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { show } from '../core/errors/format';
import { HAPROXY } from './codes';

/** Keywords that start a new haproxy section. */
export const SECTIONS: readonly string[] = [
  ...['global', 'defaults', 'frontend', 'backend', 'listen', 'peers', 'resolvers', 'userlist', 'mailers', 'program'],
  ...['cache', 'ring', 'log-forward', 'http-errors', 'fcgi-app', 'crt-store', 'traces', 'acme'],
];

/** The options that select the type of health check. The last one in a section applies. */
export const CHECK_TYPES: readonly string[] = [
  ...['httpchk', 'ssl-hello-chk', 'tcp-check', 'smtpchk', 'ldap-check', 'mysql-check', 'pgsql-check'],
  ...['redis-check', 'spop-check', 'external-check'],
];

/** The keywords of the lines that select them. */
export const CHECK_OPTIONS = CHECK_TYPES.map((name) => `option ${name}`);

/** Keywords whose second word tells them apart. */
const PAIRS: readonly string[] = ['option', 'timeout', 'monitor', 'stats', 'no'];

/** The keyword of a line: its first word, or its first two. */
export function keywordOf(line: string): string {
  const [first = '', second = ''] = line.trim().split(/\s+/);
  if (first === 'no') return keywordOf(line.trim().slice(2));
  return PAIRS.includes(first) ? `${first} ${second}` : first;
}

/**
 * Validates the extra lines of an haproxy section.
 *
 * @param fields The keywords that have a field in the model.
 * @param property The property that holds the lines.
 */
export function validateExtraLine(
  extra: readonly string[] | undefined,
  fields: readonly string[],
  property: string,
): readonly Diagnostic[] {
  return (extra ?? []).flatMap((line, i) => {
    const at = `${property}.extra[${i}]`;
    const keyword = keywordOf(line);
    if (SECTIONS.includes(keyword)) {
      const more = { given: show(line), fix: 'define the section with the model' };
      return [problem(HAPROXY.badLine, at, `the line begins a section ${keyword}`, more)];
    }
    if (keyword.startsWith('.')) {
      const more = { given: show(line), fix: 'remove the condition: use conditions in your program instead' };
      return [problem(HAPROXY.badLine, at, 'the line is a conditional directive, which affects the whole file', more)];
    }
    // An unclosed quote would swallow the following lines.
    if (hasOpenQuote(line)) {
      const more = { given: show(line), fix: 'close the quote' };
      return [problem(HAPROXY.badLine, at, 'the line has an unclosed quote', more)];
    }
    if (!fields.includes(keyword)) return [];
    const fix = `use the field ${keyword.includes(' ') ? keyword.replace(' ', '.') : keyword}`;
    return [problem(HAPROXY.badLine, at, `kvorum already generates ${keyword}`, { given: show(line), fix })];
  });
}

function hasOpenQuote(line: string): boolean {
  let open = '';
  for (let i = 0; i < line.length; i++) {
    const char = line.charAt(i);
    if (char === '\\' && open !== "'") i++;
    else if (open === '' && char === '#') return false;
    else if (open === '' && (char === '"' || char === "'")) open = char;
    else if (char === open) open = '';
  }
  return open !== '';
}
