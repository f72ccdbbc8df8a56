import { ApplyRun, NO_CHOICES } from '../../tools/apply/apply-run';
import type { ClusterOutput } from '../../tools/apply/cluster-output';
import { synthesizeCluster } from '../../tools/apply/cluster-output';
import { takeRecordFromCluster } from '../../tools/apply/record/record-from-cluster';
import { parseTimeout } from '../../tools/project/planned-apps';
import { requireProgram } from '../../tools/project/program';
import { UsageError } from '../../tools/system/errors';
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
  const synthesize = (): Promise<ClusterOutput> => synthesizeCluster(program, parseTimeout(undefined), name, err);
  const invocation = invocationOf(['accept', ...positionals], values, name);
  const run = new ApplyRun(await synthesize(), { ...NO_CHOICES, context: values.context, invocation, synthesize }, out);
  return run.perform(async () => {
    await takeRecordFromCluster(run);
    return EXIT.ok;
  });
}
