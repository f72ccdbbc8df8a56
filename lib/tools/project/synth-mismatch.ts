import { compareSources } from '../../app/last-synth';
import type { Change } from '../../changes/change';
import { describeChange, runbooksIn } from '../../changes/change-report';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isOfConstructs } from '../../changes/lock/record-parts';
import { quoteBashWord } from '../../core/output/bash-word';
import { digestOfCluster } from '../../changes/lock/revision';
import { compareClusters } from '../../plan/compare-clusters';
import { CommandError } from '../system/errors';
import type { SynthesizedCluster } from './deployed-clusters';
import { recordsBelow, readPlan } from './deployed-clusters';
import type { PlannedApp } from './planned-apps';

/** A cluster for which the same sources gave different results in the last synth and in the command's own run. */
export interface SynthMismatch {
  /** The name of the cluster. */
  readonly name: string;
  /** The output folder of the last synth. */
  readonly output: string;
  /** From the last synth to this run; undefined if this run does not have the cluster. */
  readonly differences: readonly Change[] | undefined;
  /** From the lock to the last synth. */
  readonly changes: readonly Change[];
}

/**
 * Compares the command's own run of a program with the last synth, which may have had other variables and arguments. It
 * finds nothing if the sources or the library may have changed since.
 *
 * @param names The clusters to compare; empty for all.
 */
export function compareWithLastSynth(apps: readonly PlannedApp[], names: readonly string[]): readonly SynthMismatch[] {
  const outputs = new Set(apps.filter(({ isOfLock }) => isOfLock).map(({ places }) => places.output));
  const hasSameSources = compareSources();
  return [...outputs].flatMap((output) => {
    const writers = apps.filter(({ places }) => places.output === output);
    try {
      const clusters = recordsBelow(output)
        .filter(({ name }) => names.length === 0 || names.includes(name))
        .filter(({ folder, wanted }) => hasSameSources(isOfConstructs(wanted) ? output : folder) === true);
      return clusters.flatMap((cluster) => compareCluster(writers, cluster) ?? []);
    } catch (e) {
      // The command does not need the old output, so a damaged one must not stop it.
      if (e instanceof CommandError) return [];
      throw e;
    }
  });
}

/** Explains mismatches, and what to do about them. */
export function describeMismatches(mismatches: readonly SynthMismatch[]): string {
  const lines = mismatches.map(({ name, differences: [first, ...others] = [] }) => {
    if (first === undefined) return `  ${name}: only the last synth has this cluster, and changes it`;
    return `  ${name}: ${describeChange(first)}${others.length === 0 ? '' : `, and ${others.length} more`}`;
  });
  const options = new Set(mismatches.map(({ output }) => `\`--output ${quoteBashWord(output)}\``));
  return [
    'The sources are unchanged, but this run of the program differs from the last synth (last synth -> this run):',
    ...lines,
    'The synth probably had other variables, arguments or input files. Run this command with the same ones',
    `(arguments belong in \`app\` of cdk8s.yaml), or use the output of the synth with ${[...options].join(' and ')}.`,
  ].join('\n');
}

/** @param apps The apps of this run that write to the folder of the cluster. */
function compareCluster(apps: readonly PlannedApp[], last: SynthesizedCluster): SynthMismatch | undefined {
  const { name, wanted } = last;
  const app = apps.find(({ clusters }) => clusters.some((cluster) => cluster.name === name)) ?? apps[0];
  if (app === undefined) return undefined;
  const deployed = app.lock?._moved(name, wanted.moved ?? {}).record;
  const mismatch = {
    name,
    output: app.places.output,
    changes: deployed === undefined ? [] : compareClusters(deployed, wanted),
  };
  const rerun = app.clusters.find((cluster) => cluster.name === name);
  // A program may be run once for each cluster. The other clusters matter only if the last synth changes them.
  if (rerun === undefined) return mismatch.changes.length === 0 ? undefined : { ...mismatch, differences: undefined };
  if (rerun.wanted.library !== wanted.library || isExplainedByLock(last, rerun, deployed)) return undefined;
  const differences = compareClusters(wanted, rerun.wanted);
  return differences.length === 0 ? undefined : { ...mismatch, differences };
}

/** The output also depends on the lock while a runbook is pending, and in the defaults that only a new cluster gets. */
function isExplainedByLock(
  last: SynthesizedCluster,
  rerun: SynthesizedCluster,
  deployed: ClusterRecord | undefined,
): boolean {
  const lastPlan = readPlan(last.folder);
  if (lastPlan?.deployed === (deployed && digestOfCluster(deployed))) return false;
  // The lock decides which objects are in a record of single constructs.
  if (isOfConstructs(last.wanted)) return true;
  if (last.wanted.defaulted !== undefined && deployed !== undefined) return true;
  const rerunPlan = readPlan(rerun.folder);
  return runbooksIn([...(lastPlan?.changes ?? []), ...(rerunPlan?.changes ?? [])]).length > 0;
}
