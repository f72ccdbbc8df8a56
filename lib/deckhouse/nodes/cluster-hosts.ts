import { KvorumError } from '../../core/errors/error';
import type { ErrorCollector } from '../../core/errors/error-collector';
import type { ClusterContext } from '../../roles/cluster-context';
import { TOPOLOGY } from '../../topology/codes';
import type { Host } from '../../topology/host';
import { groupOf } from '../../topology/host';
import { givenNodeOptions } from '../../topology/node-options';

/**
 * The cluster's hosts, with the first master marked as joined because dhctl sets it up. If the program sets this for
 * any master, the program's values are used instead. A master with a StaticInstance in the lock keeps it, also when it
 * becomes the first one of the list.
 */
export function hostsAfterDhctl(hosts: readonly Host[], { firstMaster, deployed }: ClusterContext): readonly Host[] {
  const masters = hosts.filter(({ role }) => role === 'master');
  if (masters.some(({ bootstrapped }) => bootstrapped !== undefined)) return hosts;
  const hasInstance = ({ name }: Host): boolean => Object.hasOwn(deployed?.objects ?? {}, `StaticInstance/${name}`);
  const installed =
    firstMaster !== undefined && hasInstance(firstMaster)
      ? masters.find((host) => deployed?.hosts[host.name]?.role === 'master' && !hasInstance(host))
      : firstMaster;
  return hosts.map((host) => (host.name === installed?.name ? { ...host, bootstrapped: true } : host));
}

/** The master that dhctl connects to: a node whose address is known. */
export function dhctlHost(hosts: readonly Host[], firstMaster: Host | undefined): Host | undefined {
  const masters = hosts.filter(
    ({ role, bootstrapped, address }) => role === 'master' && bootstrapped === true && address.ifFixed !== undefined,
  );
  return masters.find(({ name }) => name === firstMaster?.name) ?? masters[0];
}

/**
 * Rejects labels, taints and kubelet settings on individual hosts: Deckhouse supports them only on node groups, so they
 * would be lost.
 */
export function rejectHostSettings({ chart }: ClusterContext, hosts: readonly Host[], errors: ErrorCollector): void {
  for (const host of hosts) {
    const { name, labels = {} } = host;
    for (const option of givenNodeOptions(host)) {
      if (option === 'packages' || option === 'containerd') {
        const message = `the host ${name} has \`${option}\`, which is only for Kubeadm`;
        const fix = 'leave it out, and add a NodeGroupConfiguration for its group';
        errors.add(new KvorumError(TOPOLOGY.badHost, chart, { message, property: 'infrastructure', fix }));
        continue;
      }
      const message = `the host ${name} has \`${option}\`, which Deckhouse sets for groups of nodes`;
      const fix = `set it for its group: groups: { ${groupOf(host)}: { ${option}: ... } } next to the hosts`;
      errors.add(new KvorumError(TOPOLOGY.badHost, chart, { message, property: 'infrastructure', fix }));
    }
    const keys = Object.keys(labels);
    if (keys.length === 0) continue;
    const message = `the host ${name} has labels, but Deckhouse labels groups of nodes`;
    const fix = `set them for its group: groups: { ${groupOf(host)}: { labels: { ... } } } next to the hosts`;
    errors.add(
      new KvorumError(TOPOLOGY.badHost, chart, { message, property: 'infrastructure', given: keys.join(', '), fix }),
    );
  }
}
