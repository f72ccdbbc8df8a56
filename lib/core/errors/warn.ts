// Several copies of the library in one process, as under a test runner, share the stream.
const GUARDED = Symbol.for('kvorum/guardedStream');

/**
 * Prints a warning to stderr.
 *
 * If printing fails (a full disk, a closed pipe), the program continues, because the warning is also in the report.
 */
export function printWarning(text: string): void {
  const { stderr } = process;
  if (!(GUARDED in stderr)) {
    Object.defineProperty(stderr, GUARDED, { value: true });
    stderr.on('error', ignore);
  }
  try {
    stderr.write(`${text}\n`);
  } catch {
    // File streams fail synchronously.
  }
}

function ignore(): void {
  // The warning is also in the report.
}
