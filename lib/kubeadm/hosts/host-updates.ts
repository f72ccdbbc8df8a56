import type { ClusterPlan } from '../props/cluster-plan';
import { usesInstaller } from '../props/installed-hosts';
import type { ContainerdReleaseOptions } from '../props/runtime/runtime-options';
import type { HostUpdates } from '../runbooks/updates/host-updates';
import { balancerServices } from './balancers';
import { haveUpdaters } from './reboots';

/** What `update-hosts` needs to know. Undefined if a host has an operating system that it cannot update. */
export function hostUpdatesOf(plan: ClusterPlan): HostUpdates | undefined {
  const { hosts, props } = plan;
  if (!usesInstaller(plan) && !haveUpdaters(hosts)) return undefined;
  const grouped = Map.groupBy(
    hosts.filter(({ group }) => group !== undefined),
    ({ group }) => group!,
  );
  return {
    method: usesInstaller(plan) ? 'packages' : 'image',
    maxUnavailable: props.maxUnavailable ?? 1,
    groups: Object.fromEntries([...grouped].map(([group, members]) => [group, members.map(({ name }) => name)])),
    pinned: findPinned(plan),
  };
}

/** The binaries that hosts download, each with the place in the program that chooses its version. */
function findPinned(plan: ClusterPlan): Readonly<Record<string, string>> {
  const pinned: Record<string, string> = { Kubernetes: 'kubernetesVersion' };
  const { type, options } = plan.props.runtime._source;
  const downloads: Partial<ContainerdReleaseOptions> = options;
  const method = type === 'release' ? 'containerdRelease' : type;
  for (const name of ['containerd', 'runc', 'cniPlugins', 'crictl'] as const) {
    const version = downloads[name]?.version;
    if (version !== undefined) pinned[`${name} ${version}`] = `${name} in ContainerRuntime.${method}()`;
  }
  for (const { program, source } of balancerServices(plan)) {
    if (source === 'bakery' || source === 'container') pinned[program] = `BalancerPrograms.${source}()`;
  }
  return pinned;
}
