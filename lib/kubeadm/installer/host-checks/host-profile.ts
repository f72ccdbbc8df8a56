import type { PlannedHost } from '../../../roles/plans';
import { kubeletSettings } from '../../configuration/kubelet-settings';
import { KUBELET_PARAMETERS, POD_TRAFFIC_PARAMETERS } from '../../facts/kernel-parameters';
import { balancerServices } from '../../hosts/balancers';
import type { ClusterPlan } from '../../props/cluster-plan';
import { API_SERVER_PORT } from '../../props/cluster-plan';
import type { HostCheck } from '../../props/host-check-names';
import { HOST_CHECKS } from '../../props/host-check-names';
import { usesInstaller } from '../../props/installed-hosts';
import type { KubeadmProps } from '../../props/kubeadm-props';

/** What the checks expect of a host. It has neither name nor address, so hosts of one kind have equal profiles. */
export interface HostProfile {
  /** The checks that apply to the host, and that the program does not skip. */
  readonly checks: readonly HostCheck[];
  /** `ID` and `VERSION_ID` of /etc/os-release. */
  readonly system: string;
  /** The TCP ports that must be free. */
  readonly ports: readonly number[];
  /** The port of haproxy, if the host runs it. */
  readonly balancerPort: number | undefined;
  /** The kernel parameters that must hold after a reboot. */
  readonly kernelParameters: Readonly<Record<string, number>>;
}

export const KUBELET_PORT = 10250;
const CONTROLLER_MANAGER_PORT = 10257;
const SCHEDULER_PORT = 10259;

/** The names of kubeadm's preflight checks that test the same as ours. */
const PREFLIGHT_NAMES: Partial<Record<HostCheck, string>> = {
  cpu: 'NumCPU',
  memory: 'Mem',
  cgroups: 'SystemVerification',
  registry: 'ImagePull',
};

/** The ports of etcd on the masters. */
export function etcdPorts({ input }: ClusterPlan): readonly number[] {
  return input.etcd?.external === undefined ? [2379, 2380] : [];
}

/** The profile of each host, by its name. */
export function hostProfiles(plan: ClusterPlan): ReadonlyMap<string, HostProfile> {
  const { props, hosts, input, endpoint } = plan;
  const hasInstaller = usesInstaller(plan);
  const virtualIp = input.endpoint?.virtualIp;
  const balancers = new Set(balancerServices(plan).flatMap(({ host, program }) => (program === 'haproxy' ? host : [])));
  const masterPorts = [API_SERVER_PORT, CONTROLLER_MANAGER_PORT, SCHEDULER_PORT, ...etcdPorts(plan)];
  const enabled = HOST_CHECKS.filter((check) => !isSkipped(props, check));

  const profileOf = (host: PlannedHost): HostProfile => {
    const isMaster = host.role === 'master';
    const holdsVirtualIp = virtualIp?.hosts.includes(host.name) === true;
    // A host that boots from an Ignition config has already set itself up, and runs its services.
    const applies: Readonly<Record<HostCheck, boolean>> = {
      system: hasInstaller,
      cpu: isMaster,
      memory: isMaster,
      cgroups: needsCgroupV2(props, host),
      clock: true,
      address: hasInstaller,
      interface: holdsVirtualIp,
      'virtual-ip': holdsVirtualIp,
      ports: hasInstaller,
      firewall: true,
      registry: props.imageArchives === undefined,
      downloads: hasInstaller,
      apt: hasInstaller,
      docker: props.runtime._source.type === 'package',
      containerd: hasInstaller,
      leftovers: hasInstaller,
      sysctl: hasInstaller,
    };
    const protectsKernel = kubeletSettings(props, host).protectKernelDefaults === true;
    return {
      checks: enabled.filter((check) => applies[check]),
      system: host.machine?.os?.toString().toLowerCase() ?? '',
      ports: [KUBELET_PORT, ...(isMaster ? masterPorts : [])].filter((port) => !isIgnored(props, `Port-${port}`)),
      balancerPort: balancers.has(host.name) ? endpoint.port : undefined,
      kernelParameters: { ...POD_TRAFFIC_PARAMETERS, ...(protectsKernel && KUBELET_PARAMETERS) },
    };
  };
  return new Map(hosts.map((host) => [host.name, profileOf(host)]));
}

function isSkipped(props: KubeadmProps, check: HostCheck): boolean {
  const preflightName = PREFLIGHT_NAMES[check];
  return props.skipChecks?.includes(check) === true || (preflightName !== undefined && isIgnored(props, preflightName));
}

/** kubeadm compares the names in lower case. */
function isIgnored({ ignorePreflightErrors = [] }: KubeadmProps, name: string): boolean {
  return ignorePreflightErrors.some((given) => given.toLowerCase() === name.toLowerCase());
}

function needsCgroupV2(props: KubeadmProps, host: PlannedHost): boolean {
  const flag = props.extraArgs?.kubelet?.['fail-cgroupv1'];
  if (flag !== undefined) return /^[1t]/i.test(flag);
  const settings = kubeletSettings(props, host);
  return 'failCgroupV1' in settings ? settings.failCgroupV1 === true : props.kubernetesVersion.refusesCgroupV1;
}
