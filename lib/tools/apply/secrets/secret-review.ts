import { section, shortened } from '../../system/section';
import type { ApplyRun } from '../apply-run';
import { undeliveredKeys } from '../cluster-output';
import { recordSecrets } from '../record/record-changes';
import type { HostChanges } from '../review/host-changes';
import type { LiveChanges } from '../review/live-changes';
import { keysOf } from '../tasks/manifest-objects';
import type { FirstDeliveries } from '../tasks/select-tasks';
import type { Task } from '../tasks/tasks';
import { tasksOf } from '../tasks/tasks';
import type { HostSecret } from './host-secrets';
import { compareHostSecrets, listHostSecrets, updatesHosts } from './host-secrets';
import { compareObjectSecrets, listObjectSecrets } from './object-secrets';
import type { ComparedSecrets, Doubt, SecretChange } from './secret-change';
import type { SecretHistory } from './secret-history';

const DOUBTS: Readonly<Record<Doubt, string>> = {
  edited: 'was changed in the cluster, and the program has another value',
  stale: 'was rotated, and the program has an earlier value',
  'needs a runbook':
    'differs, and only a runbook may change it. For a secret in `files`, raise its `revision`. Otherwise restore the former value',
  unreachable: 'has changed, but the host could not be compared',
};

const NOTHING: ComparedSecrets<HostSecret> = { matching: [], changes: [] };

/** What `SecretReview` compares. */
export interface SecretSources {
  readonly history: SecretHistory;
  /** The tasks that may send objects. */
  readonly senders: readonly Task[];
  readonly live: LiveChanges;
  /** The keys of the objects that are only sent with their charts. */
  readonly hooks: ReadonlySet<string>;
  /** Whether the run updates the hosts in any case. */
  readonly updatesHosts: boolean;
  /** Compares the hosts with the program. */
  readonly findHostChanges: (tasks: readonly Task[]) => Promise<HostChanges>;
}

/** Finds the secrets that have changed. The plan has no row for them, because the lock has nothing about their values. */
export class SecretReview {
  /**
   * Reads the cluster, and changes nothing. The run must be connected.
   *
   * @throws CommandError if the cluster is unreachable.
   */
  public static async compare(run: ApplyRun, sources: SecretSources): Promise<SecretReview> {
    const { cluster } = run;
    const { history, senders, live, hooks } = sources;
    const inObjects = listObjectSecrets(cluster, senders).filter(({ key }) => !hooks.has(key));
    const objects = compareObjectSecrets(run, inObjects, live, history);
    const updates = tasksOf(cluster).filter(updatesHosts);
    const onHosts = updates.length === 0 ? [] : listHostSecrets(cluster);
    // The history saves a login to every host if no value is new.
    const isKnown = onHosts.every((secret) => history.ageOf(secret) === 'current');
    if (onHosts.length === 0 || (isKnown && !sources.updatesHosts)) return new SecretReview(run, objects, NOTHING);
    const found = await sources.findHostChanges(updates);
    const isResumed = updates.some(({ id }) => run.skippedHosts.isUnfinished(id));
    return new SecretReview(run, objects, compareHostSecrets(cluster, onHosts, found, history, isResumed));
  }

  /** The changes that may be sent. */
  private allowed: readonly SecretChange[] = [];
  /** The secrets on hosts that a host update would overwrite without consent. */
  private blocking: readonly SecretChange[] = [];

  private constructor(
    private readonly run: ApplyRun,
    private readonly objects: ComparedSecrets,
    private readonly hosts: ComparedSecrets<HostSecret>,
  ) {}

  /** Whether the cluster has another value of some secret. */
  public get hasChanges(): boolean {
    return this.hosts.changes.length > 0 || this.objects.changes.some(({ live }) => live !== undefined);
  }

  /** The keys of the objects and host files whose secrets the run replaces. */
  public get replaced(): ReadonlySet<string> {
    return new Set(this.allowed.map(({ key }) => key));
  }

