/** How many characters of a long error are kept, at its start and at its end. */
const KEPT = 300;
const GAP = ' [...] ';

/** Cuts whole words out of the middle of a long error. Its start says what has failed, and Go puts the cause at its end. */
export function shortenError(error: string): string {
  if (error.length <= 2 * KEPT + 20) return error;
  const start = error.slice(0, KEPT + 1).replace(/ [^ ]*$/, '');
  const end = error.slice(-KEPT - 1).replace(/^[^ ]* /, '');
  return start + GAP + end;
}
