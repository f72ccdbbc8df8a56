import { runbooksIn } from '../../changes/change-report';
import type { ComparedCluster } from '../../tools/project/deployed-clusters';
import type { ProgramPlaces } from '../../tools/project/planned-apps';

/** A cluster of a plan, and where its program keeps its files. */
export interface PlacedCluster extends ComparedCluster {
  readonly places: ProgramPlaces;
  /** Whether the program is unchanged, and the library tracks fields that the lock does not have yet. */
  readonly hasNewFields: boolean;
}

/** The command that records something in the lock. */
export function acceptCommand({ lock, output }: ProgramPlaces, ...words: readonly string[]): string {
  const options = [
    ...(output === 'kvorum.out' ? [] : ['--output', output]),
    ...(lock === 'kvorum.lock.json' ? [] : ['--lock', lock]),
  ];
  return `\`${['npx kvorum accept', ...words, ...options].join(' ')}\``;
}

const ON_TRUST = 'Make sure that the values that are not compared match the cluster: the lock records them unchecked.';

/** What to do after a plan, one step per line. Empty if nothing changes. */
export function nextSteps(clusters: readonly PlacedCluster[]): readonly string[] {
  const changed = clusters.filter(({ changes }) => changes.length > 0);
  const refusing = changed.filter(({ changes }) => changes.some(({ effect }) => effect === 'refused'));
  if (refusing.length > 0) return [`Revert the refused changes to ${refusing.map(({ name }) => name).join(' and ')}.`];
  const waiting = changed.flatMap(runbookSteps);
  const ordinary = changed.filter(({ changes }) => runbooksIn(changes).length === 0);
  const commands = [...new Set(ordinary.map(({ places }) => acceptCommand(places)))];
  const effects = new Set(changed.flatMap(({ changes }) => changes.map(({ effect }) => effect)));
  const first = effects.has('not compared') ? [ON_TRUST] : [];
  if (waiting.length > 0) {
    return [...first, 'Merge, run the program, and apply its output: what needs a runbook is held back.', ...waiting];
  }
  if (commands.length === 0) return [];
  const hosts = effects.has('needs apply.sh') ? ' run apply.sh as BOOT.md describes,' : '';
  return [...first, `Merge, run the program, apply its output,${hosts} and record it: ${commands.join(', ')}.`];
}

function runbookSteps({ name, changes, plan, places }: PlacedCluster): readonly string[] {
  const [runbook, ...others] = runbooksIn(changes);
  if (runbook === undefined) return [];
  if (others.length > 0) {
    const all = [runbook, ...others].join(' and ');
    return [`${name} needs ${all}: make these changes one at a time, each with a merge of its own.`];
  }
  const isByHand = plan !== undefined && typeof plan.runbooks[runbook] !== 'string';
  const done = acceptCommand(places, name, ...(isByHand ? ["--by-hand 'REASON'"] : []));
  return [
    isByHand
      ? `Make the change ${runbook} of ${name} by hand, then record it: ${done}.`
      : `Run ${places.output}/${name}/runbooks/${runbook}.md, then record it: ${done}.`,
  ];
}
