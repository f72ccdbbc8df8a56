import type { ClusterRecord } from '../../../changes/lock/cluster-record';
import { keyOfObject, kindOf, liveKey, parseKey } from '../../../changes/lock/object-keys';
import type { ObjectOrigins } from '../../../changes/lock/object-origins';
import { objectKeysOf } from '../../../changes/lock/object-origins';
import { startObjectRow } from '../../../changes/target';
import { hasOtherCreator, wasDelivered } from '../../drift/field-owners';
import type { Placement } from '../../drift/object-namespaces';
import { placeObjects } from '../../drift/object-namespaces';
import type { ClusterObject } from '../../system/kubectl';
import { section, shortened } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import { undeliveredKeys } from '../cluster-output';
import { keysOf } from '../tasks/manifest-objects';
import { tasksOf } from '../tasks/tasks';
import { readPlacedObjects } from './placed-objects';
import { saveObjects } from './saved-objects';

/** Finds out where the objects of a run belong, and which of them somebody else has created. */
export class OriginSurvey {
  private readonly placement: Placement;
  /** With their namespaces, as in the lock. */
  private readonly preexisting: Set<string>;
  /** The objects that `apply` has not sent yet, by their keys, each with its live object if it exists. */
  private readonly arriving = new Map<string, ClusterObject | undefined>();

  /**
   * Reads the cluster, and changes nothing. The run must be connected.
   *
   * @param record The objects that the cluster may have got already.
   * @param manifests The objects that the run may send.
   * @throws CommandError if the cluster is unreachable.
   */
  public constructor(
    private readonly run: ApplyRun,
    private readonly record: ClusterRecord,
    manifests: readonly ClusterObject[],
  ) {
    const removed = run.cluster.rows
      .filter(({ delivery }) => delivery === 'deletion')
      .map(({ target }) => parseKey(target.name))
      .map(({ kind, ...metadata }) => ({ kind, metadata }));
    this.placement = placeObjects([...manifests, ...removed], record, run.kubectl);
    this.preexisting = new Set(record.preexisting);
    // The lock does not know who has created an object whose first delivery it has not seen.
    for (const [key, live] of this.read(removed)) {
      if (live && (this.placement.chosen.has(key) || hasOtherCreator(live))) this.preexisting.add(this.liveKey(key));
    }
    for (const [key, live] of this.read(this.neverSent(manifests))) {
      if (live === undefined || !this.isFromUnfinishedRun(key, live)) this.arriving.set(key, live);
    }
  }

  /** What is known so far, including the namespaces that new objects would get. */
  public get origins(): ObjectOrigins {
    return { namespaces: this.placement.namespaces, preexisting: [...this.preexisting] };
  }

  /** What the operator should know before the objects with these keys are sent. */
  public describe(keys: ReadonlySet<string>): string {
    const { chosen, warnings } = this.placement;
    const list = (isListed: (key: string) => boolean): readonly string[] =>
      shortened([...keys].filter(isListed).map((key) => startObjectRow(this.liveKey(key)).subject));
    const placed = list((key) => chosen.has(key));
    const existing = list((key) => this.arriving.get(key) !== undefined);
    return (
      warnings +
      section('These objects name no namespace. They get this one, and stay there:', placed) +
      section('These objects exist, but apply did not create them. It saves copies, and overwrites them:', existing)
    );
  }

  /**
   * Prepares the first delivery of objects: it saves those that exist, and passes the origins to `store`.
   *
   * @throws CommandError if the copies cannot be written.
   */
  public takeOver(keys: ReadonlySet<string>, store: (origins: ObjectOrigins) => void): void {
    const taken = [...this.arriving].filter(([key]) => keys.has(key));
    saveObjects(
      this.run,
      taken.flatMap(([, live]) => (live ? [live] : [])),
    );
    for (const [key, live] of taken) {
      if (live === undefined) this.preexisting.delete(this.liveKey(key));
      else this.preexisting.add(this.liveKey(key));
    }
    const { namespaces, chosen } = this.placement;
    const current = new Set([...objectKeysOf(this.record), ...keysOf(tasksOf(this.run.cluster))]);
    // A run that sends nothing should leave the lock alone, so only others drop the objects that are gone.
    const settled = Object.entries(namespaces).filter(([key]) =>
      chosen.has(key) && this.arriving.has(key) ? keys.has(key) : current.has(key) || keys.size === 0,
    );
    store({ ...this.origins, namespaces: Object.fromEntries(settled) });
    if (taken.length > 0) this.run.journal.set('done', ...taken.map(([key]) => this.journalId(key)));
  }

  private neverSent(manifests: readonly ClusterObject[]): readonly ClusterObject[] {
    const { cluster } = this.run;
    if (cluster.deployed === undefined) return manifests;
    const waiting = new Set([...undeliveredKeys(cluster), ...this.placement.chosen]);
    const delivered = objectKeysOf(cluster.deployed).filter((key) => !waiting.has(key));
    const sent = new Set(delivered.map((key) => this.liveKey(key)));
    const wanted = new Set(objectKeysOf(cluster.wanted));
    const added = new Set([...wanted].filter((key) => !sent.has(this.liveKey(key))));
    // A patch can rename an object, and then only its kind is certain.
    const written = keysOf(tasksOf(cluster));
    const renamedKinds = new Set([...added].filter((key) => !written.has(key)).map(kindOf));
    return manifests.filter((manifest) => {
      const key = keyOfObject(manifest);
      return wanted.has(key) ? added.has(key) : waiting.has(key) || renamedKinds.has(kindOf(key));
    });
  }

  /** A new cluster gets objects from its installer too, and its creation may have begun on another machine. */
  private isFromUnfinishedRun(key: string, live: ClusterObject): boolean {
    const { cluster, journal } = this.run;
    const isExpected = cluster.deployed === undefined || journal.has(this.journalId(key));
    return isExpected && wasDelivered(live) && (this.preexisting.has(this.liveKey(key)) || !hasOtherCreator(live));
  }

  private read(manifests: readonly ClusterObject[]): ReadonlyMap<string, ClusterObject | undefined> {
    const live = readPlacedObjects(manifests, this.placement.namespaces, this.run.kubectl);
    return new Map([...live].map(([key, { object }]) => [key, object]));
  }

  private liveKey(key: string): string {
    return liveKey(key, this.placement.namespaces);
  }

  private journalId(key: string): string {
    return `take-over:${encodeURI(this.liveKey(key))}`;
  }
}
