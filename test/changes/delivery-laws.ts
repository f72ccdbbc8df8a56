import type { RenderedFile } from 'kvorum';

import { describeChange, runbooksIn } from '../../lib/changes/change-report';
import { hostOfTarget } from '../../lib/changes/compare/platform-rules';
import type { Delivery } from '../../lib/changes/delivery';
import type { ClusterRecord } from '../../lib/changes/lock/cluster-record';
import type { Row } from '../../lib/changes/target';
import { compareClusters, PLATFORMS } from '../../lib/plan/compare-clusters';
import { takeChanges } from '../../lib/plan/delivered-changes';

/** What a program has written without a lock. */
export interface ProgramOutput {
  readonly record: ClusterRecord;
  readonly rendered: readonly RenderedFile[];
}

const MANIFEST = /^manifests\//;
const STACK = /^terraform\/|\/libvirt\//;
const DHCTL = /\/dhctl\/config\.yml$/;

/** The violations of the laws about delivery, for a change from one output to another. */
export function deliveryProblems(from: ProgramOutput, to: ProgramOutput): readonly string[] {
  const rows = compareClusters(from.record, to.record);
  if (rows.some(({ effect }) => effect === 'refused')) return [];
  const paths = changedPaths(from, to);
  const isChanged = (pattern: RegExp): boolean => paths.some((path) => pattern.test(path));
  const hasInput = (row: Row): boolean => {
    const host = hostOfTarget(row.target, PLATFORMS);
    const inputs: Readonly<Record<Delivery, boolean>> = {
      manifest: isChanged(MANIFEST),
      deletion: isChanged(MANIFEST) && !Object.hasOwn(to.record.objects, row.target.name),
      'host update': paths.some((path) => path.includes(`/hosts/${host}/`) || path.includes('/runbooks/add-nodes.')),
      node: isChanged(/\/mark-nodes\.sh$/),
      network: isChanged(/\/network\.yaml$|\/hosts\//),
      stack: isChanged(STACK),
      runbook: runbooksIn(rows).includes(row.runbook ?? ''),
      person: row.command?.[0] !== 'dhctl' || isChanged(DHCTL),
      interactive: isChanged(DHCTL),
      none: true,
    };
    return inputs[row.delivery];
  };
  const lacksRow = (pattern: RegExp, ...deliveries: readonly Delivery[]): boolean =>
    isChanged(pattern) && !rows.some(({ delivery }) => [...deliveries, 'runbook'].includes(delivery));
  return [
    ...rows.filter((row) => !hasInput(row)).map((row) => `${describeChange(row)}: no ${row.delivery} has changed`),
    ...(lacksRow(MANIFEST, 'manifest', 'deletion') ? ['no row delivers the changed manifests'] : []),
    ...(lacksRow(/^terraform\/.*\.tf\.json$/, 'stack', 'person') ? ['no row delivers the changed stacks'] : []),
    ...recordingProblems(from.record, to.record, rows),
  ];
}

/** The files that differ between two outputs, or that only one has. */
export function changedPaths(from: ProgramOutput, to: ProgramOutput): readonly string[] {
  const textsOf = ({ rendered }: ProgramOutput): ReadonlyMap<string, string> =>
    new Map(rendered.map(({ folder, path, text }) => [`${folder}/${path}`, text]));
  const before = textsOf(from);
  const after = textsOf(to);
  return [...new Set([...before.keys(), ...after.keys()])].filter((path) => before.get(path) !== after.get(path));
}

/** Without a runbook, each way of delivery can be recorded alone, and leaves exactly the other rows. */
function recordingProblems(before: ClusterRecord, after: ClusterRecord, rows: readonly Row[]): readonly string[] {
  if (runbooksIn(rows).length > 0) return [];
  return [...new Set(rows.map(({ delivery }) => delivery))].flatMap((delivery) => {
    const { record } = takeChanges(before, after, (row) => row.delivery === delivery);
    const rest = compareClusters(record, after).map(describeChange).join('; ');
    const others = rows
      .filter((row) => row.delivery !== delivery)
      .map(describeChange)
      .join('; ');
    return rest === others ? [] : [`recording ${delivery} leaves "${rest}" instead of "${others}"`];
  });
}
