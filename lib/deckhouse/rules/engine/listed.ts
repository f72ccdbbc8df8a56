const MOST = 20;

/** Formats names for an error message, showing only the first few of a long list. */
export function formatNames(names: ReadonlySet<string>): string {
  const first = [...names].slice(0, MOST).join(', ');
  return names.size <= MOST ? first : `${first} and ${names.size - MOST} more`;
}
