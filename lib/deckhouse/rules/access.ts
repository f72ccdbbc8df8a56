import { show } from '../../core/errors/format';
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
      const key = (['limitNamespaces', 'namespaceSelector'] as const).find((one) => fields.spec[one] !== undefined);
      if (key !== undefined)
        report(scope, `spec.${key}`, { message: 'the ModuleConfig user-authz does not enable multi-tenancy' });
    }
  },
);
