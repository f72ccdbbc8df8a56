import { EtcdBackup } from '../../etcd/backup/backup';
import type { ClusterContext } from '../../roles/cluster-context';
import { constructsOf } from '../../topology/cluster-mark';
import type { HostsTeardown } from '../../topology/cluster-step';
import { endpointServices } from '../hosts/balancers';
import type { ClusterPlan } from '../props/cluster-plan';
import { usesInstaller } from '../props/installed-hosts';

/** What `kvorum destroy` needs to remove a cluster from its hosts. */
export function hostsTeardown({ chart }: ClusterContext, plan: ClusterPlan): HostsTeardown {
  const unitsOf = (role: string): readonly string[] => {
    const hosts = new Set(plan.hosts.flatMap((host) => (host.role === role ? host.name : [])));
    return [...new Set(endpointServices(plan).flatMap(({ host, unit }) => (hosts.has(host) ? (unit ?? []) : [])))];
  };
  return {
    type: 'hosts',
    hasInstaller: usesInstaller(plan),
    binaries: plan.props.programs.directory,
    criSocket: plan.props.runtime.socket,
    // By role, because the lock may have hosts that have left the program.
    endpointUnits: { master: unitsOf('master'), worker: unitsOf('worker') },
    // It is read at the synth, because a program may add a backup after it has created the cluster.
    get backupFolders(): readonly string[] {
      return constructsOf(chart).flatMap((one) => (one instanceof EtcdBackup ? one._hostPath : []));
    },
  };
}
