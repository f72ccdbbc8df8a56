// What is known about the files that objects were written to. It never decides what is secret.
import type { IConstruct } from 'constructs';

/** Whether a cluster's lock has an object, and does not show that it is in a secret file. */
type LockQuery = (scope: IConstruct, manifest: unknown) => boolean;

const locks = new WeakMap<IConstruct, LockQuery>();
const neverOrdinary = new WeakSet<IConstruct>();

/** Lets a cluster's lock answer for the objects of that cluster. */
export function setLockQuery(cluster: IConstruct, query: LockQuery): void {
  locks.set(cluster, query);
}

/** Records that no release writes an object, as it is now, to an ordinary file. */
export function markNeverOrdinary(object: IConstruct): void {
  neverOrdinary.add(object);
}

/**
 * Whether an earlier synth may have written an object to an ordinary manifest file.
 *
 * @param scope The construct that writes it.
 */
export function mayBeInOrdinaryFile(cluster: IConstruct | undefined, scope: IConstruct, manifest: unknown): boolean {
  return (cluster && locks.get(cluster))?.(scope, manifest) ?? !neverOrdinary.has(scope);
}
