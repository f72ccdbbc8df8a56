import type { RunbookCluster } from './cluster';
import { startPage } from './document/start-page';
import type { RunbookFile } from './file';
import type { Observed } from './observed';
import { checkObservedState } from './observed';
import { Plan } from './plan';
import type { Procedure } from './procedure';
import type { Refusal } from './refusal';
import { isRefusal } from './refusal';
import { statusScript } from './status/status-script';
import { withDrainSupport } from './steps/drain';
import { withJumpHostCheck } from './steps/jump-host';
import { LANGUAGES } from './text';

/**
 * The runbooks of one cluster. Each platform has a subclass with a method for every operation that it supports. A
 * method returns either a plan, proven against a model of the cluster, or a refusal with the reason and a safe
 * alternative.
 */
export abstract class Runbooks {
  /** @internal */
  protected constructor(
    /** @internal */
    public readonly _cluster: RunbookCluster,
    private readonly observed: Observed,
  ) {}

  /** The files that every cluster has: the status script, the start page, and a script and documents for each common failure. */
  public files(): readonly RunbookFile[] {
    const status = { name: 'status.sh', text: (): string => statusScript(this._cluster) };
    const plans = this._common().filter((plan): plan is Plan => !isRefusal(plan));
    const pages = LANGUAGES.map((language) => ({
      name: language === 'en' ? 'README.md' : `README.${language}.md`,
      text: (): string => startPage(this._cluster, plans, language),
    }));
    return [status, ...pages, ...plans.flatMap((plan) => plan.files())];
  }

  /**
   * The operations that any cluster of the platform may need, in the order in which operators look for them.
   *
   * @internal
   */
  protected abstract _common(): readonly (Plan | Refusal)[];

  /**
   * Proves a procedure.
   *
   * @internal
   */
  protected _plan(procedure: Procedure | Refusal): Plan | Refusal {
    if (isRefusal(procedure)) return procedure;
    return (
      checkObservedState(this._cluster, procedure, this.observed) ??
      Plan._of(this._cluster, withDrainSupport(withJumpHostCheck(this._cluster, procedure)))
    );
  }
}
