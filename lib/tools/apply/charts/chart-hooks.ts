import { chartEventsIn, stableKeys } from '../../../changes/lock/generated-values';
import { keyOfObject } from '../../../changes/lock/object-keys';
import { objectKeysOf } from '../../../changes/lock/object-origins';
import { startObjectRow } from '../../../changes/target';
import { onceFor } from '../../../core/once-for';
import type { ChartEvent } from '../../../core/output/helm-hooks';
import { runsOnce, showsInstallation } from '../../../core/output/helm-hooks';
import type { Namespaces } from '../../drift/object-namespaces';
import type { ClusterObject, Kubectl } from '../../system/kubectl';
import { section, shortened } from '../../system/section';
import type { ClusterOutput, ManifestFile } from '../cluster-output';
import { undeliveredKeys } from '../cluster-output';
import type { Journal } from '../journal';
import { readPlacedObjects } from '../origins/placed-objects';
import { objectsOf, reviseObjects } from '../tasks/manifest-objects';
import type { Task } from '../tasks/tasks';
import { deliversObjects, tasksOf } from '../tasks/tasks';

/** The objects of a chart that has hooks. */
interface HookedChart {
  readonly source: string;
  readonly objects: readonly ClusterObject[];
}

/** What a run knows about the cluster. Without it, the lock alone decides. */
export interface LiveCharts {
  readonly kubectl: Kubectl;
  readonly namespaces: Namespaces | undefined;
  readonly journal: Journal;
  /** The keys of the objects that the run changes because the program has changed. A new cluster needs none. */
  readonly changed?: ReadonlySet<string>;
}

/** The hooks that a run sends. A chart is what one construct has created, such as `Helm`. */
export class ChartHooks {
  /** The keys of the hooks that are due. */
  public readonly due = new Set<string>();
  /** The keys of the due hooks whose earlier objects are deleted first. */
  private readonly existing = new Set<string>();
  private readonly events = new Map<string, ChartEvent>();

  /** @throws CommandError if the cluster is unreachable. */
  public constructor(
    private readonly cluster: ClusterOutput,
    private readonly live?: LiveCharts,
  ) {
    const eventsOf = chartEventsIn(cluster.generated?.values);
    for (const [source, objects] of Map.groupBy(objectsOf(tasksOf(cluster)), (object) =>
      this.sourceOf(keyOfObject(object)),
    )) {
      if (objects.every((object) => eventsOf(object) === undefined)) continue;
      const event = this.findEvent({ source, objects });
      if (event === undefined) continue;
      this.events.set(source, event);
      const hooks = objects.filter((object) => eventsOf(object)?.includes(event));
      const existing = this.findExisting(hooks);
      for (const hook of hooks) {
        const key = keyOfObject(hook);
        // An interrupted installation has sent this one already.
        if (existing.has(key) && event === 'install') continue;
        this.due.add(key);
        if (existing.has(key) && runsOnce(hook)) this.existing.add(key);
      }
    }
  }

  /**
   * Leaves out the hooks that are not due.
   *
   * @param sent The keys of the objects that the run has sent before it ran the program again.
   */
  public select(cluster: ClusterOutput, sent: ReadonlySet<string> = new Set()): ClusterOutput {
    const hooks = hookKeys(cluster);
    const stableKey = stableKeys(cluster.generated?.values ?? {});
    const due = new Set([...this.due.difference(sent)].map(stableKey));
    const selected = reviseObjects(
      cluster,
      (key) => hooks.has(key) && !due.has(stableKey(key)),
      () => undefined,
    );
    if (this.existing.size === 0) return selected;
    const withReplaced = onceFor((file: ManifestFile) => ({ ...file, replaced: this.existing }));
    return { ...selected, manifestsOf: (step) => selected.manifestsOf(step).map(withReplaced) };
  }

  /** Lists the hooks among the objects with these keys. */
  public describe(sent: ReadonlySet<string>): string {
    const lines = [...this.due.intersection(sent)].map((key) => {
      const source = this.sourceOf(key);
      const note = this.existing.has(key) ? '; the earlier one is deleted' : '';
      return `${startObjectRow(key).subject}  (${this.events.get(source)} of ${source}${note})`;
    });
    return section('These hooks are sent together with their charts:', shortened(lines));
  }

  /** Notes what happens to each chart. Once some of its objects are sent, the cluster no longer shows that. */
  public begin(sent: ReadonlySet<string>): void {
    const sources = new Set([...this.due.intersection(sent)].map((key) => this.sourceOf(key)));
    const ids = [...this.events].flatMap(([source, event]) => (sources.has(source) ? journalId(event, source) : []));
    if (ids.length > 0) this.live?.journal.set('done', ...ids);
  }

  /** Only the objects of the Pod network have no construct. */
  private sourceOf(key: string): string {
    return this.cluster.constructs.get(key)?.source ?? 'the Pod network';
  }

  private findEvent({ source, objects }: HookedChart): ChartEvent | undefined {
    const { cluster, live } = this;
    const { deployed } = cluster;
    if (deployed === undefined) return 'install';
    const interrupted = live && findInterruptedEvent(cluster, live.journal, source);
    if (interrupted !== undefined) return interrupted;

    const stableKey = stableKeys(cluster.generated?.values ?? {});
    const own = objects.filter(showsInstallation);
    const recorded = new Set(objectKeysOf(deployed));
    const unsent = undeliveredKeys(cluster);
    const isRecorded = own
      .map((object) => stableKey(keyOfObject(object)))
      .some((key) => recorded.has(key) && !unsent.has(key));
    const changed = live?.changed ?? new Set(cluster.rows.map(({ target }) => target.name));
    if (!objects.map(keyOfObject).some((key) => changed.has(key) || changed.has(stableKey(key)))) return undefined;
    return isRecorded || this.findExisting(own).size > 0 ? 'upgrade' : 'install';
  }

  /** An object that the user may not read may exist. */
  private findExisting(objects: readonly ClusterObject[]): ReadonlySet<string> {
    if (this.live === undefined) return new Set();
    const found = [...readPlacedObjects(objects, this.live.namespaces, this.live.kubectl)];
    return new Set(found.flatMap(([key, { object, refusal }]) => (object || refusal === 'forbidden' ? key : [])));
  }
}

/** The keys of a cluster's hooks. */
export function hookKeys(cluster: ClusterOutput): ReadonlySet<string> {
  const eventsOf = chartEventsIn(cluster.generated?.values);
  return new Set(
    objectsOf(tasksOf(cluster)).flatMap((object) => (eventsOf(object) === undefined ? [] : keyOfObject(object))),
  );
}

function findInterruptedEvent(cluster: ClusterOutput, journal: Journal, source: string): ChartEvent | undefined {
  const event = (['install', 'upgrade'] as const).find((one) => journal.has(journalId(one, source)));
  const isUnfinished = (task: Task): boolean => deliversObjects(task) && journal.unfinished.includes(task.id);
  return event !== undefined && tasksOf(cluster).some(isUnfinished) ? event : undefined;
}

function journalId(event: ChartEvent, source: string): string {
  return `${event}-chart:${encodeURI(source)}`;
}
