import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { Construct } from 'constructs';
import type { IConstruct } from 'constructs';

import type { ClusterRecord } from '../changes/lock/cluster-record';
import { serializeLock } from '../changes/lock/lock-text';
import type { Finding } from '../core/errors/finding';
import { Findings } from '../core/errors/findings';
import { FileContent, OutputFile } from '../core/output/output-file';
import { reviseManifests } from '../core/output/written-manifests';
import { buildClusterMap } from '../picture/cluster-map';
import { renderTopologySvg } from '../picture/topology-svg';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import { lockFileOf } from './app-lock';
import { watchBypassedLock } from './bypassed-lock';
import type { EarlierRuns } from './earlier-runs';
import { planModule } from './plan-module';
import type { RecordedCluster } from './record';
import { recordOf } from './record';
import { findLeakedSecrets, watchSecretFile } from './lock-secrets';

/** The ID of the construct with a cluster's record and its picture. */
export const RECORD_FILES = 'deployment';

/**
 * Writes a cluster's record, and compares it with the lock if there is one. A change that the cluster would reject is
 * an error, and values that need a runbook keep their deployed form.
 *
 * @param deployed Its record in the lock.
 * @param plans The runbooks that the distribution has generated for the change.
 * @param earlier Runbook runs that were started.
 */
export function watchChanges(
  cluster: RecordedCluster,
  deployed: ClusterRecord | undefined,
  plans: readonly (Plan | Refusal)[],
  earlier: EarlierRuns,
): void {
  const { chart, folder } = cluster.context;
  const files = new Construct(chart, RECORD_FILES);
  const write = (id: string, produce: () => string): void => {
    new OutputFile(files, id, { path: `${folder}/${id}.json`, content: FileContent.lazy(produce) });
  };
  const draw = (record: () => ClusterRecord): void => {
    const content = FileContent.lazy(() => renderTopologySvg(buildClusterMap(folder, record())));
    new OutputFile(files, 'topology', { path: `${folder}/topology.svg`, content });
  };
  if (deployed === undefined) {
    // Files are produced in order, so each synth builds the record once.
    let record: ClusterRecord | undefined;
    write('shape', () => serializeLock({ [folder]: (record = recordOf(cluster)) }));
    draw(() => record ?? recordOf(cluster));
    watchBypassedLock(cluster);
    watchUnguarded(cluster);
    return;
  }
  const { ClusterChanges } = planModule();
  let changes = new ClusterChanges(folder, deployed, deployed, plans);
  // This runs before the files are produced and the checks run.
  reviseManifests(chart, () => {
    changes = new ClusterChanges(folder, deployed, recordOf(cluster), plans);
    return takesOver(chart)
      ? { written: (manifest) => manifest, others: () => [], files: () => [] }
      : changes._revision();
  });
  watchSecretFile(chart, deployed);
  Findings.of(chart).addCheck(() => findLeakedSecrets(chart, deployed, changes.wanted));
  write('shape', () => serializeLock({ [folder]: changes.wanted }));
  draw(() => changes.wanted);
  write('plan', () => changes.toText(earlier.plan));
  Findings.of(chart).addCheck(() =>
    changes.findings(earlier.shownFolder).map((finding): Finding => ({ ...finding, scope: chart })),
  );
}

/** A cluster that is not in a lock can only be compared with its last synth. */
function watchUnguarded(cluster: RecordedCluster): void {
  const { chart, folder, masters } = cluster.context;
  const { root } = chart.node;
  const { kvorumOutdir } = root as { readonly kvorumOutdir?: unknown };
  // Tests, and programs with `lock: false`, skip the comparison.
  if (typeof kvorumOutdir !== 'string' || lockFileOf(root) === undefined) return;
  const before = mastersAt(join(kvorumOutdir, folder, 'shape.json'), folder);
  if (before <= masters) return;
  const details = { message: `${before} masters at the last synth, ${masters} now`, property: 'replicas' };
  Findings.of(chart).report(planModule().CHANGES.fewerMasters, details);
}

/**
 * The number of masters in an earlier synth's record, or 0 if there is none. The next synth overwrites that record in
 * any case.
 */
function mastersAt(path: string, name: string): number {
  if (!existsSync(path)) return 0;
  try {
    const { clusters } = JSON.parse(readFileSync(path, 'utf8')) as {
      readonly clusters: Readonly<Record<string, { readonly masters: number }>>;
    };
    return Number(clusters[name]!.masters) || 0;
  } catch {
    return 0;
  }
}

/** Whether the program has acknowledged the pending-runbook finding, so that changes are written immediately. */
function takesOver(chart: IConstruct): boolean {
  const { code } = planModule().CHANGES.pending;
  return chart.node.scopes.some((scope) =>
    Findings.of(scope)
      ._acknowledgements()
      .some((one) => one.code === code),
  );
}
