import { readFileSync } from 'node:fs';

import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { joinErrors, KvorumError, raise } from '../core/errors/error';
import { show } from '../core/errors/format';
import { hasMark } from '../core/mark';
import { toYaml } from '../core/output/yaml';
import { checkSchema } from '../core/schema/check-schema';
import { flag, list, object, oneOf, optional } from '../core/schema/schema';
import { validateAcknowledgements, validateOpen } from './acknowledge';
import type { ApiServerAudit, ApiServerAuditOptions } from './api-server';
import { apiServerAudit } from './api-server';
import { checkSource } from './check';
import { AUDIT } from './codes';
import type { AuditFinding, SourcePosition } from './finding';
import { locateFindings, SourceFile } from './finding';
import { kubernetesMinor, USUAL_KUBERNETES } from './kubernetes-version';
import { lintPolicy } from './lint';
import { ruleMatches } from './match';
import type { AuditPolicySpec, AuditRuleProps, AuditStage } from './model';
import { AUDIT_STAGES } from './model';
import type { AuditDecision, AuditPolicyOptions, AuditReadOptions } from './policy-options';
import type { PolicyPlace } from './policy-place';
import { recommendedRules, withFormerRecommendation } from './recommended';
import type { AuditRequest } from './request';
import { plainRequest } from './request';
import { AuditRule } from './rule';
import { validateServer } from './validate-server';

const POLICY = Symbol.for('kvorum/AuditPolicy');
const OPTIONS = object<AuditPolicyOptions>({
  omitStages: optional(list(oneOf(AUDIT_STAGES))),
  omitManagedFields: optional(flag()),
});

interface Origin {
  readonly file: SourceFile;
  readonly ignored: readonly Diagnostic<PolicyPlace>[];
  readonly acknowledged: Readonly<Record<string, string>>;
}

/**
 * An audit policy of kube-apiserver: an ordered list of rules. The first rule that matches a request decides how much
 * of it is logged. Policies are immutable.
 */
export class AuditPolicy {
  /**
   * A policy made of rules.
   *
   * @param rules The rules, in their order. At least one.
   * @param options Options for all of them.
   * @throws KV4004 without a rule, KV4152 for a value that is not a rule, KV12xx for invalid options.
   */
  public static of(rules: readonly AuditRule[], options: AuditPolicyOptions = {}): AuditPolicy {
    const errors = checkSchema(OPTIONS, options, '', { name: 'Kubernetes', isAtLeast: () => true }).map(
      ({ type, details }) => new KvorumError(type, undefined, details),
    );
    const given: unknown = rules;
    const items: readonly unknown[] = Array.isArray(given) ? given : [given];
    items.forEach((rule, i) => {
      if (AuditRule.isAuditRule(rule)) return;
      const details = { message: 'the value is not an AuditRule', property: `rules[${i}]`, given: show(rule) };
      errors.push(new KvorumError(AUDIT.badPolicy, undefined, details));
    });
    if (items.length === 0) {
      errors.push(new KvorumError(AUDIT.noRules, undefined, { message: 'the policy has no rules', property: 'rules' }));
    }
    if (errors.length > 0) raise(joinErrors(errors));
    return new AuditPolicy(rules, options, undefined);
  }

  /**
   * Builds a policy rule by rule.
   *
   * @param options Options for all of them.
   */
  public static builder(options: AuditPolicyOptions = {}): AuditPolicyBuilder {
    return new AuditPolicyBuilder(options);
  }

  /**
   * A policy to start with. It logs changes by all users, access to secrets and tokens without their content, shells
   * and port forwards into containers, changes of RBAC with the request body, and unauthenticated requests. Reads,
   * probes, events and leases are not logged. There is one entry per request, written when it ends, with the outcome.
   */
  public static recommended(): AuditPolicy {
    AuditPolicy.#recommended ??= new AuditPolicy(recommendedRules(), { omitStages: ['RequestReceived'] }, undefined);
    return AuditPolicy.#recommended;
  }

  /**
   * Reads a policy as the API server does.
   *
   * @param text The text, YAML 1.1 or JSON.
   * @param options How it is read.
   * @throws KV40xx for problems that the API server rejects, KV41xx for those that it ignores and that are not
   * acknowledged, each with its position.
   */
  public static fromYaml(text: string, options: AuditReadOptions = {}): AuditPolicy {
    return AuditPolicy.read(text, options.file ?? 'policy.yaml', options);
  }

  /**
   * Reads a policy from a file, as the API server does.
   *
   * @param path The file. A relative path starts at the working folder.
   * @param options How it is read.
   * @throws KV4153 when it cannot be read, and as `fromYaml`.
   */
  public static fromFile(path: string, options: AuditReadOptions = {}): AuditPolicy {
    let bytes;
    try {
      bytes = readFileSync(path);
    } catch (e) {
      const { code = 'unknown error' } = e as { readonly code?: string };
      const details = { message: `the file cannot be read: ${code}`, given: show(path) };
      return raise(new KvorumError(AUDIT.unreadableFile, undefined, details));
    }
    return AuditPolicy.read(bytes, options.file ?? path, options);
  }

