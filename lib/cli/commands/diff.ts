import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { WantedDrift } from '../../app/drift';
import type { PlannedObjects } from '../../app/planned-app';
import { PLAN_OBJECTS, PLANNED_OBJECTS } from '../../app/planned-app';
import { describeChange, describeEffect, formatRows } from '../../changes/change-report';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isWithin } from '../../changes/lock/contents';
import { chartEventsIn } from '../../changes/lock/generated-values';
import { Lock } from '../../changes/lock/lock';
import { normalizeKey } from '../../changes/lock/object-keys';
import { isInScopes } from '../../changes/lock/record-parts';
import type { DraftRow } from '../../changes/target';
import { toChange } from '../../changes/target';
import { show } from '../../core/errors/format';
import { stringAt } from '../../core/schema/fields-at';
import type { TerminalStyle } from '../../core/terminal/style';
import { styleOf } from '../../core/terminal/style';
import { comparePermanentGroups } from '../../tools/deckhouse/permanent-groups';
import type { Differences } from '../../tools/drift/cluster-differences';
import { findDifferences } from '../../tools/drift/cluster-differences';
import { placeObjects } from '../../tools/drift/object-namespaces';
import { rejectOtherIdentity, UNCHECKED_IDENTITY } from '../../tools/kubeconfig/identity';
import type { SynthesizedCluster } from '../../tools/project/deployed-clusters';
import { clustersBelow, constructsBelow } from '../../tools/project/deployed-clusters';
import { parseTimeout } from '../../tools/project/planned-apps';
import { requireProgram } from '../../tools/project/program';
import type { AppPlan } from '../../tools/project/run-program';
import { planProgram } from '../../tools/project/run-program';
import { CommandError, suggestSimilar, UsageError } from '../../tools/system/errors';
import { CALL_SECONDS, Kubectl } from '../../tools/system/kubectl';
import { Progress } from '../../tools/system/progress';
import { section } from '../../tools/system/section';
import type { TextSink } from '../../tools/system/text-sink';
import { printableSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

interface Report extends Differences {
  /** The number of objects in the program. */
  readonly objects: number;
  readonly acknowledged: readonly (DraftRow & { readonly reason: string })[];
  /** Acknowledgements that match no difference. */
  readonly unused: readonly WantedDrift[];
}

interface RecordedCluster {
  readonly name: string;
  readonly record: ClusterRecord;
  readonly wanted: ClusterRecord;
}

/** Prints what an apply of the program's manifests would change in the running cluster. */
export function diff({ positionals, values }: Args<'diff'>, out: TextSink, err: TextSink): Promise<number> {
  if (positionals.length > 1) throw new UsageError('only one cluster can be compared at a time');
  const seconds = parseTimeout(values.timeout);
  const callSeconds = parseTimeout(values['request-timeout'] ?? String(CALL_SECONDS), '--request-timeout');
  const program = requireProgram(values.app);
  const env = { ...program.env, [PLAN_OBJECTS]: '1' };
  return planProgram({ ...program, env }, { folder: '.', seconds }, err, (apps) => {
    const parts =
      selectConstructs(apps, positionals[0]) ?? selectPlannedObjects(apps.map(readPlannedObjects), positionals[0]);
    const progress = new Progress();
    const kubectl = new Kubectl(values.context, callSeconds);
    const [cluster] = apps.flatMap((app) => findRecordedCluster(app, positionals[0]) ?? []);
    if (cluster !== undefined) checkIdentity(cluster, kubectl, err);
    const { generated } = cluster?.wanted ?? {};
    // A hook is sent only with a change of its chart, and may be gone once it has run.
    const eventsOf = chartEventsIn(generated);
    const manifests = parts.flatMap((part) => part.manifests).filter((manifest) => eventsOf(manifest) === undefined);
    // `apply` does not send the objects outside the cluster, so they follow the context.
    const own = parts.flatMap((part) => (part.cluster === undefined ? [] : part.manifests));
    const { namespaces, warnings } = (cluster && placeObjects(own, cluster.record, kubectl)) ?? {};
    if (warnings) printableSink(err).write(warnings);
    const options = { kubectl, asksServer: values.server === true, progress, namespaces, generated };
    const found = progress.during(() => findDifferences(manifests, options));
    const groups = cluster && comparePermanentGroups(own, { before: cluster.record, after: cluster.wanted }, kubectl);
    if (groups?.warnings) printableSink(err).write(groups.warnings);
    const report = {
      objects: manifests.length,
      ...withoutWanted(
        { ...found, changes: [...(groups?.rejected ?? []), ...found.changes] },
        parts.flatMap((part) => part.drift).map((drift) => ({ ...drift, object: normalizeKey(drift.object) })),
      ),
    };
    printableSink(out).write(
      values.json === true
        ? `${JSON.stringify(withoutTargets(report), undefined, 2)}\n`
        : renderReport(report, styleOf(out)),
    );
    if (report.changes.some(({ effect }) => effect === 'refused')) return EXIT.failure;
    if (report.unseen.length > 0) return EXIT.unknown;
    return report.changes.length > 0 ? EXIT.differences : EXIT.ok;
  });
}

/** @param name Undefined if the program has only one cluster. */
function findRecordedCluster({ folder, lock }: AppPlan, name: string | undefined): RecordedCluster | undefined {
  const cluster = clustersBelow(folder).find((one) => name === undefined || one.name === name);
  if (cluster === undefined || lock === null) return undefined;
  const record = Lock.read(lock)?._moved(cluster.name, cluster.wanted.moved ?? {}).record;
  return record && { name: cluster.name, record, wanted: cluster.wanted };
}

function checkIdentity(cluster: RecordedCluster, kubectl: Kubectl, err: TextSink): void {
  const expected = cluster.record.identity;
  if (expected === undefined) return;
  const actual = stringAt(kubectl.get({ resource: 'namespace', names: ['kube-system'] }).objects[0], 'metadata', 'uid');
  if (actual === undefined) err.write(UNCHECKED_IDENTITY);
  rejectOtherIdentity(cluster.name, { expected, actual }, 'the kube context', 'Name its context with --context');
}

function readPlannedObjects({ folder }: AppPlan): readonly PlannedObjects[] {
  return JSON.parse(readFileSync(join(folder, PLANNED_OBJECTS), 'utf8')) as readonly PlannedObjects[];
}

/**
 * The objects of one group of single constructs, plus the app's objects that belong to no other group. Undefined if the
 * command is about a cluster.
 */
function selectConstructs(apps: readonly AppPlan[], name: string | undefined): readonly PlannedObjects[] | undefined {
  if (name === undefined && apps.some(({ folder }) => clustersBelow(folder).length > 0)) return undefined;
  const groups = apps.map((app) => ({ app, records: constructsBelow(app.folder) }));
  if (name === undefined) {
    const names = groups.find(({ records }) => records.length > 1)?.records.map((one) => one.name);
    if (names === undefined) return undefined;
    throw new UsageError(`the program has constructs for several clusters; name one of ${names.join(', ')}`);
  }
  const { app, records = [] } = groups.find((group) => group.records.some((one) => one.name === name)) ?? {};
  if (app === undefined) return undefined;
  // A nested scope may be for another cluster than the scope around it.
  const depthIn = ({ wanted }: SynthesizedCluster, chart: string): number =>
    Math.max(
      0,
      ...wanted.scopes!.filter((scope) => isInScopes({ scopes: [scope] }, chart)).map(({ length }) => length),
    );
  const own = records.find((one) => one.name === name)!;
  const isOwn = (chart: string): boolean => records.every((one) => depthIn(one, chart) <= depthIn(own, chart));
  return readPlannedObjects(app)
    .filter(({ cluster }) => cluster === undefined)
    .map((part) => ({ ...part, manifests: part.manifests.filter((_, i) => isOwn(part.charts[i]!)) }));
}

/** The objects of one cluster, plus the app's objects that belong to no cluster. */
function selectPlannedObjects(
  apps: readonly (readonly PlannedObjects[])[],
  name: string | undefined,
): readonly PlannedObjects[] {
  const names = [...new Set(apps.flat().flatMap(({ cluster }) => cluster ?? []))];
  if (name === undefined) {
    if (names.length > 1)
      throw new UsageError(`the program has several clusters; name one of the clusters: ${names.join(', ')}`);
    return apps.flat();
  }
  const app = apps.find((parts) => parts.some(({ cluster }) => cluster === name));
  if (app === undefined) throw new CommandError(`the program has no cluster ${name}${suggestSimilar(name, names)}`);
  return app.filter(({ cluster = name }) => cluster === name);
}

function withoutWanted(found: Differences, wanted: readonly WantedDrift[]): Omit<Report, 'objects'> {
  const covers = ({ object, field }: WantedDrift, { target, property = '' }: DraftRow): boolean =>
    object === target.name && (field === undefined || isWithin(property, field));
  // An apply that would fail does not count as drift.
  const reasonOf = (change: DraftRow): string | undefined =>
    change.effect === 'refused' ? undefined : wanted.find((drift) => covers(drift, change))?.reason;
  const isSeen = ({ object }: WantedDrift): boolean => !found.unseen.some(({ target }) => target.name === object);
  return {
    ...found,
    changes: found.changes.filter((change) => reasonOf(change) === undefined),
    acknowledged: found.changes.flatMap((change) => {
      const reason = reasonOf(change);
      return reason === undefined ? [] : [{ ...change, reason }];
    }),
    unused: wanted.filter((drift) => isSeen(drift) && !found.changes.some((change) => covers(drift, change))),
  };
}

function withoutTargets(report: Report): object {
  return {
    ...report,
    changes: report.changes.map(toChange),
    acknowledged: report.acknowledged.map(toChange),
    addedByHand: report.addedByHand.map(({ subject, property, value }) => ({ subject, property, value })),
    untried: report.untried.map(({ subject, reason }) => ({ subject, reason })),
    unseen: report.unseen.map(({ subject, reason }) => ({ subject, reason })),
  };
}

function renderReport(report: Report, style: TerminalStyle): string {
  const { objects, changes, addedByHand, acknowledged, unused, unseen, untried, withSecrets } = report;
  const differing = new Set(changes.map(({ target }) => target.name)).size;
  return [
    section(
      'An apply would change (cluster -> program):',
      formatRows(changes, style, (change) =>
        change.effect === 'refused' && change.property === undefined
          ? `rejected: ${change.note}`
          : describeEffect(change),
      ),
    ),
    section(
      'Acknowledged; an apply would change these, too:',
      acknowledged.map((change) => `${describeChange(change)}: ${change.reason}`),
    ),
    section(
      'Acknowledged, but there is no such difference:',
      unused.map(({ object, field = '' }) => `${object} ${field}`.trim()),
    ),
    section(
      'Added by hand; an apply leaves these as they are:',
      addedByHand.map(
        ({ subject, property, value }) => `${subject} ${property}: ${value === undefined ? '(hidden)' : show(value)}`,
      ),
    ),
    section(
      'Not compared:',
      unseen.map(({ subject, reason }) => `${subject}: ${reason}`),
    ),
    section(
      'The dry run on the server could not check:',
      untried.map(({ subject, reason }) => `${subject}: ${reason}`),
    ),
    section('Compared without the values of their secrets:', withSecrets),
    `Objects: ${objects - unseen.length} of ${objects} compared, ${differing} to change. For hosts and installer files, see \`kvorum plan\` and \`kvorum verify\`.\n`,
  ].join('');
}
