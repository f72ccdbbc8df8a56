import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { loadAll } from 'js-yaml';
import type { RenderedFile } from 'kvorum';
import { ClusterApp, KvorumError } from 'kvorum';
import { Lock } from 'kvorum/operations';

import { describeChange } from '../../lib/changes/change-report';
import type { ClusterRecord } from '../../lib/changes/lock/cluster-record';
import { compareClusters } from '../../lib/plan/compare-clusters';
import { takeChanges } from '../../lib/plan/delivered-changes';
import type { Program } from '../cluster/changed-programs';
import type { NodeGroupManifest } from '../judges/deckhouse/node-group-updates';
import { rejectionOfUpdate } from '../judges/deckhouse/node-group-updates';

/** What a program has written. */
export interface Written {
  readonly name: string;
  readonly record: ClusterRecord;
  readonly rendered: readonly RenderedFile[];
}

type Groups = ReadonlyMap<string, NodeGroupManifest>;

/** Runs a program, with the record of its cluster in the lock if there is one. */
export function write(program: Program, folder: string, deployed?: Omit<Written, 'rendered'>): Written {
  const lock = join(folder, 'kvorum.lock.json');
  if (deployed !== undefined) writeFileSync(lock, Lock.EMPTY.with(deployed.name, deployed.record).toString());
  const app = ClusterApp.forTesting(deployed && { lock });
  program(app);
  const rendered = app.render();
  const shape = Lock.parse(rendered.find(({ path }) => path.endsWith('/shape.json'))!.text);
  const name = shape.clusters[0]!;
  return { name, record: shape.cluster(name)!, rendered };
}

/** The NodeGroups in the manifests, or in the files that wait next to a runbook. */
export function groupsIn({ rendered }: Written, place: 'manifests' | 'runbooks' = 'manifests'): Groups {
  const files = rendered.filter(({ folder, path }) =>
    place === 'manifests' ? folder === place : /\/runbooks\/.*-NodeGroup-/.test(path),
  );
  const objects = files.flatMap(({ text }) => loadAll(text)) as readonly any[];
  return new Map(objects.filter((one) => one?.kind === 'NodeGroup').map((one) => [one.metadata.name, one]));
}

/**
 * The violations of the law that Deckhouse accepts every NodeGroup of a planned change: those that are held back, those
 * of the runbook, those after it, and those after the whole change is recorded. Then the plan must be empty.
 *
 * @returns Undefined if the synth rejects the change.
 */
export function updateProblems(from: Written, program: Program, folder: string): readonly string[] | undefined {
  let pending: Written;
  try {
    pending = write(program, folder, from);
  } catch (e) {
    if (KvorumError.isKvorumError(e)) return undefined;
    throw e;
  }
  const { record, taken } = takeChanges(from.record, pending.record, ({ delivery }) => delivery === 'runbook');
  const released = taken.length === 0 ? pending : write(program, folder, { ...from, record });
  const accepted = write(program, folder, released);
  const stages = {
    'before the runbook': groupsIn(pending),
    'in the runbook': groupsIn(pending, 'runbooks'),
    'after the runbook': groupsIn(released),
    'after it is recorded': groupsIn(accepted),
  };
  const problems = compareClusters(released.record, accepted.record).map((row) => `${describeChange(row)}: stays`);
  const live = new Map(groupsIn(from));
  for (const [stage, groups] of Object.entries(stages)) {
    for (const [name, group] of groups) {
      const rejection = rejectionOfUpdate(live.get(name) ?? group, group);
      if (rejection === undefined) live.set(name, group);
      else problems.push(`NodeGroup ${name}, ${stage}: ${rejection}`);
    }
  }
  return problems;
}
