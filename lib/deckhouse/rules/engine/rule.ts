import type { IConstruct } from 'constructs';

import type { FindingDetails } from '../../../core/errors/error';
import type { FindingType, FindingLevel } from '../../../core/errors/finding-type';
import { defineFinding } from '../../../core/errors/finding-type';
import type { DeckhouseRelease } from '../../release';
import type { ReleaseFeature } from '../../release-features';
import { firstReleaseWith } from '../../release-features';
import type { ObjectView } from './object-view';
import type { RenderedTree } from './rendered-tree';

/** A rule's code and descriptions. They go into `docs/errors.md`. */
export interface RuleText {
  /** Its code, KV3100 to KV3999. */
  readonly code: string;
  readonly level: FindingLevel;
  /** True if Deckhouse accepts the input and the rule is only our advice. Advice can be acknowledged, as can all warnings. */
  readonly advice?: boolean;
  /** The problem, in one lower-case line. */
  readonly title: string;
  /** Why it matters, in a few sentences. */
  readonly explanation: string;
  /** The fix, for findings that do not provide their own. */
  readonly fix?: string;
  /** The origin: a schema, a webhook, dhctl, a measured behaviour, or our own advice. */
  readonly source: string;
  /**
   * Deckhouse's check that rejects the input. For releases without it the rule is advice, with a separate code that can be
   * acknowledged.
   *
   * @default - all releases reject it
   */
  readonly enforced?: Enforcement;
}

/** A check of newer releases, which rejects an input that is also harmful in earlier releases. */
export interface Enforcement {
  readonly by: ReleaseFeature;
  /** The code of the advice for earlier releases. */
  readonly before: string;
}

/** A place in an object. */
export interface Place {
  readonly scope: IConstruct;
  readonly property: string;
}

/** Reports a problem at a property of the object. */
export type Report = (property: string, details: Omit<FindingDetails, 'property'>) => void;

/**
 * Reports a problem at a construct.
 *
 * Hand-written objects are not checked. If one conflicts with an object of the library, the problem is reported at the
 * library's object, given as `instead`.
 */
export type ReportAt = (
  scope: IConstruct,
  property: string,
  details: Omit<FindingDetails, 'property'>,
  instead?: Place,
) => void;

/** The codes of a rule. */
export interface Rule {
  readonly finding: FindingType;
  /** The finding for releases that do not reject the input yet. */
  readonly earlier?: { readonly without: ReleaseFeature; readonly finding: FindingType };
}

/** The finding of a rule for a release. */
export function findingFor({ finding, earlier }: Rule, release: DeckhouseRelease): FindingType {
  return earlier === undefined || release.has(earlier.without) ? finding : earlier.finding;
}

/** A rule about a single object. */
export interface ObjectRule extends Rule {
  /** Kinds of objects or documents that it checks. */
  readonly kinds: readonly string[];
  readonly check: (view: ObjectView<unknown>, report: Report) => void;
}

/** A rule over all objects of a cluster, wherever they are in the program. */
export interface TreeRule extends Rule {
  readonly check: (tree: RenderedTree, report: ReportAt) => void;
}

/**
 * Defines a rule about a single object. Errors that Deckhouse would raise are thrown by the constructor, and checked
 * again at synth after patches and lazy values; advice and warnings are reported at synth.
 *
 * @param text The rule's code and descriptions.
 * @param kinds The kinds it checks.
 * @param check Calls `report` for every problem.
 */
export function objectRule<T>(
  text: RuleText,
  kinds: readonly string[],
  check: (view: ObjectView<T>, report: Report) => void,
): ObjectRule {
  return { ...findings(text), kinds, check: check as ObjectRule['check'] };
}

/**
 * Defines a rule over all objects of a cluster. It runs at synth.
 *
 * @param text The rule's code and descriptions.
 * @param check Calls `report` for every problem.
 */
export function treeRule(text: RuleText, check: TreeRule['check']): TreeRule {
  return { ...findings(text), check };
}

function findings({ enforced, ...text }: RuleText): Rule {
  const finding = defineFinding('deckhouse', { ...text, rule: true });
  if (enforced === undefined) return { finding };
  const { by, before: code } = enforced;
  const since = firstReleaseWith(by);
  const title = `${text.title}, before ${since}`;
  const source = `our own before ${since}, when the platform accepts it; then ${text.code}`;
  return {
    finding,
    earlier: { without: by, finding: defineFinding('deckhouse', { ...finding, code, title, source, advice: true }) },
  };
}

/** Whether an export of a rule file is a rule. */
export function isRule(x: unknown): x is ObjectRule | TreeRule {
  return typeof x === 'object' && x !== null && 'finding' in x && 'check' in x;
}
