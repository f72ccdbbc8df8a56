import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { downgradeConsent } from '../../tools/accept/newer-release';
import { ApplyRun, NO_CHOICES } from '../../tools/apply/apply-run';
import type { ClusterOutput } from '../../tools/apply/cluster-output';
import { synthesizeCluster } from '../../tools/apply/cluster-output';
import { takeRecordFromCluster } from '../../tools/apply/record/record-from-cluster';
import { planWithoutLock } from '../../tools/apply/record/unlocked-cluster';
import { parseTimeout } from '../../tools/project/planned-apps';
import { requireProgram } from '../../tools/project/program';
import { CommandError, UsageError } from '../../tools/system/errors';
import { invocationOf } from '../../tools/system/invocation';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** Writes the record that a cluster keeps of its last apply into the lock. */
export async function acceptFromCluster(
  { positionals, values }: Args<'accept'>,
  out: TextSink,
  err: TextSink,
): Promise<number> {
  const [name, another] = positionals;
  if (another !== undefined) throw new UsageError('--from-cluster reads one cluster at a time');
  if (values.lock !== undefined || values.output !== undefined) {
    throw new UsageError('--from-cluster uses the lock and the output of the program: leave out --lock and --output');
  }
  const program = requireProgram(values.app);
  const seconds = parseTimeout(undefined);
  const synthesize = (): Promise<ClusterOutput> => synthesizeCluster(program, seconds, name, err);
  const invocation = invocationOf(['accept', ...positionals], values, name);
  const folder = mkdtempSync(join(tmpdir(), 'kvorum-accept-'));
  try {
    // The program may fail because of the very lock that is about to be replaced.
    const cluster = await synthesizeCluster(program, seconds, name, { write: () => undefined }).catch((e: unknown) => {
      if (!(e instanceof CommandError)) throw e;
      return planWithoutLock(program, seconds, name, folder, err);
    });
    const options = { ...NO_CHOICES, ...downgradeConsent(values), context: values.context, invocation, synthesize };
    const run = new ApplyRun(cluster, options, out);
    return await run.perform(async () => {
      await takeRecordFromCluster(run);
      return EXIT.ok;
    });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
