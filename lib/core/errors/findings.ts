import type { IConstruct } from 'constructs';

import { requireConstruct } from '../construct-path';
import { hasPlaceholder } from '../secrets/secret-value';
import { CORE } from './codes';
import type { FindingDetails } from './error';
import { describe, KvorumError, raise } from './error';
import { toFailures } from './failing-warnings';
import type { AcknowledgedFinding, Finding, FindingCheck, FindingSet } from './finding';
import { problemOf, qualifiedCode } from './finding';
import type { FindingType } from './finding-type';
import { acceptsAcknowledgement, findingType, isAcknowledgeable, isForgedType } from './finding-type';
import { reasonOf, show, typeName } from './format';
import { printWarning } from './warn';

interface Acknowledgement {
  readonly code: string;
  readonly reason: string;
}

interface Collected {
  readonly findings: readonly Finding[];
  readonly errors: readonly KvorumError[];
}

const FINDINGS = Symbol.for('kvorum/Findings');

/**
 * The warnings and deferred errors of a construct, and the acknowledgements that accept them.
 *
 * A constructor throws the errors that it can detect. Problems that only appear at synth, and our own advice, are
 * collected here. The app prints and reports them, and you can acknowledge them with a reason.
 */
export class Findings {
  /** The findings of a construct. An acknowledgement also applies to everything below the construct. */
  public static of(scope: IConstruct): Findings {
    requireConstruct(scope);
    const known = (scope as { [FINDINGS]?: Findings })[FINDINGS];
    if (known !== undefined) return known;
    const made = new Findings(scope);
    Object.defineProperty(scope, FINDINGS, { value: made });
    return made;
  }

  private readonly reported: Finding[] = [];
  private readonly checks: FindingCheck[] = [];
  private readonly acknowledgements: Acknowledgement[] = [];

  private constructor(private readonly scope: IConstruct) {
    // A plain cdk8s.App does not support findings, but it does run every construct's validations.
    scope.node.addValidation({ validate: () => validateAlone(this, scope) });
  }

  /**
   * Accepts every finding with this code at this construct and below it.
   *
   * @param code The code of a warning, or of an error that is our own advice. Codes from outside the library do not
   * start with KV. For an unknown Deckhouse field or API version it is `CODE:subject`, as the error gives it, and the call
   * must come before the object is created.
   * @param reason Why it is accepted. The report shows it.
   * @throws KV1001 for an unknown code, KV1002 for a problem that the platform itself rejects, KV1003 without a reason.
   */
  public acknowledge(code: string, reason: string): void {
    const type = findingType(withoutSubject(code));
    // Codes from other libraries are only known once they are reported. A code that is never reported causes a warning.
    if (type === undefined && (typeof code !== 'string' || code === '' || /^kv/i.test(code))) {
      raise(new KvorumError(CORE.unknownCode, this.scope, { message: 'the code does not exist', given: show(code) }));
    }
    if (type !== undefined && !acceptsAcknowledgement(type)) {
      raise(
        new KvorumError(CORE.notAcknowledgeable, this.scope, {
          message: `${code} cannot be acknowledged: ${type.title}`,
          given: code,
          ...(type.fix === undefined ? {} : { fix: type.fix }),
        }),
      );
    }
    if (typeof reason !== 'string' || reason.trim() === '') {
      raise(new KvorumError(CORE.emptyReason, this.scope, { message: `the acknowledgement of ${code} has no reason` }));
    }
    if (hasPlaceholder(reason)) {
      const message = `the reason of the acknowledgement of ${code} holds a secret, and the report would show it`;
      raise(new KvorumError(CORE.secretPlace, this.scope, { message }));
    }
    // The last reason wins. Otherwise one of the two acknowledgements would match no finding.
    const earlier = this.acknowledgements.findIndex((a) => a.code === code);
    if (earlier >= 0) this.acknowledgements.splice(earlier, 1);
    this.acknowledgements.push({ code, reason: reason.trim() });
  }

