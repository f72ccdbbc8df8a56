import { findClosest, propertyPath, typeName } from '../core/errors/format';
import { isPlain } from '../core/schema/type-guards';
import { TOPOLOGY } from '../topology/codes';
import type { Host, SshAccess } from '../topology/host';
import { groupOf } from '../topology/host';
import type { HostProblems } from './check-hosts';
import { checkAccess } from './check-ssh-access';

/**
 * Checks the program's host groups: that each has hosts, and how they are reached. The distribution checks their other
 * options.
 */
export function checkGroups(groups: unknown, hosts: readonly Host[], problems: HostProblems): void {
  const property = 'infrastructure.groups';
  if (groups === undefined) return;
  if (!isPlain(groups)) {
    const details = { message: 'the groups are not an object', property, given: typeName(groups) };
    return problems.add(TOPOLOGY.badHost, { ...details, fix: 'give the options of each group by its name' });
  }
  const known = [...new Set(hosts.map(groupOf))];
  for (const [name, group] of Object.entries(groups)) {
    const at = propertyPath(property, name);
    if (!known.includes(name)) {
      const guess = findClosest(name, known);
      const fix = guess === undefined ? 'name the group at a host, or remove it here' : `did you mean ${guess}?`;
      problems.add(TOPOLOGY.badHost, {
        message: 'no host is in the group',
        property: at,
        allowed: known.join(', '),
        fix,
      });
    }
    if (!isPlain(group)) {
      const details = { message: 'the options of the group are not an object', property: at, given: typeName(group) };
      problems.add(TOPOLOGY.badHost, { ...details, fix: 'give its labels, taints and other options as an object' });
    } else checkAccess(group.ssh as SshAccess | undefined, `${at}.ssh`, problems);
  }
}
