import type { Path } from '../report/path';
import type { FoundInText } from '../report/report-of';
import type { ReportRule } from '../report/rule';
import type { IgnitionSpec, Spec } from '../schema/versions';
import { formatSpec } from '../schema/versions';

/** The applicable rules, and the findings so far. */
export class CheckContext {
  /** All findings, in upstream's order. */
  public readonly found: FoundInText[] = [];
  /** The path of the object that is being checked. */
  public readonly path: (string | number)[] = [];

  /**
   * @param spec The spec of the config, by its minor number.
   */
  public constructor(public readonly spec: Spec) {}

  /** The spec as a version string. */
  public get version(): IgnitionSpec {
    return formatSpec(this.spec);
  }

  /**
   * Adds a finding if `problem` is set. It uses the rule with that message, or the last rule for any other message,
   * such as a decoder's.
   */
  public addProblem(problem: string | undefined, at: Path, ...rules: readonly ReportRule[]): void {
    if (problem === undefined) return;
    this.add(rules.find(({ message }) => message === problem) ?? rules[rules.length - 1]!, at, problem);
  }

  /** Adds a finding at a field of the object that is being checked. */
  public add(rule: ReportRule, at: Path = [], message: string = rule.message): void {
    this.found.push({ rule, path: [...this.path, ...at], message });
  }
}

/** Checks one object. */
export type Check<T> = (object: T, context: CheckContext) => void;
