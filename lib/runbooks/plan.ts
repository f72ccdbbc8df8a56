import { digestOf } from '../core/digest';
import type { RunbookCluster } from './cluster';
import { OPERATIONS } from './codes';
import { renderMarkdown } from './document/markdown';
import type { RunbookFile } from './file';
import { prove, spareOf } from './model/proof';
import { initialSituation } from './model/situation';
import type { Procedure } from './procedure';
import { ONLY_CASE } from './procedure';
import type { Refusal } from './refusal';
import { createRejection, isRefusal } from './refusal';
import { renderScript } from './script/script';
import type { QuorumLine, Step } from './step';
import type { RunbookLanguage, RunbookText } from './text';
import { LANGUAGES } from './text';

/** Steps for one cluster, proven against a model of it. They are rendered as a document and as an equivalent script. */
export class Plan {
  /** Whether the result is a refusal rather than a plan. */
  public static isRefusal(x: Plan | Refusal): x is Refusal {
    return isRefusal(x);
  }

  /**
   * Proves a procedure.
   *
   * @internal
   */
  public static _of(cluster: RunbookCluster, procedure: Procedure): Plan | Refusal {
    const { steps, cases = ONLY_CASE, result = cluster.masterNames, name } = procedure;
    const problem = stepsProblem(steps);
    if (problem !== undefined) return notProven(`${name}: ${problem}`);
    if (cases.length === 0) return notProven(`${name}: there is no scenario to verify it against`);
    const worst: QuorumLine[] = [];
    // Computed once, because a procedure for any worker has one case per worker.
    const whole = initialSituation(cluster, []);
    for (const { binding, lost, ailing, result: atEnd = result } of cases) {
      const begin = lost.length === 0 && ailing === undefined ? whole : initialSituation(cluster, lost, ailing);
      const proof = prove(steps, begin, atEnd, binding);
      if (proof.gap !== undefined) {
        const { step, reason } = proof.gap;
        return notProven(`${name}, step ${step}: ${reason}`);
      }
      // The document describes the usual case.
      if (ailing !== undefined || atEnd !== result) continue;
      proof.lines.forEach((line, i) => {
        const before = worst[i];
        if (before === undefined || spareOf(line) < spareOf(before)) worst[i] = line;
      });
    }
    const proven = steps.map((step, i): Step => ({ ...step, quorum: worst[i]! }));
    return new Plan(cluster, { ...procedure, steps: proven });
  }

  private digest: string | undefined;

  private constructor(
    private readonly cluster: RunbookCluster,
    private readonly procedure: Procedure,
  ) {}

  /** The name of the operation, and of its files: `replace-master`. */
  public get operation(): string {
    return this.procedure.name;
  }

  /**
   * Its purpose, one sentence.
   *
   * @internal
   */
  public get _purpose(): RunbookText {
    return this.procedure.purpose;
  }

  /** The steps, in order, each with its worst-case etcd member counts. */
  public get steps(): readonly Step[] {
    return this.procedure.steps;
  }

  /** A digest of the plan and its cluster. It is the last line in the journal of a completed run. */
  public get hash(): string {
    this.digest ??= digestOfPlan(this.cluster, this.procedure);
    return this.digest;
  }

  /** Its files: the script, and the document in each language. */
  public files(): readonly RunbookFile[] {
    const documents = LANGUAGES.map((language) => ({
      name: `${this.operation}${language === 'en' ? '' : `.${language}`}.md`,
      text: () => this.markdown(language),
    }));
    const script = { name: `${this.operation}.sh`, text: (): string => this.script() };
    return [this.procedure.takesOver === true ? { ...script, _takesOver: true } : script, ...documents];
  }

  /** The document, in Markdown. */
  public markdown(language: RunbookLanguage = 'en'): string {
    return renderMarkdown(this.cluster, this.procedure, language);
  }

  /** The bash script for the operator's machine. */
  public script(): string {
    const {
      name,
      purpose,
      options = [],
      opening = '',
      variables = [],
      newHosts = [],
      runsEtcd = false,
      usesKubectl = true,
      steps,
      afterwards,
    } = this.procedure;
    return renderScript({
      cluster: this.cluster,
      operation: name,
      purpose: purpose.en,
      notice: this.procedure.notice,
      options,
      opening,
      messages: this.procedure.messages,
      variables,
      newHosts,
      runsEtcd,
      usesKubectl,
      steps,
      hash: this.hash,
      afterApply: this.procedure.afterApply,
      ifUnchanged: this.procedure.ifUnchanged,
      ...(afterwards === undefined ? {} : { afterwards }),
    });
  }
}

function notProven(reason: string): Refusal {
  return createRejection(OPERATIONS.notProven, reason, 'report it, and do not run the steps by hand');
}

/** Descriptive text is excluded, and the commands of each kind of step count once. */
function digestOfPlan(cluster: RunbookCluster, { name, options = [], opening, newHosts, steps }: Procedure): string {
  const kinds = new Map(steps.map(({ kind, commands, question }) => [kind, [commands, question]]));
  const order = steps.map(({ id, kind, hosts }) => [id, kind, hosts]);
  const given = options.map((option) => ({ ...option, help: option.help.en }));
  return digestOf(JSON.stringify([cluster, name, given, opening, newHosts, [...kinds], order]), 16);
}

/** A name that is valid for `--until` and in a journal line. */
const ID = /^[a-z0-9][a-z0-9.-]*$/;

/**
 * Why these steps cannot go into one script, or undefined if they can. A script has one function per kind of step, and
 * identifies steps by id.
 */
function stepsProblem(steps: readonly Step[]): string | undefined {
  const kinds = new Map<string, Step>();
  const ids = new Set<string>();
  for (const step of steps) {
    const { id, kind } = step;
    if (!ID.test(id)) return `the id ${id} has characters other than lower-case letters, digits, hyphens and dots`;
    if (ids.has(id)) return `two steps have the id ${id}`;
    const other = kinds.get(kind);
    if (other !== undefined && workOf(other) !== workOf(step)) {
      return `${other.id} and ${id} are of the kind ${kind}, and do different things`;
    }
    ids.add(id);
    kinds.set(kind, step);
  }
  return undefined;
}

function workOf({ commands, question, fallback, diagnosis, toType, interactive }: Step): string {
  return JSON.stringify([commands, question, fallback, diagnosis, toType, interactive]);
}
