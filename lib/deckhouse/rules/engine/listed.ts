const MOST = 20;

/** Names for an error, the first ones when there are many. */
export function listed(names: ReadonlySet<string>): string {
  const first = [...names].slice(0, MOST).join(', ');
  return names.size <= MOST ? first : `${first} and ${names.size - MOST} more`;
}
