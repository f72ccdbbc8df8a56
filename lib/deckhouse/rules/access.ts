import { show } from '../../core/errors/format';
import { KUBERNETES_SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import type { ClusterAuthorizationRuleSpec } from '../kinds/cluster-authorization-rule';
import type { GroupSpec } from '../kinds/group';
import type { NodeUserSpec } from '../kinds/node-user';
import type { UserSpec } from '../kinds/user';
import type { RenderedObject } from './engine/rendered-object';
import { objectRule, treeRule } from './engine/rule';

// What the webhooks of user-authn, user-authz, node-manager and ingress-nginx reject.

interface Body<T> {
  readonly spec: T;
}

/** Pairs each object with the first earlier object that has the same key and conflicts with it. */
function findDuplicates<T>(
  objects: readonly RenderedObject<Body<T>>[],
  keyOf: (spec: T) => unknown,
  conflict: (a: T, b: T) => boolean = () => true,
): readonly (readonly [RenderedObject<Body<T>>, RenderedObject<Body<T>>])[] {
  const seen = new Map<unknown, RenderedObject<Body<T>>[]>();
  return objects.flatMap((object) => {
    const key = keyOf(object.fields.spec);
    const earlier = seen.get(key) ?? [];
    const other = earlier.find(({ fields }) => conflict(fields.spec, object.fields.spec));
    earlier.push(object);
    seen.set(key, earlier);
    return other === undefined ? [] : [[object, other] as const];
  });
}

function shareNodes({ nodeGroups: a = ['*'] }: NodeUserSpec, { nodeGroups: b = ['*'] }: NodeUserSpec): boolean {
  return a.includes('*') || b.includes('*') || a.some((group) => b.includes(group));
}

export const IDENTITIES_ARE_UNIQUE = treeRule(
  {
    code: 'KV3841',
    level: 'error',
    title: 'two objects describe the same user or group',
    explanation:
      'Deckhouse rejects a second User with the same email, a second Group with the same name, and a second NodeUser with the same uid on the same nodes.',
    fix: 'give each its own value, or merge the two',
    source: "Deckhouse's webhooks of user-authn and node-manager",
  },
  (tree, report) => {
    const found = [
      ['email', findDuplicates(tree.own<Body<UserSpec>>('User'), ({ email }) => email)],
      ['name', findDuplicates(tree.own<Body<GroupSpec>>('Group'), ({ name }) => name)],
      ['uid', findDuplicates(tree.own<Body<NodeUserSpec>>('NodeUser'), ({ uid }) => uid, shareNodes)],
    ] as const;
    for (const [field, pairs] of found) {
      for (const [object, other] of pairs)
        report(object.scope, `spec.${field}`, { message: `the ${other.kind} ${other.name} has the same ${field}` });
    }
  },
);

export const GROUP_NAME_IS_FREE = objectRule<Body<GroupSpec>>(
  {
    code: 'KV3842',
    level: 'error',
    title: 'the name of a Group begins with `system:`',
    explanation: 'Kubernetes reserves these names for its own groups, such as system:masters.',
    fix: 'choose a name without that prefix',
    source: "Deckhouse's webhook of user-authn",
  },
  ['Group'],
  ({ fields: { spec } }, report) => {
    if (spec.name.startsWith('system:'))
      report('spec.name', {
        message: `the group name ${show(spec.name)} starts with the reserved prefix system:`,
        given: spec.name,
      });
  },
);

export const CONTROLLER_NAME_IS_FREE = objectRule(
  {
    code: 'KV3843',
    level: 'error',
    title: 'the name of an ingress controller ends in `-failover`',
    explanation: 'Deckhouse reserves these names for the second controller of the inlet HostWithFailover.',
    fix: 'choose a name without that suffix',
    source: "Deckhouse's webhook of ingress-nginx",
  },
  ['IngressNginxController'],
  ({ name }, report) => {
    if (name.endsWith('-failover'))
      report('metadata.name', {
        message: `the controller name ${name} ends with the reserved suffix -failover`,
        given: name,
      });
  },
);

const NAMESPACE_OPTIONS = ['limitNamespaces', 'namespaceSelector', 'allowAccessToSystemNamespaces'] as const;

export const LIMITS_NEED_MULTI_TENANCY = treeRule(
  {
    code: 'KV3844',
    level: 'error',
    title: 'an authorization rule limits namespaces, but multi-tenancy is off',
    explanation:
      'Without enableMultiTenancy in the settings of user-authz, Deckhouse rejects such a rule. This is checked only if the program has that ModuleConfig.',
    fix: 'set enableMultiTenancy: true in the settings of user-authz, or remove the limit',
    source: "Deckhouse's webhook of user-authz",
  },
  (tree, report) => {
    if (tree.moduleConfig('user-authz') === undefined || tree.settings('user-authz').enableMultiTenancy === true)
      return;
    for (const { scope, fields } of tree.own<Body<ClusterAuthorizationRuleSpec>>('ClusterAuthorizationRule')) {
      const key = NAMESPACE_OPTIONS.find((one) => fields.spec[one] !== undefined);
      if (key !== undefined)
        report(scope, `spec.${key}`, { message: 'the ModuleConfig user-authz does not enable multi-tenancy' });
    }
  },
);

export const SUBJECTS_ARE_VALID = objectRule<Body<ClusterAuthorizationRuleSpec>>(
  {
    code: 'KV3845',
    level: 'error',
    title: 'an authorization rule has no subjects, or an invalid one',
    explanation:
      'Deckhouse rejects an empty list of subjects, a User or Group with a namespace, and a ServiceAccount whose name is not a DNS name.',
    fix: 'correct the subjects; remove a rule that has none',
    source: "Deckhouse's webhook of user-authz",
  },
  ['ClusterAuthorizationRule'],
  ({ fields: { spec } }, report) => {
    if (spec.subjects.length === 0)
      report('spec.subjects', { message: 'the rule has no subjects', fix: 'add a subject, or remove the rule' });
    spec.subjects.forEach(({ kind, name, namespace }, i) => {
      if (kind !== 'ServiceAccount' && namespace !== undefined)
        report(`spec.subjects[${i}].namespace`, {
          message: `a ${kind} has no namespace`,
          given: namespace,
          fix: 'remove it; to limit the rule to namespaces, use namespaceSelector',
        });
      if (kind === 'ServiceAccount' && !KUBERNETES_SUBDOMAIN_PATTERN.pattern.test(name))
        report(`spec.subjects[${i}].name`, {
          message: 'this is not the name of a ServiceAccount',
          given: show(name),
          allowed: 'lower-case letters, digits, hyphens and dots',
          fix: 'write only its name here, and its namespace in `namespace`',
        });
    });
  },
);

export const USER_LISTS_NO_GROUPS = objectRule<Body<UserSpec>>(
  {
    code: 'KV3846',
    level: 'error',
    advice: true,
    title: 'a User lists its groups',
    explanation:
      'Deckhouse rejects a new User with `groups`, but an existing one may keep them. So this is a warning unless the cluster is new.',
    fix: 'remove `groups`, and list the user in the `members` of each Group',
    source: "Deckhouse's webhook of user-authn",
  },
  ['User'],
  ({ fields: { spec } }, report) => {
    if (spec.groups !== undefined && spec.groups.length > 0)
      report('spec.groups', { message: 'Deckhouse does not create a User that lists groups' });
  },
);
