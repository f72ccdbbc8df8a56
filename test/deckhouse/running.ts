import type { IConstruct } from 'constructs';
import { ExistingObjects } from 'kvorum/deckhouse';

/**
 * Makes the rules treat a cluster as running, as a lock would. A test about something else can then leave out what only
 * an installation needs: a CNI, a worker, a way in for dhctl, and zones that accept machines.
 */
export function asRunning<T extends IConstruct>(cluster: T): T {
  ExistingObjects.of(cluster)._markDeployed();
  return cluster;
}
