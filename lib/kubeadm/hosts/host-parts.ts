import type { IMachinePart, MachineHostsEntry } from '../../machine/config/machine';
import { markSameOnAllHosts } from '../../machine/config/shared-parts';
import { DOWNLOAD_UNIT } from '../../machine/downloads/downloads';
import { requestPackages } from '../../machine/installer/requests';
import { HostsEntries } from '../../machine/parts/hosts-entries';
import { ImageArchives } from '../../machine/parts/image-archives';
import { KernelModules } from '../../machine/parts/kernel-modules';
import { KernelParameters } from '../../machine/parts/kernel-parameters';
import { LoginEnvironment } from '../../machine/parts/login-environment';
import type { PlannedHost } from '../../roles/plans';
import type { ContainerdSettings } from '../../topology/containerd-settings';
import type { ControlPlane } from '../configuration/cluster-configuration';
import { clusterDestinations, componentFiles } from '../configuration/cluster-configuration';
import { POD_TRAFFIC_PARAMETERS } from '../facts/kernel-parameters';
import { ADMIN_CONFIG } from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import { NO_UNATTENDED_RESTARTS, usesInstaller } from '../props/installed-hosts';
import { balancerServices } from './balancers';
import { CertificateRenewal } from './certificate-renewal';
import { BootstrapToken, NetworkManifest } from './cluster-services';
import { hardeningParts } from './hardening/parts';
import { KUBELET_CLIENT_CA, kubeletLabelParts, kubeletParts } from './kubelet-parts';
import { NodeFiles } from './node-files';
import { createRebootParts } from './reboots';
import { recordScript } from './record';

/** A host's parts other than the unit that joins it to the cluster: runtime, binaries, kernel, names, files. */
export function hostParts(plan: ClusterPlan, host: PlannedHost, shared: SharedHostParts): readonly IMachinePart[] {
  const { network, imageArchives, phase, runtime } = plan.props;
  const isMaster = host.role === 'master';
  const isFirst = isMaster && host.name === plan.firstMaster.name && phase === 'bootstrap';
  return [
    ...shared.ofRuntime(host.containerd),
    ...shared.ofAll,
    ...ownHostsEntry(plan, host),
    ...packageParts(host),
    ...(imageArchives === undefined
      ? []
      : [
          new ImageArchives({
            name: 'kvorum-images',
            archives: imageArchives,
            store: runtime._source.type === 'crio' ? 'podman' : 'containerd',
            before: ['kubelet.service', isFirst ? 'kvorum-init.service' : 'kvorum-join.service'],
          }),
        ]),
    ...(isMaster ? shared.ofMasters : shared.ofWorkers),
    ...shared.ofReboots(host),
    ...kubeletParts(plan.props, host),
    ...(host.machine?.os?.setup === 'installer' ? kubeletLabelParts(host) : []),
    ...hardeningParts(plan, host),
    ...(isMaster && plan.props.certificateRenewal === true ? [new CertificateRenewal(plan, host.name)] : []),
    ...(plan.props.clientCa === 'signing' ? [KUBELET_CLIENT_CA] : []),
    ...(isFirst && (network.path ?? network.text) !== undefined ? [new NetworkManifest(plan)] : []),
  ];
}

/** The hosts whose names and addresses every host gets. */
function listedHosts({ props, hosts }: ClusterPlan): readonly PlannedHost[] {
  return props.hostsFile === 'all' ? hosts : hosts.filter(({ role }) => role === 'master');
}

function hostsEntry({ name, address }: PlannedHost): readonly MachineHostsEntry[] {
  return address.ifFixed === undefined ? [] : [{ address: address.ifFixed, names: [name] }];
}

/** kubeadm and sudo look up the host's own name. */
function ownHostsEntry({ props }: ClusterPlan, host: PlannedHost): readonly IMachinePart[] {
  const entries = props.hostsFile !== 'all' && host.role !== 'master' ? hostsEntry(host) : [];
  return entries.length === 0 ? [] : [new HostsEntries({ name: 'own-hosts-entry', entries })];
}

