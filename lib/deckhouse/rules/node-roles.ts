import type { RenderedObject } from './rendered-object';
import { propertyAt } from './rendered-object';
import type { NodeGroupFields } from './rendered-tree';
import { treeRule } from './rule';

const DEDICATED = 'dedicated.deckhouse.io';

/** The values of that taint which the components of each role tolerate. */
const TOLERATED: Readonly<Record<string, readonly string[]>> = {
  system: ['system'],
  frontend: ['frontend'],
  monitoring: ['monitoring', 'system'],
};

export const ROLES_TOLERATE_THEIR_NODES = treeRule(
  {
    code: 'KV3340',
    level: 'warning',
    title: 'components of a role do not tolerate the taints of its nodes',
    explanation:
      "As soon as a node has the label node-role.deckhouse.io/ROLE, the platform's components of that role run " +
      'only on such nodes. They tolerate dedicated.deckhouse.io with the name of the role, but neither the taint ' +
      'of the masters nor customTolerationKeys. They stay Pending when they next restart.',
    fix: 'remove the label or the taint',
    source: "Deckhouse's Helm library",
  },
  (tree, report) => {
    for (const [role, values] of Object.entries(TOLERATED)) {
      const label = `node-role.deckhouse.io/${role}`;
      const groups = tree.nodeGroups.filter(({ fields }) => fields.spec.nodeTemplate?.labels?.[label] !== undefined);
      // One group that takes them is enough.
      if (groups.some((group) => foreignTaints(group, values).length === 0)) continue;
      for (const group of groups) {
        report(group.scope, propertyAt(group, 'spec.nodeTemplate.taints'), {
          message: `components of the role ${role} can run on no node with the label ${label}`,
          given: foreignTaints(group, values).join(', '),
          allowed: values.map((value) => `${DEDICATED}=${value}`).join(', '),
        });
      }
    }
  },
);

/** The taints of a group that keep components away. Hand-written groups may hold anything. */
function foreignTaints({ own, fields }: RenderedObject<NodeGroupFields>, values: readonly string[]): readonly string[] {
  return (own ? (fields.spec.nodeTemplate?.taints ?? []) : [])
    .filter(
      ({ key, value = '', effect }) => effect !== 'PreferNoSchedule' && !(key === DEDICATED && values.includes(value)),
    )
    .map(({ key, value }) => (value === undefined ? `${key}` : `${key}=${value}`));
}
