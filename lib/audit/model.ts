/** How much of a request is logged. */
export type AuditLevel = 'None' | 'Metadata' | 'Request' | 'RequestResponse';

/** Every level, the least first. */
export const AUDIT_LEVELS: readonly AuditLevel[] = ['None', 'Metadata', 'Request', 'RequestResponse'];

/**
 * When an event is written.
 *
 * - `RequestReceived`: before the request is handled.
 * - `ResponseStarted`: headers have been sent, the body has not; only for long-running requests such as watches.
 * - `ResponseComplete`: the response has been sent.
 * - `Panic`: the server panicked.
 */
export type AuditStage = 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete' | 'Panic';

/** Every stage, in the order in which they come. */
export const AUDIT_STAGES: readonly AuditStage[] = ['RequestReceived', 'ResponseStarted', 'ResponseComplete', 'Panic'];

/** The resources of one API group that a rule matches. */
export interface AuditResources {
  /**
   * The API group, without a version, for example `apps`.
   *
   * @default - the core group, ''
   */
  readonly group?: string;
  /**
   * Names such as `pods`, `pods/log`, `pods/*` (pods and all their subresources) and `*` (everything in the group).
   * `pods` alone does not match subresources.
   *
   * @default - everything in the group
   */
  readonly resources?: readonly string[];
  /**
   * Names of single objects. Needs `resources`.
   *
   * @default - all objects
   */
  readonly resourceNames?: readonly string[];
}

/** The requests that a rule matches. A request has to match all properties that are set. */
export interface AuditRuleProps {
  /**
   * Names of users: exact matches, no wildcards.
   *
   * @default - all users
   */
  readonly users?: readonly string[];
  /**
   * Groups of users. One matching group is enough.
   *
   * @default - all groups
   */
  readonly userGroups?: readonly string[];
  /**
   * Verbs such as `get`, `list`, `create`.
   *
   * @default - all verbs
   */
  readonly verbs?: readonly string[];
  /**
   * Resources. One matching entry is enough.
   *
   * @default - all resources
   */
  readonly resources?: readonly AuditResources[];
  /**
   * Namespaces. The empty string means cluster-scoped resources.
   *
   * @default - all namespaces
   */
  readonly namespaces?: readonly string[];
  /**
   * Paths that are not resources, for example `/healthz*`. Only the last character can be `*`. Cannot be combined with
   * `resources` or `namespaces`.
   *
   * @default - all paths
   */
  readonly nonResourceURLs?: readonly string[];
  /**
   * Stages at which nothing is written, in addition to those of the policy.
   *
   * @default - none
   */
  readonly omitStages?: readonly AuditStage[];
  /**
   * Whether managed fields are left out of the logged objects.
   *
   * @default - the policy's setting
   */
  readonly omitManagedFields?: boolean;
}

/** One rule, as in the file. */
export interface AuditRuleSpec extends AuditRuleProps {
  /** How much is logged. */
  readonly level: AuditLevel;
}

/** A policy, as in the file, without apiVersion and kind. */
export interface AuditPolicySpec {
  /** The rules, in their order. */
  readonly rules: readonly AuditRuleSpec[];
  /**
   * Stages that are never logged, whatever the rule.
   *
   * @default - none
   */
  readonly omitStages?: readonly AuditStage[];
  /**
   * Whether managed fields are left out of the logged objects.
   *
   * @default false
   */
  readonly omitManagedFields?: boolean;
}
