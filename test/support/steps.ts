/**
 * Returns an `it` for tests that each start where the one before has ended. After a failure the rest fail at once, instead of
 * waiting for a cluster that is not there. `limit` is a test's own timeout, in ms.
 */
export function inSequence(): (title: string, body: () => unknown, limit?: number) => void {
  let unfinished: string | undefined;
  return (title, body, limit) =>
    it(
      title,
      async () => {
        if (unfinished !== undefined) throw new Error(`not run, because "${unfinished}" has failed`);
        unfinished = title;
        await body();
        unfinished = undefined;
      },
      limit,
    );
}