  /**
   * All findings of a policy: errors that the API server raises, problems that it ignores, and lints. Lints run only if
   * there are no errors. Acknowledged findings are left out.
   *
   * @param content The text or the bytes of a file.
   * @param options How it is read.
   * @throws KV1001 to KV1003 for an invalid acknowledgement.
   */
  public static check(content: string | Uint8Array, options: AuditReadOptions = {}): readonly AuditFinding[] {
    const acknowledged = validateAcknowledgements(options.acknowledge);
    const { source, spec, refused, ignored } = checkSource(content, targetKubernetesMinor(options));
    const file = new SourceFile(options.file ?? 'policy.yaml', source);
    const lints = refused.length > 0 ? [] : lintPolicy(spec);
    return locateFindings(validateOpen([...refused, ...ignored, ...lints], acknowledged), file);
  }

  /**
   * The errors for which the API server of a version rejects this policy; empty if it accepts it.
   *
   * @param content The text or the bytes of a file.
   * @param options How it is read.
   */
  public static serverVerdict(content: string | Uint8Array, options: AuditReadOptions = {}): readonly AuditFinding[] {
    const { source, refused } = checkSource(content, targetKubernetesMinor(options));
    return locateFindings(refused, new SourceFile(options.file ?? 'policy.yaml', source));
  }

  /** Whether `x` is a policy, also when it comes from another copy of the library. */
  public static isAuditPolicy(x: unknown): x is AuditPolicy {
    return hasMark(x, POLICY);
  }

  /**
   * Reads a policy that the API server accepts, with the positions of its rules. Problems that the server ignores are
   * skipped.
   *
   * @internal
   */
  public static _lenient(
    content: string | Uint8Array,
    options: AuditReadOptions,
  ): { readonly policy: AuditPolicy; readonly places: readonly SourcePosition[] } {
    const { source, spec } = checkSource(content, targetKubernetesMinor(options));
    const file = new SourceFile(options.file ?? 'policy.yaml', source);
    return {
      policy: AuditPolicy.fromSpec(spec, undefined),
      places: spec.rules.map((_, i) => file.position(file.spanAt(['rules', i]).start)),
    };
  }

  private static read(content: string | Uint8Array, file: string, options: AuditReadOptions): AuditPolicy {
    const acknowledged = validateAcknowledgements(options.acknowledge);
    const { source, spec, refused, ignored } = checkSource(content, targetKubernetesMinor(options));
    const origin = { file: new SourceFile(file, source), ignored, acknowledged };
    const open = [...refused, ...ignored.filter(({ type }) => !Object.hasOwn(acknowledged, type.code))];
    if (open.length > 0) raise(joinErrors(locateFindings(open, origin.file).map((f) => f.toError())));
    return AuditPolicy.fromSpec(spec, origin);
  }

  private static fromSpec(spec: AuditPolicySpec, origin: Origin | undefined): AuditPolicy {
    const { rules, omitStages, omitManagedFields } = spec;
    const options = {
      ...(omitStages && { omitStages }),
      ...(omitManagedFields !== undefined && { omitManagedFields }),
    };
    return new AuditPolicy(
      rules.map((rule) => AuditRule._read(rule)),
      options,
      origin,
    );
  }

  /** The rules, in their order. */
  public readonly rules: readonly AuditRule[];
  /** Stages at which nothing is written, whatever the rule. */
  public readonly omitStages: readonly AuditStage[];
  static #recommended: AuditPolicy | undefined;
  readonly #omitManagedFields: boolean | undefined;
  readonly #origin: Origin | undefined;

  private constructor(rules: readonly AuditRule[], options: AuditPolicyOptions, origin: Origin | undefined) {
    this.rules = Object.freeze([...rules]);
    this.omitStages = Object.freeze([...(options.omitStages ?? [])]);
    this.#omitManagedFields = options.omitManagedFields;
    this.#origin = origin;
    Object.defineProperty(this, POLICY, { value: true });
    Object.freeze(this);
  }