function packageParts({ packages = [] }: PlannedHost): readonly IMachinePart[] {
  if (packages.length === 0) return [];
  return [{ name: 'node-packages', bind: (machine) => requestPackages(machine, '`packages`', packages) }];
}

const KERNEL: readonly IMachinePart[] = [
  new KernelModules({ name: 'kubernetes-modules', modules: ['overlay', 'br_netfilter'] }),
  new KernelParameters({ name: 'kubernetes-parameters', parameters: POD_TRAFFIC_PARAMETERS }),
];

const ADMINISTRATOR = new LoginEnvironment({
  name: 'kubeconfig',
  rootOnly: true,
  variables: { KUBECONFIG: ADMIN_CONFIG },
});

/** The parts that hosts share, so that thousands of workers cost little more than one. */
export interface SharedHostParts {
  /** The container runtime, which hosts with equal settings share. */
  readonly ofRuntime: (containerd: ContainerdSettings | undefined) => readonly IMachinePart[];
  readonly ofReboots: (host: PlannedHost) => readonly IMachinePart[];
  readonly ofAll: readonly IMachinePart[];
  readonly ofMasters: readonly IMachinePart[];
  readonly ofWorkers: readonly IMachinePart[];
}

/** Creates the parts that hosts share. */
export function createSharedHostParts(plan: ClusterPlan, controlPlane: ControlPlane): SharedHostParts {
  const { kubernetesVersion, programs } = plan.props;
  const ofAll = [
    ...programs._parts(kubernetesVersion),
    ...KERNEL,
    ...(usesInstaller(plan) ? [NO_UNATTENDED_RESTARTS] : []),
    new HostsEntries({ name: 'cluster-hosts', entries: listedHosts(plan).flatMap(hostsEntry) }),
    recordScript(programs.directory),
  ];
  const ofMasters = [
    new NodeFiles({ plan, isMaster: true, files: componentFiles(controlPlane) }),
    new BootstrapToken(plan),
    ADMINISTRATOR,
  ];
  const ofWorkers = [new NodeFiles({ plan, isMaster: false, files: [] })];
  return {
    ofRuntime: sharedRuntimeParts(plan),
    ofReboots: createRebootParts(plan),
    ofAll: ofAll.map(markSameOnAllHosts),
    ofMasters: ofMasters.map(markSameOnAllHosts),
    ofWorkers: ofWorkers.map(markSameOnAllHosts),
  };
}

function sharedRuntimeParts(plan: ClusterPlan): SharedHostParts['ofRuntime'] {
  const { kubernetesVersion, runtime, imageRepository } = plan.props;
  const input = {
    version: kubernetesVersion,
    noProxy: addressesWithoutProxy(plan),
    proxyClients: proxyClients(plan),
    ...(imageRepository !== undefined && { imageRepository }),
  };
  const known = new Map<string, readonly IMachinePart[]>();
  return (containerd) => {
    const key = JSON.stringify(containerd ?? null);
    const parts = known.get(key) ?? runtime._parts({ ...input, containerd }).map(markSameOnAllHosts);
    known.set(key, parts);
    return parts;
  };
}

/** The units other than the runtime that pull images or download files. */
function proxyClients(plan: ClusterPlan): readonly string[] {
  const ofBalancers = balancerServices(plan).flatMap(({ program, source }) => {
    if (source === 'bakery') return [DOWNLOAD_UNIT];
    return source === 'container' ? [`${program}.service`] : [];
  });
  return [...new Set([...(plan.props.programs._source === 'image' ? [] : [DOWNLOAD_UNIT]), ...ofBalancers])];
}

/** The destinations that bypass the proxy: the endpoint, the listed hosts, Services and Pods. */
export function addressesWithoutProxy(plan: ClusterPlan): readonly string[] {
  const hosts = listedHosts(plan).flatMap(({ name, address }) => [
    name,
    ...(address.ifFixed === undefined ? [] : [address.ifFixed]),
  ]);
  return clusterDestinations(plan, hosts);
}
