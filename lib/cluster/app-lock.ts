import { existsSync } from 'node:fs';

import type { IConstruct } from 'constructs';

import { PLAN_WITHOUT_LOCK } from '../app/planned-app';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import type { Lock } from '../changes/lock/lock';
import { planModule } from './plan-module';

/** The lock of an app. */
export interface AppLock {
  readonly lock: Lock;
  /** The names under which it stores the app's clusters. */
  readonly known: Set<string>;
}

// Shared by the clusters of an app, which are constructed independently of each other.
const locks = new WeakMap<IConstruct, AppLock>();

/**
 * A cluster as recorded in the lock, or undefined if it is not there.
 *
 * @param given Its name in the program.
 * @param moved Maps the cluster and host names in the lock to their new names.
 */
export function deployedCluster(
  cluster: IConstruct,
  given: string,
  moved: Readonly<Record<string, string>>,
): ClusterRecord | undefined {
  const found = lockOf(cluster);
  if (found === undefined) return undefined;
  const { name, record } = found.lock._moved(given, moved);
  if (record !== undefined) found.known.add(name);
  return record;
}

/** The lock of an app; undefined without one, and under a plain cdk8s.App. It is read once. */
export function lockOf({ node: { root } }: IConstruct): AppLock | undefined {
  const read = locks.get(root);
  if (read !== undefined) return read;
  const lockFile = lockFileOf(root);
  // Most programs have no lock, and do not need to load the module.
  if (lockFile === undefined || !existsSync(lockFile)) return undefined;
  const lock = planModule().Lock.read(lockFile);
  if (lock === undefined) return undefined;
  const found = { lock, known: new Set<string>() };
  locks.set(root, found);
  return found;
}

/** The path of an app's lock, which need not exist. Undefined if the app compares nothing. */
export function lockFileOf(root: IConstruct): string | undefined {
  const { lockFile } = root as { readonly lockFile?: unknown };
  return typeof lockFile === 'string' && !process.env[PLAN_WITHOUT_LOCK] ? lockFile : undefined;
}
