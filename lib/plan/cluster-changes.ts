import type { Change, ChangeFinding } from '../changes/change';
import { describeChange, describeEffect, runbooksIn } from '../changes/change-report';
import { CHANGES } from '../changes/codes';
import { holdBack } from '../changes/hold-back/hold-back';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import { kindOf } from '../changes/lock/object-keys';
import { isSame } from '../changes/lock/lock-text';
import { isOfConstructs } from '../changes/lock/record-parts';
import type { Row } from '../changes/target';
import { toChange } from '../changes/target';
import type { WrittenPlan } from '../changes/written-plan';
import { PLAN_VERSION } from '../changes/written-plan';
import { digestOfCluster } from '../changes/lock/revision';
import { isEmergency } from '../core/errors/emergency';
import { quoteBashWord } from '../core/output/bash-word';
import type { ManifestRevision } from '../core/output/written-manifests';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import { isRefusal } from '../runbooks/refusal';
import { compareClusters, PLATFORMS } from './compare-clusters';
import { stopsSynth } from './stopping-rows';

/** The difference between a deployed cluster and the program. */
export class ClusterChanges {
  /** The changes, blocking ones first. */
  public readonly changes: readonly Change[];
  private readonly rows: readonly Row[];

  /**
   * @param name The name of the cluster: its path in the app.
   * @param deployed The cluster in the lock.
   * @param wanted The cluster in the program.
   * @param plans The runbooks generated for the change, and the reasons why any could not be generated.
   */
  public constructor(
    private readonly name: string,
    private readonly deployed: ClusterRecord,
    /** The cluster as the program describes it. */
    public readonly wanted: ClusterRecord,
    private readonly plans: readonly (Plan | Refusal)[] = [],
  ) {
    this.rows = compareClusters(deployed, wanted);
    this.changes = this.rows.map(toChange);
  }

  /**
   * The manifests to write until the runbooks are done.
   *
   * @internal
   */
  public _revision(): ManifestRevision {
    return holdBack(this.name, { before: this.deployed, after: this.wanted, platforms: PLATFORMS }, this.changes);
  }

  /**
   * An error for each change that the cluster rejects, and a warning for each runbook. Single constructs get an error instead
   * of that warning.
   *
   * @param folder The runbook folder, for the warnings.
   */
  public findings(folder = `kvorum.out/${this.name}/runbooks`): readonly ChangeFinding[] {
    // Only manifests deliver changes of Deckhouse's nodes, and an emergency run writes none.
    const isTolerated = ({ target }: Row): boolean =>
      isEmergency() &&
      this.deployed.platform === 'Deckhouse' &&
      (target.type === 'host' || kindOf(target.name) === 'NodeGroup');
    const refused = this.rows.filter((row) => row.effect === 'refused' && !isTolerated(row));
    return [
      ...refused.map((change) => {
        const { subject, property, after, note } = change;
        const correct = `\`kvorum accept ${this.name} --correct ${quoteBashWord(`${property}=${String(after)}`)}\` if the cluster has always had this value`;
        const fix =
          note === undefined
            ? `revert the change, or run \`kvorum accept --forget ${this.name}\` when the cluster was re-created${typeof after === 'string' && property !== undefined ? `, or ${correct}` : ''}`
            : `revert the change: ${note}`;
        const details = { message: describeChange(change), property: property ?? subject, fix };
        return { type: CHANGES.refused, details };
      }),
      ...this.plans.filter(isRefusal).map(({ reason, instead }) => {
        return { type: CHANGES.refused, details: { message: reason, fix: instead } };
      }),
      ...(isOfConstructs(this.deployed) ? this.stoppingFindings() : this.pendingFindings(folder)),
    ];
  }

  private stoppingFindings(): readonly ChangeFinding[] {
    const fix =
      `review \`kvorum plan\`, prepare the cluster, and run \`kvorum accept ${quoteBashWord(this.name)}\`; or revert the change. ` +
      'Without a cdk8s.yaml, both commands need --app';
    return this.rows
      .filter((row) => stopsSynth(row, this.deployed))
      .map((row) => ({
        type: CHANGES.notAccepted,
        details: { message: `${describeChange(row)}: ${describeEffect(row)}`, fix },
      }));
  }

  private pendingFindings(folder: string): readonly ChangeFinding[] {
    return runbooksIn(this.changes).map((runbook) => {
      const causes = this.rows.filter((change) => change.runbook === runbook && change.effect === 'needs a runbook');
      const message = `${causes.map(describeChange).join('; ')}: it waits for the runbook ${runbook}`;
      const fix =
        this.planOf(runbook) === undefined
          ? (causes.find((row) => row.fix !== undefined)?.fix ??
            `apply it by hand, then run \`kvorum accept ${this.name} --by-hand REASON\``)
          : `run ${folder}/${runbook}.md, then run \`kvorum accept ${this.name}\``;
      return { type: CHANGES.pending, details: { message, fix } };
    });
  }

  /** The digests of the runbook scripts that an earlier synth wrote for the same change. */
  private earlierPlans(runbook: string, written: WrittenPlan): readonly string[] {
    const causes = (changes: readonly Change[]): unknown =>
      changes
        .filter((change) => change.runbook === runbook && change.effect === 'needs a runbook')
        .map(({ subject, property, before, after }) => [subject, property, before, after]);
    if (!isSame(causes(written.changes), causes(this.changes))) return [];
    const known = [written.runbooks[runbook] ?? [], written.earlier?.[runbook] ?? []].flat();
    return known.filter((hash) => hash !== this.planOf(runbook)?.hash);
  }

  private planOf(runbook: string): Plan | undefined {
    return this.plans.find((plan): plan is Plan => !isRefusal(plan) && plan.operation === runbook);
  }

  /**
   * The text of `plan.json`.
   *
   * @param written The plan that a runbook was started with.
   */
  public toText(written?: WrittenPlan): string {
    const runbooks = runbooksIn(this.changes);
    const earlier =
      written === undefined ? [] : runbooks.map((name) => [name, this.earlierPlans(name, written)] as const);
    const counting = earlier.filter(([, plans]) => plans.length > 0);
    const plan: WrittenPlan = {
      version: PLAN_VERSION,
      deployed: digestOfCluster(this.deployed),
      wanted: digestOfCluster(this.wanted),
      changes: this.changes,
      runbooks: Object.fromEntries(runbooks.map((name) => [name, this.planOf(name)?.hash ?? null])),
      ...(counting.length === 0 ? {} : { earlier: Object.fromEntries(counting) }),
    };
    return `${JSON.stringify(plan, undefined, 2)}\n`;
  }
}
