import type { Diagnostic } from '../../core/errors/diagnostic';
import { propertyPath } from '../../core/errors/format';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { map, object, optional, text } from '../../core/schema/schema';
import { LABEL_KEY_FORM, LABEL_VALUE_FORM } from '../../core/values/labels';
import { validateTaints } from '../../roles/check-hosts';
import type { KubeadmHostGroup } from '../../roles/host-group';
import type { HostPlan, PlannedHost } from '../../roles/plans';
import type { NodeOptions } from '../../topology/host';
import { groupOf } from '../../topology/host';
import { mergeNodeOptions, NODE_OPTIONS } from '../../topology/node-options';

const GROUP = object<KubeadmHostGroup>({
  labels: optional(map(text(LABEL_VALUE_FORM), LABEL_KEY_FORM)),
  ...NODE_OPTIONS,
});

/** The hosts, each with the options of its group. An invalid group is left out here, and `validateGroups` reports it. */
export function hostsWithGroupOptions({ hosts, groups = {} }: HostPlan): readonly PlannedHost[] {
  const valid = new Map(Object.entries(groups).filter(([name, group]) => validateGroup(name, group).length === 0));
  return hosts.map((host) => {
    const group = valid.get(groupOf(host)) as KubeadmHostGroup | undefined;
    return group === undefined ? host : { ...host, ...mergeNodeOptions(group, host) };
  });
}

/** Reports invalid options of groups, and those that only Deckhouse has. */
export function validateGroups({ groups = {} }: HostPlan): readonly Diagnostic[] {
  return Object.entries(groups).flatMap(([name, group]) => validateGroup(name, group));
}

function validateGroup(name: string, group: Pick<NodeOptions, 'taints'>): readonly Diagnostic[] {
  const at = propertyPath('infrastructure.groups', name);
  const problems = checkSchema(GROUP, group, at, ANY_TARGET);
  return problems.length > 0 ? problems : validateTaints(group.taints ?? [], `${at}.taints`);
}

/** The property that sets an option of a host: its own if it has one, otherwise that of its group. */
export function optionPath({ hosts }: HostPlan, host: PlannedHost, option: keyof NodeOptions): string {
  const isOwn = hosts.find(({ name }) => name === host.name)?.[option] !== undefined;
  return `${isOwn ? `infrastructure.${host.name}` : propertyPath('infrastructure.groups', groupOf(host))}.${option}`;
}

/** The first host for each distinct value of an option, so that a problem that many hosts share is reported once. */
export function hostsWithDistinct(hosts: readonly PlannedHost[], option: keyof NodeOptions): readonly PlannedHost[] {
  return [...new Map(hosts.toReversed().map((host) => [JSON.stringify(host[option]), host])).values()];
}
