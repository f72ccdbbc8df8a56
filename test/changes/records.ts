import { ClusterApp } from 'kvorum';
import type { ClusterRecord } from 'kvorum/operations';
import { Lock } from 'kvorum/operations';

import { formatRows } from '../../lib/changes/change-report';
import { compareClusters } from '../../lib/plan/compare-clusters';
import type { Program } from '../cluster/changed-programs';

/** The record of a program's only cluster, as a lock would have it. */
export function recordOf(program: Program): ClusterRecord {
  const app = ClusterApp.forTesting();
  program(app);
  const lock = Lock.parse(app.render().find(({ path }) => path.endsWith('/shape.json'))!.text);
  return lock.cluster(lock.clusters[0]!)!;
}

/** The rows of a plan, with a bar between their cells. */
export const rowsBetween = (before: ClusterRecord, after: ClusterRecord): readonly string[] =>
  formatRows(compareClusters(before, after)).map((row) => row.replace(/ {2,}/g, ' | '));
