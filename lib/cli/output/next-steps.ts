import { describeChange, describeRunbookConflict, isForPerson, runbooksIn } from '../../changes/change-report';
import { isOfConstructs } from '../../changes/lock/record-parts';
import { quoteBashWord } from '../../core/output/bash-word';
import { compareClusters } from '../../plan/compare-clusters';
import { stopsSynth } from '../../plan/stopping-rows';
import type { ComparedCluster } from '../../tools/project/deployed-clusters';
import type { ProgramPlaces } from '../../tools/project/planned-apps';

/** A cluster of a plan, and where its program keeps its files. */
export interface PlacedCluster extends ComparedCluster {
  readonly places: ProgramPlaces;
  /** Whether the program is unchanged, and the library tracks fields that the lock does not have yet. */
  readonly hasNewFields: boolean;
  /** Whether the plan comes from running the program with its own lock, as `kvorum apply` does. */
  readonly canApply: boolean;
}

/** The command that records something in the lock. */
export function acceptCommand({ lock, output }: ProgramPlaces, ...words: readonly string[]): string {
  const options = [
    ...(output === 'kvorum.out' ? [] : ['--output', output]),
    ...(lock === 'kvorum.lock.json' ? [] : ['--lock', lock]),
  ];
  return `\`${['npx kvorum accept', ...words, ...options].join(' ')}\``;
}

/** Without `--output`, `accept` takes single constructs from the program, so it works while their synth stops. */
export function acceptConstructsCommand({ lock }: ProgramPlaces, ...words: readonly string[]): string {
  return acceptCommand({ lock, output: 'kvorum.out' }, ...words);
}

const ON_TRUST = 'Make sure that the values that are not compared match the cluster: the lock records them unchecked.';

/** What to do after a plan, one step per line. Empty if nothing changes. */
export function nextSteps(clusters: readonly PlacedCluster[]): readonly string[] {
  const changed = clusters.filter(({ changes }) => changes.length > 0);
  const refusing = changed.filter(({ changes }) => changes.some(({ effect }) => effect === 'refused'));
  if (refusing.length > 0) return [`Revert the refused changes to ${refusing.map(({ name }) => name).join(' and ')}.`];
  const whole = changed.filter(({ wanted }) => !isOfConstructs(wanted));
  const isUnchecked = changed.some(({ changes }) => changes.some(({ effect }) => effect === 'not compared'));
  return [
    ...(isUnchecked ? [ON_TRUST] : []),
    ...changed.flatMap(commandSteps),
    ...whole.filter(({ canApply }) => canApply).flatMap(applySteps),
    ...manualSteps(whole.filter(({ canApply }) => !canApply)),
    ...changed.filter(({ wanted }) => isOfConstructs(wanted)).flatMap(constructSteps),
  ];
}

function constructSteps({ name, deployed, wanted, places }: PlacedCluster): readonly string[] {
  const record = acceptConstructsCommand(places, quoteBashWord(name));
  const stopping = compareClusters(deployed, wanted).filter((row) => stopsSynth(row, deployed));
  if (stopping.length === 0) return [`Merge, run the program, apply its manifests, and record it: ${record}.`];
  return [
    `Prepare the cluster by hand for ${stopping.map(describeChange).join('; ')}. Single constructs have no runbooks, so the synth stops until you run ${record}.`,
    'Merge with the lock, run the program, and apply its manifests.',
  ];
}

/** The commands for changes that nothing delivers. */
function commandSteps({ name, changes, canApply }: PlacedCluster): readonly string[] {
  const byCommand = Map.groupBy(
    changes.filter(
      (change) =>
        (isForPerson(change) || (change.delivery === 'interactive' && !canApply)) && change.command !== undefined,
    ),
    ({ command, nextCommand }) =>
      [command, nextCommand]
        .flatMap((words) => (words ? `\`${words.map(quoteBashWord).join(' ')}\`` : []))
        .join(', then '),
  );
  return [...byCommand].map(
    ([command, rows]) =>
      `No apply makes this change to ${name}: ${rows.map(describeChange).join('; ')}. Use ${command}.`,
  );
}

function applySteps(cluster: PlacedCluster): readonly string[] {
  const { name, changes, plan } = cluster;
  const [runbook, ...others] = runbooksIn(changes);
  if (others.length > 0) return runbookSteps(cluster);
  const step = `Merge, and run \`npx kvorum apply ${quoteBashWord(name)}\``;
  if (runbook === undefined) return [`${step}.`];
  if (typeof plan?.runbooks[runbook] === 'string') return [`${step}: it runs the runbook ${runbook}.`];
  return [...runbookSteps(cluster), `${step}.`];
}

/** The steps of `kvorum apply`, for an output folder without its program. */
function manualSteps(changed: readonly PlacedCluster[]): readonly string[] {
  const waiting = changed.flatMap(runbookSteps);
  if (waiting.length > 0)
    return ['Merge, run the program, and apply its output: what needs a runbook is held back.', ...waiting];
  const commands = [...new Set(changed.map(({ places }) => acceptCommand(places)))];
  if (commands.length === 0) return [];
  const hasHostUpdate = changed.some(({ changes }) => changes.some(({ effect }) => effect === 'needs apply.sh'));
  const hosts = hasHostUpdate ? ' run apply.sh as BOOT.md describes,' : '';
  return [`Merge, run the program, apply its output,${hosts} and record it: ${commands.join(', ')}.`];
}

function runbookSteps({ name, changes, plan, places }: PlacedCluster): readonly string[] {
  const [runbook] = runbooksIn(changes);
  if (runbook === undefined) return [];
  const conflict = describeRunbookConflict(name, changes);
  if (conflict !== undefined) return [`${conflict}. Each change needs its own merge.`];
  const isByHand = plan !== undefined && typeof plan.runbooks[runbook] !== 'string';
  const done = acceptCommand(places, name, ...(isByHand ? ["--by-hand 'REASON'"] : []));
  return [
    isByHand
      ? `Make the change ${runbook} of ${name} by hand, then record it: ${done}.`
      : `Run ${places.output}/${name}/runbooks/${runbook}.md, then record it: ${done}.`,
  ];
}
