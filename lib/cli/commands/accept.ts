import { isOutdated } from '../../app/last-synth';
import { Lock } from '../../changes/lock/lock';
import { acceptChanges, archiveJournal, forgetClusters, rejectOutdatedSynth } from '../../tools/accept/accept-changes';
import { applyCorrections } from '../../tools/accept/corrections';
import { changeLock } from '../../tools/accept/locked-file';
import { lockPath, outputPath } from '../../tools/project/deployed-clusters';
import { UsageError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';
import { acceptOrdinary } from './accept-ordinary';

/** Updates the lock to record the clusters as the program describes them. */
export function accept(given: Args<'accept'>, out: TextSink, err: TextSink): number | Promise<number> {
  const { positionals, values } = given;
  const ways = ['journal', 'by-hand', 'forget', 'adopt', 'ordinary', 'correct'].filter(
    (name) => values[name as keyof typeof values] !== undefined,
  );
  if (ways.length > 1) throw new UsageError(`--${ways[0]} and --${ways[1]} exclude each other`);
  if (values['by-hand']?.trim() === '') throw new UsageError('--by-hand requires a reason');
  if (values.ordinary === true) return acceptOrdinary(given, out, err);
  if (values.context !== undefined && values.adopt !== true) throw new UsageError('--context requires --adopt');
  const isOld = values.forget !== true && values.correct === undefined && isOutdated(outputPath(values));
  if (isOld) {
    err.write('The program has changed since its last successful synth. The lock records the output of that synth.\n');
  }
  const journals: string[] = [];
  const isChanged = changeLock(lockPath(values), (lock) => {
    if (values.forget === true) return forgetClusters(lock, positionals);
    if (values.correct !== undefined) return applyCorrections(lock ?? Lock.EMPTY, positionals, values.correct);
    if (isOld && lock !== undefined && values.adopt !== true) rejectOutdatedSynth(lock, positionals, values);
    return acceptChanges(lock, positionals, values, journals, out);
  });
  journals.forEach(archiveJournal);
  out.write(`${lockPath(values)} ${isChanged ? 'is up to date. Commit it.' : 'stays as it is.'}\n`);
  return EXIT.ok;
}
