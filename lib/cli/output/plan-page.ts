import type { ChangedCluster } from '../../changes/change-report';
import { formatChanges, formatChangesMarkdown, summaryOf } from '../../changes/change-report';
import { isOfConstructs } from '../../changes/lock/record-parts';
import { toChange } from '../../changes/target';
import type { TerminalStyle } from '../../core/terminal/style';
import { buildClusterMap } from '../../picture/cluster-map';
import { changedOutcomes } from '../../picture/losses';
import { divideChanges } from '../../plan/changes-since';
import { compareClusters } from '../../plan/compare-clusters';
import type { EarlierClusters } from '../../tools/project/earlier-program';
import { copyUpdateMarks, markAsUpdate, updateOf } from '../../tools/project/library-updates';
import type { PlacedCluster } from './next-steps';
import { acceptCommand, nextSteps } from './next-steps';

/** A cluster with its changes in two parts. */
export interface DividedCluster {
  /** The changes since an earlier revision of the program. */
  readonly since: ChangedCluster;
  /** The changes that were already in that revision and are not accepted yet. */
  readonly before: ChangedCluster;
  /** The library update among the `since` changes, if there is one. */
  readonly updateSince: string | undefined;
  /** The library update among the `before` changes, if there is one. */
  readonly updateBefore: string | undefined;
}

/** Divides the changes of clusters. */
export function dividedClusters(known: readonly PlacedCluster[], earlier: EarlierClusters): readonly DividedCluster[] {
  return known.map((cluster) => {
    const { name, deployed, wanted, changes, hasNewFields } = cluster;
    const then = earlier.get(name);
    const rows = compareClusters(deployed, wanted).filter(({ effect }) => !hasNewFields || effect !== 'not compared');
    const divided = divideChanges(rows, deployed, then, wanted);
    const since = divided.since.map(toChange);
    const before = divided.before.map(toChange);
    const updateBefore = updateOf(deployed, then ?? deployed);
    const wasSameProgram = deployed.program !== undefined && deployed.program === then?.program;
    const earlierOnes = updateBefore !== undefined && wasSameProgram ? markAsUpdate(before, updateBefore) : before;
    return {
      since: { name, deployed, changes: copyUpdateMarks(since, changes) },
      before: { name, deployed, changes: earlierOnes },
      updateSince: updateOf(then ?? deployed, wanted),
      updateBefore,
    };
  });
}

/** How a plan is printed. */
export interface PageOptions {
  /** Whether it is for a merge request, and not for a terminal. */
  readonly markdown?: boolean | undefined;
  /** The branch or commit that divides the changes; undefined for an output folder. */
  readonly since?: string | undefined;
}

/**
 * Formats the plan for reading: the changes to each cluster, and what to do next.
 *
 * @param parts The changes in two parts. Undefined to keep them together.
 */
export function planPage(
  known: readonly PlacedCluster[],
  parts: readonly DividedCluster[] | undefined,
  { markdown, since }: PageOptions,
  style: TerminalStyle,
): string {
  const tableOf = (clusters: readonly ChangedCluster[], ifNone?: string): string => {
    if (markdown === true) return `${formatChangesMarkdown(clusters)}\n${summaryOf(clusters, ifNone)}\n`;
    return `${clusters.length === 0 ? '' : formatChanges(clusters, style)}${summaryOf(clusters, ifNone)}\n`;
  };
  const titled = (title: string, text: string): string =>
    `${markdown === true ? `## ${title}` : `${title}:`}\n\n${text}`;
  const next = [
    ...newFieldsPart(known),
    ...survivalPart(known, markdown === true),
    ...nextPart(nextSteps(known), markdown === true),
  ];
  if (parts === undefined) return [tableOf(known) + updateNote(known), ...next].join('\n');
  const lately = since === undefined ? 'This change' : `Since ${since}`;
  const updateSince = parts.find((part) => part.updateSince !== undefined)?.updateSince;
  const updateBefore = parts.find((part) => part.updateBefore !== undefined)?.updateBefore;
  const title = updateSince === undefined ? lately : `${lately}, with the update ${updateSince}`;
  const formerly =
    updateBefore === undefined ? 'Merged before' : `Merged before, or made by the update ${updateBefore}`;
  const waiting = parts.map(({ before }) => before).filter(({ changes }) => changes.length > 0);
  const ifNone = waiting.length === 0 ? undefined : 'No new changes. Earlier ones are listed below.';
  return [
    titled(
      title,
      tableOf(
        parts.map((part) => part.since),
        ifNone,
      ),
    ),
    ...(waiting.length === 0 ? [] : [titled(`${formerly}, and still to be accepted`, tableOf(waiting))]),
    ...next,
  ].join('\n');
}

function updateNote(known: readonly PlacedCluster[]): string {
  const changed = known.filter(({ changes }) => changes.some(({ madeBy }) => madeBy === undefined));
  const update = changed.map(({ deployed, wanted }) => updateOf(deployed, wanted)).find((one) => one !== undefined);
  if (update === undefined) return '';
  return `Some changes may come from the update ${update}. \`--since\` with a branch or commit shows yours separately.\n`;
}

/** Fields that a library update starts to track are not changes, but they are unguarded until the lock records them. */
function newFieldsPart(known: readonly PlacedCluster[]): readonly string[] {
  return known
    .filter(({ hasNewFields }) => hasNewFields)
    .map(
      ({ name, places }) =>
        `This version of kvorum tracks more fields of ${name}. To add them to the lock, run the program and ${acceptCommand(places)}.\n`,
    );
}

function survivalPart(known: readonly PlacedCluster[], isMarkdown: boolean): readonly string[] {
  const lines = known
    .filter(({ changes, wanted }) => changes.length > 0 && !isOfConstructs(wanted))
    .flatMap(({ name, deployed, wanted }) =>
      changedOutcomes(buildClusterMap(name, deployed), buildClusterMap(name, wanted)).map((line) => `${name} ${line}`),
    );
  return lines.length === 0 ? [] : [lines.map((line) => `${isMarkdown ? '- ' : ''}${line}\n`).join('')];
}

function nextPart(steps: readonly string[], isMarkdown: boolean): readonly string[] {
  if (steps.length === 0) return [];
  if (isMarkdown) return [`## Next\n\n${steps.map((step, i) => `${i + 1}. ${step}\n`).join('')}`];
  return [
    steps.length === 1 ? `Next: ${steps[0]}\n` : `Next:\n${steps.map((step, i) => `  ${i + 1}. ${step}\n`).join('')}`,
  ];
}