  /**
   * Reports a finding about this construct.
   *
   * @param type The definition of its code. Your own codes must not start with KV.
   * @param details The problem.
   * @throws KV1010 if the type uses one of this library's codes but was not defined by it.
   */
  public report(type: FindingType, details: FindingDetails): void {
    const finding = { type, scope: this.scope, details };
    const problem = problemOf(finding);
    if (problem !== undefined) raise(new KvorumError(CORE.wrongType, this.scope, { message: problem }));
    if (isForgedType(type)) raise(forgedTypeError(finding));
    this.reported.push(finding);
  }

  /**
   * Adds a check that runs at synth.
   *
   * @param check Called once per synth. Its findings may be about any construct.
   */
  public addCheck(check: FindingCheck): void {
    if (typeof check !== 'function') {
      const details = { message: `the check is ${typeName(check)}`, allowed: 'a function' };
      raise(new KvorumError(CORE.wrongType, this.scope, details));
    }
    if (checksRunning)
      raise(
        new KvorumError(CORE.lateCheck, this.scope, {
          message: 'it is too late for a check: the checks are already running',
        }),
      );
    this.checks.push(check);
  }

  /** @internal */
  public _collect(): Collected {
    const findings = [...this.reported];
    const errors: KvorumError[] = [];
    const giveUp = (why: string): void => {
      const details = { message: `a check failed: ${why}` };
      findings.push({ type: CORE.checkFailed, scope: this.scope, details });
    };
    for (const check of this.checks) {
      try {
        for (const finding of whileChecking(check)) {
          const problem = problemOf(finding);
          if (problem !== undefined) giveUp(problem);
          else if (isForgedType(finding.type)) errors.push(forgedTypeError(finding));
          else findings.push(finding);
        }
      } catch (e) {
        // One failing check must not hide the findings of the others.
        if (!KvorumError.isKvorumError(e)) giveUp(reasonOf(e));
        else for (const single of e.all) errors.push(single.locatedAt(this.scope));
      }
    }
    return { findings, errors };
  }

  /** @internal */
  public _acknowledgements(): readonly Acknowledgement[] {
    return this.acknowledgements;
  }
}

/** The code of an acknowledgement. Anything but `CODE:subject` of a type that has subjects is unchanged. */
function withoutSubject(given: string): string {
  const code = typeof given === 'string' ? /^(KV\d{4}):[\w./-]+$/.exec(given)?.[1] : undefined;
  return code !== undefined && findingType(code)?._hasSubjects === true ? code : given;
}

// Module state rather than an argument, because a check may call the public `addCheck` on any construct.
let checksRunning = false;

function whileChecking(check: FindingCheck): readonly Finding[] {
  checksRunning = true;
  try {
    const found: unknown = check();
    if (Array.isArray(found)) return found as readonly Finding[];
    throw new TypeError(`it returned ${typeName(found)} where a list of findings is expected`);
  } finally {
    checksRunning = false;
  }
}

function forgedTypeError({ type, scope }: Finding): KvorumError {
  const message = `a finding type defined outside this library has the code ${type.code}`;
  return new KvorumError(CORE.forgedKind, scope, { message, given: show(type.code) });
}

// Module state, keyed by tree root, because a plain cdk8s.App calls validations without arguments. It records whether
// findings are being collected, and which ones were printed.
const collecting = new WeakSet<IConstruct>();
const printed = new WeakMap<IConstruct, Set<string>>();

/**
 * Runs all checks and construct validations of a tree, and groups the findings.
 *
 * @param root The root of the tree.
 * @param extra The caller's own findings. They can be acknowledged like all others.
 * @param constructs All constructs of the tree, parents first.
 */
export function collectFindings(
  root: IConstruct,
  extra: readonly Finding[] = [],
  constructs: readonly IConstruct[] = root.node.findAll(),
): FindingSet {
  return whileCollecting(root, () => {
    const found: Finding[] = [];
    const thrown: KvorumError[] = [];
    for (const scope of constructs) {
      const own = (scope as { [FINDINGS]?: Findings })[FINDINGS]?._collect();
      if (own !== undefined) {
        for (const finding of own.findings) found.push(finding);
        for (const error of own.errors) thrown.push(error);
      }
      for (const message of validateForeign(scope)) {
        found.push({ type: CORE.foreignValidation, scope, details: { message } });
      }
    }
    const set = classifyFindings(constructs, [...found, ...extra]);
    return { ...set, errors: [...thrown, ...set.errors] };
  });
}

