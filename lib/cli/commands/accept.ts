import { join } from 'node:path';

import { isOutdated } from '../../app/last-synth';
import { Lock } from '../../changes/lock/lock';
import { acceptChanges, archiveJournal, forgetClusters, rejectOutdatedSynth } from '../../tools/accept/accept-changes';
import { applyCorrections } from '../../tools/accept/corrections';
import { changeLock, reportAfterwards } from '../../tools/accept/locked-file';
import { downgradeConsent, rejectNewerLock } from '../../tools/accept/newer-release';
import { rejectSharedEntries } from '../../tools/accept/single-constructs';
import { clustersBelow } from '../../tools/project/deployed-clusters';
import type { ClusterPlaces } from '../../tools/project/output-places';
import { clustersAt, withClusterPlaces } from '../../tools/project/output-places';
import { CommandError, UsageError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';
import { acceptFromCluster } from './accept-from-cluster';
import { acceptOrdinary } from './accept-ordinary';

type Values = Args<'accept'>['values'];

/** Updates the lock to record the clusters as the program describes them. */
export function accept(given: Args<'accept'>, out: TextSink, err: TextSink): number | Promise<number> {
  const { positionals, values } = given;
  const ways = ['journal', 'by-hand', 'forget', 'adopt', 'ordinary', 'correct', 'from-cluster'].filter(
    (name) => values[name as keyof typeof values] !== undefined,
  );
  if (ways.length > 1) throw new UsageError(`--${ways[0]} and --${ways[1]} exclude each other`);
  if (values['by-hand']?.trim() === '') throw new UsageError('--by-hand requires a reason');
  if (values.only !== undefined && values['by-hand'] === undefined) throw new UsageError('--only requires --by-hand');
  if (values.ordinary === true) return acceptOrdinary(given, out, err);
  if (values['from-cluster'] === true) return acceptFromCluster(given, out, err);
  if (values.context !== undefined && values.adopt !== true)
    throw new UsageError('--context requires --adopt or --from-cluster');
  if (values.forget === true && positionals.length === 0) throw new UsageError('--forget requires names of clusters');
  if (!readsOutput(values) && values.lock !== undefined) {
    return acceptAt([{ lock: values.lock, output: '', names: positionals }], values, out, err);
  }
  return withClusterPlaces(values, positionals, err, (places) =>
    acceptAt(
      values.adopt === true || positionals.length > 0 ? places : withoutUnlockedConstructs(places),
      values,
      out,
      err,
    ),
  );
}

function readsOutput({ forget, correct }: Values): boolean {
  return forget !== true && correct === undefined;
}

/** Another app's single constructs must not get in the way of a cluster until somebody adopts them. */
function withoutUnlockedConstructs(places: readonly ClusterPlaces[]): readonly ClusterPlaces[] {
  const locked = places.filter(({ lock, names, constructs = [] }) =>
    names.some((name) => !constructs.some((one) => one.name === name) || Lock.read(lock)?.cluster(name) !== undefined),
  );
  return locked.length === 0 ? places : locked;
}

function namesAt({ output, names }: ClusterPlaces): readonly string[] {
  return names.length > 0 ? names : clustersBelow(output).map(({ name }) => name);
}

/** @throws CommandError if a cluster that was asked for has no output. */
function reportMissingOutput({ output, names, planned = [] }: ClusterPlaces, err: TextSink): void {
  const written = new Set(clustersBelow(output).map(({ name }) => name));
  const missing = planned.filter((name) => !written.has(name) && (names.length === 0 || names.includes(name)));
  if (missing.length === 0) return;
  const problem = `${output} has no output of ${missing.join(', ')}`;
  const fix = `run the program first. Without the secrets, run it with KVORUM_PREVIEW=1, and add \`--output ${join('preview', output)}\``;
  if (names.length > 0 || written.size === 0) throw new CommandError(`${problem}: ${fix}`);
  err.write(`${problem}, so the lock stays as it is for ${missing.length === 1 ? 'that cluster' : 'those'}: ${fix}.\n`);
}

function acceptAt(places: readonly ClusterPlaces[], values: Values, out: TextSink, err: TextSink): number {
  if (readsOutput(values)) {
    rejectSharedEntries(
      places.flatMap(({ lock, names, constructs = [] }) =>
        constructs.filter(({ name }) => names.includes(name)).map((one) => ({ ...one, lock })),
      ),
    );
  }
  if (places.length > 1 && (values.context !== undefined || values.correct !== undefined)) {
    const option = values.context === undefined ? '--correct' : '--context';
    const names = places.flatMap((one) => one.names).join(' or ');
    throw new UsageError(`${option} applies to a single cluster: name ${names}`);
  }
  if (readsOutput(values)) for (const place of places) reportMissingOutput(place, err);
  // A wrong name must not be noticed only after the first lock has changed.
  if (places.length > 1 && readsOutput(values)) clustersAt(places);
  const usesLastSynth = ({ output, constructs = [] }: ClusterPlaces): boolean =>
    readsOutput(values) && (constructs.length === 0 || clustersBelow(output).length > 0);
  const outdated = new Set(places.filter((place) => usesLastSynth(place) && isOutdated(place.output, namesAt(place))));
  if (outdated.size > 0) {
    err.write('The program has changed since its last successful synth. The lock records the output of that synth.\n');
  }
  for (const [path, ofLock] of Map.groupBy(places, ({ lock }) => lock)) {
    const journals: string[] = [];
    const change = (lock: Lock | undefined, place: ClusterPlaces, held: TextSink): Lock => {
      const { names, output, constructs } = place;
      const options = { ...values, output, constructs, lock: path };
      if (values.forget === true) return forgetClusters(lock, names);
      if (values.correct !== undefined) return applyCorrections(lock ?? Lock.EMPTY, names, values.correct);
      if (outdated.has(place) && lock !== undefined && values.adopt !== true) rejectOutdatedSynth(lock, names, options);
      return acceptChanges(lock, names, options, journals, held);
    };
    const isChanged = reportAfterwards(out, (held) =>
      changeLock(path, (lock) => {
        rejectNewerLock(lock, path, downgradeConsent(values));
        return ofLock.reduce((next, place) => change(next, place, held), lock)!;
      }),
    );
    journals.forEach(archiveJournal);
    out.write(`${path} ${isChanged ? 'is up to date. Commit it.' : 'stays as it is.'}\n`);
  }
  return EXIT.ok;
}
