import { basename } from 'node:path';

import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { ClusterSelection } from '../../app/cluster-selection';
import type { SynthAdditions } from '../../app/synth/additions';
import { PendingFile } from '../../app/synth/pending-file';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { serializeLock } from '../../changes/lock/lock-text';
import { keyOfObject } from '../../changes/lock/object-keys';
import { isOfConstructs } from '../../changes/lock/record-parts';
import { isEmergency } from '../../core/errors/emergency';
import type { Finding } from '../../core/errors/finding';
import { isAcknowledged } from '../../core/errors/findings';
import { markedClusterOf, markedClusters } from '../../topology/cluster-mark';
import type { AppLock } from '../app-lock';
import { lockFileOf, lockOf } from '../app-lock';
import { otherLocks } from '../bypassed-lock';
import { planModule } from '../plan-module';
import { recordedKey } from '../recorded-output';
import { renderedObjects } from '../written-objects';
import type { ConstructGroup, SingleObject } from './groups';
import { groupConstructs } from './groups';
import { findSuccessors, followMovedObjects } from './moved-objects';
import { recordOfGroup, releaseOf } from './record';

const NOTHING: SynthAdditions = { files: [], findings: [] };

/**
 * Records the Deckhouse constructs that are in no cluster, and compares them with the lock. An app with clusters does that
 * only for the entries that its lock already has.
 *
 * @param constructs Everything in the app.
 */
export function compareSingleConstructs(app: IConstruct, constructs: readonly IConstruct[]): SynthAdditions {
  if (lockFileOf(app) === undefined) return NOTHING;
  const hasClusters = markedClusters(app).length > 0;
  const isSingle = (one: IConstruct): boolean => ApiObject.isApiObject(one) && releaseOf(one) !== undefined;
  const found = lockOf(app);
  const names = found?.lock.clusters ?? [];
  const all = names.map((name) => [name, found!.lock.cluster(name)!] as const);
  const entries = new Map(all.filter(([, record]) => isOfConstructs(record)));
  if (entries.size === 0 && (hasClusters || !constructs.some(isSingle))) return NOTHING;

  const written = renderedObjects(constructs).flatMap(({ object, ...one }): readonly SingleObject[] =>
    object === undefined
      ? []
      : [{ ...one, object, key: isSingle(object) ? recordedKey(object) : keyOfObject(one.manifest) }],
  );
  const byKind = Map.groupBy(written, ({ object }) => isSingle(object) && markedClusterOf(object) === undefined);
  const taken = names.filter((name) => !entries.has(name));
  const groups = groupConstructs(byKind.get(true) ?? [], entries, taken);
  const successorOf = findSuccessors(groups, byKind.get(false) ?? [], found);
  const parts = groups.map((own): SynthAdditions => {
    const entry = entries.get(own.name);
    if (entry === undefined) return hasClusters ? NOTHING : recordUnlocked(app, own);
    const { group, moved } = followMovedObjects(own, entry, successorOf);
    // The entry may belong to another app with the same lock.
    if (hasClusters && group.objects.size === 0 && Object.keys(moved).length === 0) return NOTHING;
    return compareGroup(group.scopes[0] ?? app, group, moved, found!);
  });
  return { files: parts.flatMap(({ files }) => files), findings: parts.flatMap(({ findings }) => findings) };
}

function compareGroup(
  scope: IConstruct,
  group: ConstructGroup,
  moved: Readonly<Record<string, string>>,
  { lock }: AppLock,
): SynthAdditions {
  const { name } = group;
  const { CHANGES, ClusterChanges } = planModule();
  const deployed = lock._moved(name, moved).record!;
  const wanted = { ...recordOfGroup(group, deployed), ...(Object.keys(moved).length > 0 && { moved }) };
  const changes = new ClusterChanges(name, deployed, wanted);
  // An emergency run writes no manifests.
  const all = isEmergency() ? [] : changes.findings().map((finding): Finding => ({ ...finding, scope }));
  const refused = all.filter(({ type }) => type === CHANGES.refused);
  const isRefused = refused.length > 0 && !isAcknowledged(CHANGES.refused, scope);
  const writesManifests = ClusterSelection.ofRun(scope.node.root).isWholeApp;
  return {
    files: [recordFile(scope, name, wanted), toFile(scope, `${name}/plan.json`, changes.toText())],
    findings: writesManifests && !isRefused ? all : refused,
  };
}

function recordUnlocked(app: IConstruct, group: ConstructGroup): SynthAdditions {
  return {
    files: [recordFile(group.scopes[0]!, group.name, recordOfGroup(group, undefined))],
    findings: findBypassedLock(app, group),
  };
}

/** A program that runs in another folder misses its lock. Locks with other file names are for other clusters. */
function findBypassedLock(app: IConstruct, { objects, scopes }: ConstructGroup): readonly Finding[] {
  const own = lockFileOf(app)!;
  if (lockOf(app) !== undefined) return [];
  const isThisGroup = (entry: ClusterRecord): boolean =>
    scopes.some(({ node }) => entry.scopes?.includes(node.path)) &&
    Object.keys(entry.objects).some((key) => objects.has(key));
  const file = otherLocks(app)
    .filter((one) => basename(one) === basename(own))
    .find((one) => {
      const lock = planModule().readLock(one);
      return lock?.clusters.some((name) => isThisGroup(lock.cluster(name)!));
    });
  if (file === undefined) return [];
  const { otherLock } = planModule().CHANGES;
  const message = `${file} has these constructs, but the app reads ${own}`;
  const fix = `run the program in the project's folder, or set \`lock: '${file}'\` on the app; if they are for another cluster, acknowledge ${otherLock.code} until they are in their own lock`;
  return [{ type: otherLock, scope: scopes[0]!, details: { message, fix } }];
}

function recordFile(scope: IConstruct, name: string, record: ClusterRecord): PendingFile {
  return toFile(scope, `${name}/shape.json`, serializeLock({ [name]: record }));
}

function toFile(scope: IConstruct, path: string, text: string): PendingFile {
  return new PendingFile({
    folder: 'files',
    path,
    kind: 'file',
    mode: 0o644,
    sources: [scope],
    secrets: [],
    produce: () => text,
  });
}
