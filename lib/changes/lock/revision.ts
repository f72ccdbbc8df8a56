import { digestOf } from '../../core/digest';
import type { ClusterRecord, Revision } from './cluster-record';
import { sortKeys } from './lock-text';
import { withOrigins } from './object-origins';

/** Enough to tell apart the locks of a team, and still one readable line. */
const KEPT_REVISIONS = 50;

/**
 * A digest of a cluster's state. It excludes the keys, which not every synth can read, and what only a lock has: the
 * identity, the revision, the origins of objects, and the details of the last accept.
 */
export function digestOfCluster({
  accepted: _accepted,
  identity: _identity,
  keys: _keys,
  namespaces: _namespaces,
  preexisting: _preexisting,
  program: _program,
  revision: _revision,
  ...record
}: ClusterRecord): string {
  return digestOf(JSON.stringify(sortKeys(record)), 16);
}

/** The revision of a record that follows another one. The same change of the same lock always gets the same ID. */
export function nextRevision(record: ClusterRecord, parent: Revision | undefined): Revision {
  const { number = 0, ids = [] } = parent ?? {};
  const id = digestOf(`${ids[0] ?? ''} ${digestOfCluster(record)}`, 8);
  return { number: number + 1, ids: [id, ...ids].slice(0, KEPT_REVISIONS) };
}

/** Gives a record the identity and origins of the one that it replaces, and the next revision if their states differ. */
export function asSuccessor(next: ClusterRecord, previous: ClusterRecord | undefined): ClusterRecord {
  const record = withOrigins(next, previous);
  if (previous?.identity === undefined) return record;
  const { identity, revision } = previous;
  const isUnchanged = digestOfCluster(record) === digestOfCluster(previous);
  return { ...record, identity, revision: isUnchanged ? revision : nextRevision(record, revision) };
}

/** Whether a revision is another one, or comes from it. An ancestor that is too old to be listed is assumed to be one. */
export function descendsFrom(revision: Revision | undefined, ancestor: Revision): boolean {
  if (revision === undefined) return false;
  const distance = revision.number - ancestor.number;
  return distance >= revision.ids.length || revision.ids[distance] === ancestor.ids[0];
}