  /**
   * The policy that the same program had with kvorum 0.5.0.
   *
   * @internal
   */
  public _formerly(): AuditPolicy {
    const options = { omitStages: this.omitStages, omitManagedFields: this.#omitManagedFields };
    return new AuditPolicy(withFormerRecommendation(this.rules), options, undefined);
  }

  /** The policy as data, as in the file. */
  public get spec(): AuditPolicySpec {
    const omitManagedFields = this.#omitManagedFields;
    return {
      rules: this.rules.map(({ spec }) => spec),
      ...(this.omitStages.length > 0 && { omitStages: this.omitStages }),
      ...(omitManagedFields !== undefined && { omitManagedFields }),
    };
  }

  /**
   * How the API server handles a request.
   *
   * @throws KV4151 for an impossible request.
   */
  public evaluate(request: AuditRequest): AuditDecision {
    const plain = plainRequest(request);
    const index = this.rules.findIndex(({ spec }) => ruleMatches(spec, plain));
    const rule = this.rules[index];
    const omitted = [...this.omitStages, ...(rule?.spec.omitStages ?? [])];
    return {
      level: rule?.level ?? 'None',
      omitStages: AUDIT_STAGES.filter((stage) => omitted.includes(stage)),
      omitManagedFields: rule?.spec.omitManagedFields ?? this.#omitManagedFields ?? false,
      rule,
      index,
    };
  }

  /**
   * The errors for which the API server of a version rejects this policy, and lints.
   *
   * @param options The version. `file` and `acknowledge` are those with which the policy was read.
   */
  public findings(options: AuditReadOptions = {}): readonly AuditFinding[] {
    const { spec } = this;
    const acknowledged = { ...this.#origin?.acknowledged, ...validateAcknowledgements(options.acknowledge) };
    const ignored = this.#origin?.ignored ?? [];
    const problems = [...validateServer(spec, targetKubernetesMinor(options)), ...lintPolicy(spec)];
    return locateFindings(validateOpen(problems, acknowledged, ignored), this.#origin?.file);
  }

  /** The policy as YAML, without the comments of the file that it was read from. */
  public toYaml(): string {
    return renderPolicy(this.spec);
  }

  /**
   * The file, the arguments and the volumes that an API server needs for this policy, in kubeadm's format. Deckhouse
   * sets these up itself.
   *
   * @throws KV4154 for invalid paths and numbers.
   */
  public forApiServer(options: ApiServerAuditOptions = {}): ApiServerAudit {
    return apiServerAudit(this.toYaml(), options);
  }

  /** @internal */
  public _findingsOf(problems: readonly Diagnostic<PolicyPlace>[]): readonly AuditFinding[] {
    const acknowledged = this.#origin?.acknowledged ?? {};
    return locateFindings(
      problems.filter(({ type }) => !Object.hasOwn(acknowledged, type.code)),
      this.#origin?.file,
    );
  }
}

/** Builds a policy rule by rule, in the order of the calls. */
export class AuditPolicyBuilder {
  private readonly rules: AuditRule[] = [];

  /** @internal */
  public constructor(private readonly options: AuditPolicyOptions) {}

  /** Logs nothing of these requests. */
  public none(props: AuditRuleProps = {}): this {
    return this.add(AuditRule.none(props));
  }

  /** Logs who did what and when. */
  public metadata(props: AuditRuleProps = {}): this {
    return this.add(AuditRule.metadata(props));
  }

  /** Logs the metadata and the request body. */
  public request(props: AuditRuleProps = {}): this {
    return this.add(AuditRule.request(props));
  }

  /** Logs the metadata, the request body and the response body. */
  public requestResponse(props: AuditRuleProps = {}): this {
    return this.add(AuditRule.requestResponse(props));
  }

  /** Adds existing rules, for example those of another policy. */
  public add(...rules: readonly AuditRule[]): this {
    this.rules.push(...rules);
    return this;
  }

  /**
   * The policy. You can continue to use the builder: rules that you add later are not part of this policy.
   *
   * @throws KV4004 without a rule.
   */
  public build(): AuditPolicy {
    return AuditPolicy.of([...this.rules], this.options);
  }
}

function targetKubernetesMinor({ kubernetes = USUAL_KUBERNETES }: AuditReadOptions): number {
  return kubernetesMinor(kubernetes);
}

/** Renders a policy as a file. Strings that YAML 1.1 would read as another type are quoted. */
export function renderPolicy({ rules, omitStages, omitManagedFields }: AuditPolicySpec): string {
  return toYaml({
    apiVersion: 'audit.k8s.io/v1',
    kind: 'Policy',
    ...(omitStages !== undefined && omitStages.length > 0 && { omitStages }),
    ...(omitManagedFields !== undefined && { omitManagedFields }),
    rules,
  });
}

/**
 * Validates a prop that must be an audit policy.
 *
 * @param path The construct.
 * @param property The prop.
 * @param value What was given.
 * @returns The error KV1203, or undefined when the value is a policy.
 */
export function auditPolicyProblem(path: string, property: string, value: unknown): KvorumError | undefined {
  if (AuditPolicy.isAuditPolicy(value)) return undefined;
  const details = { message: 'the value is not an audit policy', property, given: show(value) };
  return new KvorumError(CORE.wrongType, path, { ...details, allowed: 'an AuditPolicy of kvorum/audit' });
}
