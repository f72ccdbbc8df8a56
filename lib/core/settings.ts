/** An environment variable. An empty one counts as not set. */
export function setting(name: string): string | undefined {
  const value = process.env[name];
  return value === '' ? undefined : value;
}

/** Whether an environment variable is set to anything but `0` or `false`. */
export function isSwitchedOn(name: string): boolean {
  return !['0', 'false'].includes(setting(name) ?? '0');
}
