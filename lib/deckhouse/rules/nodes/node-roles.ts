import { fieldAt, fieldsAt } from '../../../core/schema/fields-at';
import type { RenderedObject } from '../engine/rendered-object';
import { propertyAt } from '../engine/rendered-object';
import type { NodeGroupFields, RenderedTree } from '../engine/rendered-tree';
import { treeRule } from '../engine/rule';

const DEDICATED = 'dedicated.deckhouse.io';

/** The `dedicated.deckhouse.io` taint values that each role's components tolerate. */
const TOLERATED: Readonly<Record<string, readonly string[]>> = {
  system: ['system'],
  frontend: ['frontend'],
  monitoring: ['monitoring', 'system'],
};

/** The modules with components in each role. The components prefer nodes with a label named after the module. */
const MODULES: Readonly<Record<string, readonly string[]>> = {
  system: [
    ...['admission-policy-engine', 'cert-manager', 'deckhouse-tools', 'descheduler', 'documentation', 'istio', 'loki'],
    ...['multitenancy-manager', 'openvpn', 'operator-prometheus', 'prometheus-pushgateway', 'upmeter', 'user-authn'],
    'vertical-pod-autoscaler',
  ],
  frontend: ['ingress-nginx'],
  monitoring: [
    ...['cilium-hubble', 'cloud-provider-yandex', 'extended-monitoring', 'monitoring-kubernetes', 'prometheus'],
    'terraform-manager',
  ],
};

/** The names that may follow `node-role.deckhouse.io/`, each with the taint values that its components tolerate. */
const PLACED = Object.entries(TOLERATED).flatMap(([role, values]) => [
  { what: 'role', name: role, values },
  ...MODULES[role]!.map((name) => ({ what: 'module', name, values: [name, ...values] })),
]);

export const ROLES_TOLERATE_THEIR_NODES = treeRule(
  {
    code: 'KV3340',
    level: 'warning',
    title: 'components of a role do not tolerate the taints of its nodes',
    explanation:
      'As soon as a node has the label node-role.deckhouse.io/ROLE, Deckhouse components of that role run ' +
      'only on such nodes. They tolerate dedicated.deckhouse.io with the name of the role, but neither the taint ' +
      'of the masters nor customTolerationKeys. They stay Pending when they next restart. A label with the name ' +
      'of a module, such as prometheus, does the same to that module, unless its settings have a nodeSelector or ' +
      'tolerations.',
    fix: 'remove the label or the taint',
    source: "Deckhouse's Helm library",
  },
  (tree, report) => {
    for (const { what, name, values } of PLACED) {
      const label = `node-role.deckhouse.io/${name}`;
      const groups = tree.nodeGroups.filter(({ fields }) => fields.spec.nodeTemplate?.labels?.[label] !== undefined);
      // One group that can run the components is enough.
      if (groups.some((group) => foreignTaints(group, values).length === 0)) continue;
      if (what === 'module' && !followsLabel(tree, name)) continue;
      for (const group of groups) {
        report(group.scope, propertyAt(group, 'spec.nodeTemplate.taints'), {
          message: `components of the ${what} ${name} can run on no node with the label ${label}`,
          given: foreignTaints(group, values).join(', '),
          allowed: values.map((value) => `${DEDICATED}=${value}`).join(', '),
        });
      }
    }
  },
);

/** Whether a module may be enabled and leaves its placement to Deckhouse. */
function followsLabel(tree: RenderedTree, module: string): boolean {
  const isPlaced = (fields: unknown): boolean =>
    ['nodeSelector', 'tolerations'].some((key) => Object.keys(fieldAt(fields, key) ?? {}).length > 0);
  const spec = tree.moduleConfig(module)?.fields.spec;
  const controllers = module === 'ingress-nginx' ? tree.of('IngressNginxController') : [];
  if (controllers.length > 0 && controllers.every(({ fields }) => isPlaced(fieldsAt(fields, 'spec')))) return false;
  return spec?.enabled !== false && !isPlaced(spec?.settings);
}

/** A group's taints that the components do not tolerate. Hand-written groups may contain any value. */
function foreignTaints({ own, fields }: RenderedObject<NodeGroupFields>, values: readonly string[]): readonly string[] {
  return (own ? (fields.spec.nodeTemplate?.taints ?? []) : [])
    .filter(
      ({ key, value = '', effect }) => effect !== 'PreferNoSchedule' && !(key === DEDICATED && values.includes(value)),
    )
    .map(({ key, value }) => (value === undefined ? `${key}` : `${key}=${value}`));
}
