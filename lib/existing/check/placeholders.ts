import type { Diagnostic } from '../../core/errors/diagnostic';
import { EXISTING } from '../codes';
import type { FilePlace } from '../source-text';

// What envsubst, Flux, Helm and Jinja replace. `$(VAR)` is not among them: Kubernetes expands it.
const PLACEHOLDER = /\$\{[A-Za-z_]|\$[A-Z_][A-Z\d_]{2}|\{\{.{0,500}?\}\}/;

/** Whether a problem is about a one-line value that some tool replaces before the file is used. */
export function isAboutPlaceholder({ type, file, span }: Diagnostic<FilePlace>): boolean {
  // A password may contain the same characters, and a file that cannot be parsed stays an error.
  if (type === EXISTING.plainSecret || type === EXISTING.syntax || type === EXISTING.tooLarge) return false;
  const value = file.text.slice(span.start, span.end);
  return !value.includes('\n') && PLACEHOLDER.test(value);
}
