import fs from 'node:fs';

/** Calls that change something on disk. */
const CHANGES = [
  'openSync',
  'writeFileSync',
  'fchmodSync',
  'fsyncSync',
  'closeSync',
  'mkdirSync',
  'chmodSync',
  'renameSync',
  'unlinkSync',
  'rmdirSync',
  'rmSync',
] as const;

/** What happens from the n-th change on. */
export interface Failure {
  readonly at: number;
  /** `kill`: nothing more is done, as after SIGKILL. Otherwise the code with which this one change fails. */
  readonly how: 'kill' | 'ENOSPC' | 'EIO' | 'EXDEV';
  /** Which changes count, by the path they are given; all by default. */
  readonly counts?: (method: string, path: string) => boolean;
}

/**
 * Lets the file system fail under a call.
 *
 * @returns Whether there were as many changes; and what the call threw.
 */
export function underFailure(
  { at, how, counts = () => true }: Failure,
  call: () => void,
): { reached: boolean; error?: unknown } {
  let count = 0;
  const opened = new Set<unknown>();
  const spies = CHANGES.map((method) => {
    const original = fs[method] as (...args: unknown[]) => unknown;
    const spy = jest.spyOn(fs, method as 'openSync');
    spy.mockImplementation(((...args: unknown[]) => {
      // What is only read does not count.
      if (method === 'openSync' && (args[1] === undefined || args[1] === 'r')) return original(...args);
      if (method === 'closeSync' && !opened.delete(args[0])) return original(...args);
      const isCounted = counts(method, String(args[0]));
      if (isCounted) count += 1;
      const isDead = how === 'kill' && count >= at;
      if (isDead || (isCounted && count === at)) {
        // A file may be half written.
        if (isDead && count === at && method === 'writeFileSync') {
          const content = Buffer.from(args[1] as Uint8Array);
          fs.writeSync(args[0] as number, content.subarray(0, content.length >> 1));
        }
        throw Object.assign(new Error(how), { code: how, path: typeof args[0] === 'string' ? args[0] : undefined });
      }
      const result = original(...args);
      if (method === 'openSync') opened.add(result);
      return result;
    }) as never);
    return spy;
  });
  try {
    call();
    return { reached: count >= at };
  } catch (error) {
    return { reached: count >= at, error };
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