  /** Asks for the consents that the changes need, and adds the results to those for first deliveries. */
  public decide(deliveries: FirstDeliveries): FirstDeliveries {
    const unsent = undeliveredKeys(this.run.cluster);
    const withheld = new Set(deliveries.withheld);
    for (const change of this.objects.changes) {
      // The operator has already decided whether to overwrite an object that was never sent.
      const open = unsent.has(change.key) ? { ...change, doubt: undefined } : change;
      if (!withheld.has(change.key) && !this.hasConsent(open)) withheld.add(change.key);
    }
    const denied = this.hosts.changes.filter((change) => !this.hasConsent(change));
    this.blocking = denied.filter(({ doubt }) => doubt !== 'unreachable');
    // An installer writes all files of its host.
    for (const { key } of this.blocking.length > 0 ? this.hosts.changes : denied) withheld.add(key);
    const ofObjects = this.objects.changes.filter(({ key, live }) => live !== undefined && !withheld.has(key));
    const ofHosts = this.hosts.changes.filter(({ key }) => !withheld.has(key));
    this.allowed = [...ofObjects, ...ofHosts];
    const approved = deliveries.approved.union(new Set(ofObjects.map(({ key }) => key))).difference(withheld);
    return { ...deliveries, approved, withheld, ...(ofHosts.length > 0 && { hostSecrets: ofHosts }) };
  }

  /** Names the secrets that the run replaces. */
  public describe(): string {
    return section(
      'These secrets have changed, and are delivered:',
      shortened(this.allowed.map(({ name }) => `~ ${name}`)),
    );
  }

  /** Why the tasks must not run. */
  public problems(tasks: readonly Task[]): readonly string[] {
    if (!tasks.some(updatesHosts)) return [];
    return this.blocking.map(({ name, doubt }) => {
      const fix = doubt === 'needs a runbook' ? '' : '. Update your copy of the secret, or add --overwrite-edits';
      return `${name} ${DOUBTS[doubt!]}${fix}`;
    });
  }

  /** Records the values that are about to be replaced, so that no stale file brings them back if the run is killed. */
  public async begin(): Promise<void> {
    const former = this.allowed.flatMap(({ place, live }) => (live === undefined ? [] : { place, value: live }));
    await recordSecrets(this.run, former);
  }

  /** Records the values that the cluster has once these tasks are done. */
  public async finish(tasks: readonly Task[]): Promise<void> {
    const { cluster, skippedHosts } = this.run;
    const sent = keysOf(tasks);
    const skipped = skippedHosts.names;
    await recordSecrets(this.run, [
      ...this.objects.matching,
      ...this.hosts.matching,
      ...this.objects.changes.filter(({ key }) => sent.has(key)),
      ...(tasks.some(updatesHosts) ? listHostSecrets(cluster).filter(({ host }) => !skipped.includes(host)) : []),
    ]);
  }

  private hasConsent({ name, doubt, danger }: SecretChange): boolean {
    const { run } = this;
    const { log, options } = run;
    if (doubt !== undefined) {
      log.write(`The secret ${name} ${DOUBTS[doubt]}.\n`);
      if (doubt === 'needs a runbook' || doubt === 'unreachable') return false;
      if (!run.allowsOverwriting('Overwrite it?')) {
        log.write('It stays as it is. Update your copy of the secret, or run apply with --overwrite-edits.\n');
        return false;
      }
    }
    if (danger === undefined) return true;
    log.write(`The secret ${name} has changed. It ${danger}.\n`);
    if (options.replacesCredentials || (!options.yes && run.agrees('Replace it?'))) return true;
    log.write('It stays as it is. Once the new value works, run apply with --replace-credentials.\n');
    return false;
  }
}

/** Records the secrets with which a cluster was created. */
export async function recordFirstSecrets(run: ApplyRun, tasks: readonly Task[]): Promise<void> {
  await recordSecrets(run, [...listObjectSecrets(run.cluster, tasks), ...listHostSecrets(run.cluster)]);
}