/**
 * Runs an action during which construct validations do not report findings, because the caller collects them.
 *
 * @internal
 */
export function whileCollecting<T>(root: IConstruct, action: () => T): T {
  if (collecting.has(root)) return action();
  collecting.add(root);
  try {
    return action();
  } finally {
    collecting.delete(root);
  }
}

/** The messages of the validations that were added to a construct by `node.addValidation`. */
function validateForeign(scope: IConstruct): readonly string[] {
  try {
    return scope.node.validate().map(String);
  } catch (e) {
    return [reasonOf(e)];
  }
}

/** Formats a warning for printing. */
export function formatWarning(finding: Finding): string {
  const { type, scope, details } = finding;
  return describe(type, scope.node.path, details).replace(type.code, `warning ${type.code}`);
}

function classifyFindings(constructs: readonly IConstruct[], found: readonly Finding[]): FindingSet {
  const errors: KvorumError[] = [];
  const warnings: Finding[] = [];
  const acknowledged: AcknowledgedFinding[] = [];
  const used = new Set<Acknowledgement>();
  for (const finding of found) {
    const canAcknowledge = finding.details.subject === undefined ? isAcknowledgeable : acceptsAcknowledgement;
    const match = canAcknowledge(findingType(finding.type.code) ?? finding.type)
      ? (findAcknowledgement(qualifiedCode(finding), finding.scope) ??
        findAcknowledgement(finding.type.code, finding.scope))
      : undefined;
    if (match !== undefined) {
      used.add(match.acknowledgement);
      const { reason } = match.acknowledgement;
      acknowledged.push({ ...finding, reason, acknowledgedAt: match.at.node.path });
    } else if (finding.type.level === 'error') {
      errors.push(new KvorumError(finding.type, finding.scope, finding.details));
    } else {
      warnings.push(finding);
    }
  }
  for (const scope of constructs) {
    for (const a of (scope as { [FINDINGS]?: Findings })[FINDINGS]?._acknowledgements() ?? []) {
      if (used.has(a)) continue;
      const details = { message: `no finding here has the code ${a.code}`, given: a.code };
      warnings.push({ type: CORE.unusedAcknowledgement, scope, details });
    }
  }
  return { errors, warnings, acknowledged };
}

/** Whether a code is acknowledged at a construct or above it. */
export function isAcknowledged(type: FindingType, scope: IConstruct): boolean {
  return findAcknowledgement(type.code, scope) !== undefined;
}

/** Whether a finding is acknowledged as `CODE:subject`, at its construct or above it. */
export function isSubjectAcknowledged(finding: Finding): boolean {
  return (
    finding.details.subject !== undefined && findAcknowledgement(qualifiedCode(finding), finding.scope) !== undefined
  );
}

function findAcknowledgement(
  code: string,
  scope: IConstruct,
): { acknowledgement: Acknowledgement; at: IConstruct } | undefined {
  for (let at: IConstruct | undefined = scope; at !== undefined; at = at.node.scope) {
    const list = (at as { [FINDINGS]?: Findings })[FINDINGS]?._acknowledgements() ?? [];
    const acknowledgement = list.find((a) => a.code === code);
    if (acknowledgement !== undefined) return { acknowledgement, at };
  }
  return undefined;
}

/** Under a plain cdk8s.App, returns errors as validation messages and prints each warning once. */
function validateAlone(findings: Findings, scope: IConstruct): string[] {
  const root = scope.node.root;
  if (collecting.has(root)) return [];
  const { findings: found, errors } = findings._collect();
  const set = classifyFindings([], found);
  const failures = toFailures(set.warnings);
  if (failures.length > 0) return [...errors, ...set.errors, ...failures].map((e) => e.message);
  const seen = printed.get(root) ?? new Set<string>();
  printed.set(root, seen);
  for (const text of set.warnings.map(formatWarning)) {
    if (seen.has(text)) continue;
    seen.add(text);
    printWarning(text);
  }
  return [...errors, ...set.errors].map((e) => e.message);
}
