import { show } from '../../core/errors/format';
import { ruleLint } from './lint';

/** Groups that the API server, or the authenticators of a cluster, give to users. */
const GROUP =
  /^system:(?:authenticated|unauthenticated|masters|nodes|monitoring|serviceaccounts(?::[^:]+)?|bootstrappers(?::.+)?)$/;
/** Users of the control plane, of nodes and of Pods. */
const USER =
  /^system:(?:anonymous|apiserver|kube-controller-manager|kube-scheduler|kube-proxy|node:[^:]+|serviceaccount:[^:]+:[^:]+)$/;
/** Incomplete names that are neither a user nor a group, with the fix. */
const INCOMPLETE: readonly (readonly [RegExp, string])[] = [
  [/^system:node$/, 'write system:node:NAME for one node, or the group system:nodes for all'],
  [
    /^system:serviceaccount(?::[^:]*)?$/,
    'write system:serviceaccount:NAMESPACE:NAME, or the group system:serviceaccounts:NAMESPACE for all of a namespace',
  ],
];

export const OTHER_LIST = ruleLint(
  {
    code: 'KV4215',
    level: 'warning',
    title: 'a group is named among the users, or a user among the groups',
    explanation:
      'system:nodes, system:masters and system:authenticated are groups. system:node:NAME and system:serviceaccount:NAMESPACE:NAME ' +
      'are users.',
    fix: 'move it to the other list',
    source: 'Kubernetes documentation on authentication',
  },
  (rule, report) => {
    for (const [property, wrong, problem, fix] of [
      ['users', GROUP, 'is a group, but is listed in users', 'name it in userGroups'],
      ['userGroups', USER, 'is a user, but is listed in userGroups', 'name it in users'],
    ] as const) {
      (rule[property] ?? []).forEach((name, i) => {
        const [, incomplete] = INCOMPLETE.find(([pattern]) => pattern.test(name)) ?? [];
        if (incomplete !== undefined) {
          report([property, i], {
            message: `no user or group is named ${show(name)}`,
            given: show(name),
            fix: incomplete,
          });
        } else if (wrong.test(name)) {
          report([property, i], { message: `${show(name)} ${problem}`, given: show(name), fix });
        }
      });
    }
  },
);

export const NOT_IN_GROUPS = ruleLint(
  {
    code: 'KV4218',
    level: 'warning',
    title: 'a user is in none of the groups of its rule',
    explanation:
      'A request must match both users and userGroups. The members of system:serviceaccounts are named ' +
      'system:serviceaccount:NAMESPACE:NAME, and those of system:nodes system:node:NAME.',
    fix: 'write the full name, or give the users and the groups separate rules',
    source: 'Kubernetes documentation on authentication',
  },
  ({ users = [], userGroups = [] }, report) => {
    const prefixes = userGroups.map(memberPrefix);
    if (prefixes.length === 0) return;
    users.forEach((name, i) => {
      if (prefixes.some((prefix) => name.startsWith(prefix))) return;
      report(['users', i], {
        message: `${show(name)} is in none of the userGroups of this rule`,
        given: show(name),
        allowed: `a name that starts with ${prefixes.join(' or ')}`,
      });
    });
  },
);

/** How the names of a group's members start. Empty if they can have any name. */
function memberPrefix(group: string): string {
  if (group === 'system:nodes') return 'system:node:';
  const namespace = /^system:serviceaccounts(:[^:]+)?$/.exec(group);
  return namespace === null ? '' : `system:serviceaccount${namespace[1] ?? ''}:`;
}
