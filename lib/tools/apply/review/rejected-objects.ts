import { keyOfObject } from '../../../changes/lock/object-keys';
import { startObjectRow } from '../../../changes/target';
import { containsSecret } from '../../drift/drifted-fields';
import { inNamespace } from '../../drift/object-namespaces';
import { findDependency, tryObjects } from '../../drift/server-trial';
import { Progress } from '../../system/progress';
import { section, shortened } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput, ManifestFile } from '../cluster-output';
import { formatCommand } from '../tasks/command-line';
import { deleteCommand, isServerSide } from '../tasks/manifest-commands';
import { decrypted, objectsIn, objectsOf } from '../tasks/manifest-objects';
import type { Task } from '../tasks/tasks';
import type { LiveChanges } from './live-changes';

/** The parts of a reason that consist of fixed words and the names of fields. */
const WITHOUT_VALUES = new RegExp(
  [
    /admission webhook "[\w.-]+" denied the request|failed calling webhook|no matches for kind|namespaces "[\w-]+" not found/,
    /(?<![^ [])\w[\w.[\]/-]{0,299}(?:: (?:(?:Invalid|Required|Unsupported) value|Forbidden|Too long)| is a forbidden property)/,
    /unknown field "[\w.[\]-]+"|field is immutable|illegal base64 data/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'g',
);

/**
 * Tries the changed objects of tasks in a server-side dry run, and prints those about which it cannot decide.
 *
 * @returns A problem for each object that the cluster rejects.
 */
export function findRejectedObjects(run: ApplyRun, tasks: readonly Task[], live: LiveChanges): readonly string[] {
  const { cluster, kubectl, log, options } = run;
  if (options.skipsServerCheck) return [];
  const changed = new Set([...live.changes.map(({ target }) => target.name), ...live.encrypted]);
  const files = tasks.flatMap(({ manifests }) => manifests.flatMap((file) => decrypted(file) ?? []));
  const sources = new Map(
    files.flatMap((file) =>
      objectsIn(file)
        .filter((object) => changed.has(keyOfObject(object)) && file.replaced?.has(keyOfObject(object)) !== true)
        .map((object) => [inNamespace(object, cluster.deployed?.namespaces), { file, key: keyOfObject(object) }]),
    ),
  );
  const objects = [...sources.keys()];
  const progress = new Progress();
  const results = progress.during(() =>
    tryObjects(
      objects,
      (one) => (isServerSide(sources.get(one)!.file, one) ? 'kubectl' : undefined),
      kubectl,
      progress,
    ),
  );
  // What an interrupted run has sent may still be starting.
  const resumed = tasks.filter(({ id }) => run.journal.unfinished.includes(id));
  const starting = objectsOf(resumed).filter((object) => !changed.has(keyOfObject(object)));
  const undecided: string[] = [];
  const problems: string[] = [];
  const jobs: string[] = [];
  for (const [object, { failure }] of results) {
    if (failure === undefined) continue;
    const { key, file } = sources.get(object)!;
    const { subject } = startObjectRow(key);
    const isSecret = live.secret.has(key) || containsSecret(object);
    const reason = isSecret ? hideValues(failure.reason, file) : failure.reason;
    const dependency = findDependency(object, failure, [...objects, ...starting]);
    const place = cluster.constructs.get(key)?.path ?? file.path;
    if (object.kind === 'Job' && failure.reason.includes('field is immutable')) {
      const fix = `Delete the earlier Job, and run the same command again:\n  ${formatCommand(deleteCommand(object))}`;
      jobs.push(`${place}: the cluster rejects ${subject}, because a Job cannot be changed. ${fix}`);
    } else if (failure.cause === 'no verdict' || failure.cause === 'forbidden') undecided.push(`${subject}: ${reason}`);
    else if (dependency)
      undecided.push(`${subject}: it may depend on ${startObjectRow(keyOfObject(dependency)).subject}`);
    else if (failure.cause === 'denied' && isScaledEarlier(cluster, tasks, key))
      undecided.push(`${subject}: it may depend on an earlier step`);
    else problems.push(`${place}: the cluster rejects ${subject}: ${reason}`);
  }
  log.write(section('The dry run on the server could not check:', shortened(undecided)));
  const rejected = problems.map((problem, i) =>
    i < problems.length - 1
      ? problem
      : `${problem}\nCorrect the program. If the dry run is wrong, add --skip-server-check`,
  );
  return [...jobs, ...rejected];
}

/** Whether an object has a new number of nodes, which a step before the manifests provides. */
function isScaledEarlier({ rows }: ClusterOutput, tasks: readonly Task[], key: string): boolean {
  const first = tasks.find(({ delivers }) => delivers === 'interactive' || delivers === 'manifest');
  return (
    first?.delivers === 'interactive' &&
    rows.some(({ target, effect }) => target.name === key && effect === 'adds or removes nodes')
  );
}

function hideValues(reason: string, { path }: ManifestFile): string {
  const hint = `the details may quote secrets: to see them, give ${path} to \`kubectl apply --dry-run=server\``;
  return [...new Set(reason.match(WITHOUT_VALUES)), hint].join('; ');
}
