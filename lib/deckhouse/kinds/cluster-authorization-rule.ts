import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { isUnresolved } from '../../core/schema/check-schema';
import { LABEL_PATTERN } from '../../core/schema/patterns';
import { exactlyOneOf, flag, list, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { LABEL_KEY_FORM } from '../../core/values/labels';
import type { FieldValues, PlatformKind } from './kind';
import { OBJECT_NAME } from './kind';
import type { LabelSelector } from './node-group-instances';
import { MATCH_EXPRESSIONS, SELECTOR_VALUE, valuesProblem } from './node-group-instances';

/** A user, group or service account that gets permissions. */
export interface AuthorizationSubject {
  /** The type of subject. */
  readonly kind: 'User' | 'Group' | 'ServiceAccount';
  /** Name of the subject. For a User of the module user-authn: the e-mail address. For a Group: its field `name`. */
  readonly name: string;
  /**
   * Namespace of the ServiceAccount.
   *
   * @default - none; required for a ServiceAccount, and not allowed for the others
   */
  readonly namespace?: string;
}

/** An additional ClusterRole. */
export interface AdditionalRole {
  /** `rbac.authorization.k8s.io`. */
  readonly apiGroup: string;
  /** The kind of the role. */
  readonly kind: 'ClusterRole';
  /** Name of the role. */
  readonly name: string;
}

/** The namespaces to which the permissions apply: one of the two. */
export interface AuthorizedNamespaces {
  /**
   * Namespaces with these labels.
   *
   * @default - none
   */
  readonly labelSelector?: LabelSelector;
  /**
   * All namespaces, including Deckhouse's own.
   *
   * @default - none
   */
  readonly matchAny?: boolean;
}

/** The access levels, from the lowest to the highest. */
export type AccessLevel =
  'User' | 'PrivilegedUser' | 'Editor' | 'Admin' | 'ClusterEditor' | 'ClusterAdmin' | 'SuperAdmin';

/**
 * The fields of a ClusterAuthorizationRule.
 *
 * @see https://deckhouse.io/modules/user-authz/cr.html#clusterauthorizationrule
 */
export interface ClusterAuthorizationRuleSpec {
  /** Who gets the permissions: at least one subject. */
  readonly subjects: readonly AuthorizationSubject[];
  /**
   * The access level: `User` can read everything except Secrets; `PrivilegedUser` can also open shells in containers;
   * `Editor` can change applications, `Admin` also their helper objects; `ClusterEditor` and `ClusterAdmin` the same
   * for the whole cluster; `SuperAdmin` can do anything.
   *
   * @default - only `additionalRoles`
   */
  readonly accessLevel?: AccessLevel;
  /**
   * Whether the subjects can forward ports.
   *
   * @default false
   */
  readonly portForwarding?: boolean;
  /**
   * Whether the subjects can scale Deployments and StatefulSets.
   *
   * @default false
   */
  readonly allowScale?: boolean;
  /**
   * The namespaces to which the permissions apply. It needs `enableMultiTenancy` of the module user-authz, which only
   * paid editions have.
   *
   * @default - all except Deckhouse's own
   */
  readonly namespaceSelector?: AuthorizedNamespaces;
  /**
   * Regular expressions for namespaces. Outdated: use `namespaceSelector`.
   *
   * @default - all
   */
  readonly limitNamespaces?: readonly string[];
  /**
   * Whether the permissions also apply to Deckhouse's own namespaces. Outdated: use `namespaceSelector`.
   *
   * @default false
   */
  readonly allowAccessToSystemNamespaces?: boolean;
  /**
   * Additional ClusterRoles, for exceptional cases.
   *
   * @default - none
   */
  readonly additionalRoles?: readonly AdditionalRole[];
}

const NAMESPACES = object<LabelSelector>({
  matchLabels: optional(map(text(SELECTOR_VALUE), LABEL_KEY_FORM)),
  matchExpressions: optional(MATCH_EXPRESSIONS),
});

export const CLUSTER_AUTHORIZATION_RULE_SPEC = object<ClusterAuthorizationRuleSpec>({
  subjects: required(
    list(
      object<AuthorizationSubject>({
        kind: required(oneOf(['User', 'Group', 'ServiceAccount'])),
        name: required(text({ minLength: 1 })),
        namespace: optional(text(LABEL_PATTERN)),
      }),
    ),
  ),
  accessLevel: optional(
    oneOf<AccessLevel>(['User', 'PrivilegedUser', 'Editor', 'Admin', 'ClusterEditor', 'ClusterAdmin', 'SuperAdmin']),
  ),
  portForwarding: optional(flag(), { platformDefault: 'false' }),
  allowScale: optional(flag(), { platformDefault: 'false' }),
  namespaceSelector: optional(
    object<AuthorizedNamespaces>({ labelSelector: optional(NAMESPACES), matchAny: optional(flag()) }, [
      exactlyOneOf('labelSelector', 'matchAny'),
    ]),
  ),
  limitNamespaces: optional(list(text({ minLength: 1 }))),
  allowAccessToSystemNamespaces: optional(flag(), { platformDefault: 'false' }),
  additionalRoles: optional(
    list(
      object<AdditionalRole>({
        apiGroup: required(text({ minLength: 1 })),
        kind: required(oneOf(['ClusterRole'])),
        name: required(text({ minLength: 1 })),
      }),
    ),
  ),
});

export const CLUSTER_AUTHORIZATION_RULE: PlatformKind = {
  kind: 'ClusterAuthorizationRule',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1' }],
  fields: { spec: required(CLUSTER_AUTHORIZATION_RULE_SPEC) },
  name: OBJECT_NAME,
  validate: validateRule,
};

function validateRule(body: FieldValues): readonly Diagnostic[] {
  if (isUnresolved(body.spec)) return [];
  const { subjects, namespaceSelector } = body.spec as ClusterAuthorizationRuleSpec;
  return [
    ...(isUnresolved(subjects) ? [] : subjects.flatMap(validateSubject)),
    ...(isUnresolved(namespaceSelector) ? [] : validateNamespace(namespaceSelector ?? {})),
  ];
}

function validateSubject({ kind, namespace }: AuthorizationSubject, i: number): readonly Diagnostic[] {
  if (kind !== 'ServiceAccount' || (namespace !== undefined && namespace !== null)) return [];
  const property = `spec.subjects[${i}].namespace`;
  const details = { message: 'the namespace of the ServiceAccount is missing', property, fix: 'add namespace' };
  return [{ type: CORE.requiredField, details }];
}

function validateNamespace({ labelSelector, matchAny }: AuthorizedNamespaces): readonly Diagnostic[] {
  const at = 'spec.namespaceSelector';
  if (matchAny === false) {
    const details = {
      message: 'matchAny has an invalid value: it can only be true',
      property: `${at}.matchAny`,
      given: 'false',
      allowed: 'true',
    };
    return [{ type: CORE.notInSet, details }];
  }
  if (labelSelector === undefined || labelSelector === null || isUnresolved(labelSelector)) return [];
  const { matchExpressions = [] } = labelSelector;
  if (Object.keys(labelSelector).length === 0) {
    const details = { message: 'the selector is empty', property: `${at}.labelSelector`, fix: 'add matchLabels' };
    return [{ type: CORE.noneOfChoice, details }];
  }
  return (isUnresolved(matchExpressions) ? [] : matchExpressions).flatMap((condition, i) => {
    const problem = valuesProblem(condition);
    const property = `${at}.labelSelector.matchExpressions[${i}].values`;
    return problem === undefined ? [] : [{ type: CORE.requiredField, details: { ...problem, property } }];
  });
}
