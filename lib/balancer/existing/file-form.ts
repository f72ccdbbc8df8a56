import type { Diagnostic } from '../../core/errors/diagnostic';
import { encodingOf } from '../../core/values/saved-text';
import { BALANCER_FILE } from './codes';
import type { LinePlace } from './config-notes';

/** Something that editors leave in a file, and that its reader tolerates but its program does not. */
interface BadForm {
  readonly pattern: RegExp;
  readonly message: string;
  readonly fix: string;
}

const SAVE_AS_UTF_8 = 'save the file as UTF-8, without a byte order mark';

const FOR_BOTH: readonly BadForm[] = [
  { pattern: /^[ \t]*\ufeff/m, message: 'the line starts with a byte order mark', fix: SAVE_AS_UTF_8 },
  { pattern: /^[ \t]*[\w.-]*\u00a0/m, message: 'the line has a non-breaking space', fix: 'replace it with a space' },
  {
    pattern: /\r[ \t]*[^\s#]/,
    message: 'the line ends with a carriage return alone, so the following text is lost',
    fix: 'save the file with LF or CRLF',
  },
];

const BAD_FORMS: Readonly<Record<'haproxy' | 'keepalived', readonly BadForm[]>> = {
  haproxy: [
    ...FOR_BOTH,
    { pattern: /\0/, message: 'the line has a NUL character', fix: 'remove it' },
    { pattern: /[^\n]$/, message: 'the last line has no line feed', fix: 'end the file with a line feed' },
  ],
  keepalived: FOR_BOTH,
};

/**
 * Finds the encodings, line ends and invisible characters with which a program cannot read its configuration.
 *
 * @param bytes The file as it is saved.
 * @param text The decoded file, without its byte order mark.
 */
export function validateFileForm(
  program: keyof typeof BAD_FORMS,
  bytes: Buffer,
  text: string,
): readonly Diagnostic<LinePlace>[] {
  const at = (start: number, message: string, fix: string): Diagnostic<LinePlace> => ({
    type: BALANCER_FILE.badForm,
    details: { message: `${program} cannot read the file: ${message}`, fix },
    span: { words: [], start, end: start + 1 },
  });
  const problems = BAD_FORMS[program].flatMap(({ pattern, message, fix }) => {
    const start = text.search(pattern);
    return start < 0 ? [] : at(start, message, fix);
  });
  if (encodingOf(bytes) !== 'utf-8') problems.push(at(0, 'it is saved as UTF-16', SAVE_AS_UTF_8));
  if (bytes.toString('utf8', 0, 3) === '\ufeff')
    problems.push(at(0, 'it starts with a byte order mark', SAVE_AS_UTF_8));
  return problems;
}
