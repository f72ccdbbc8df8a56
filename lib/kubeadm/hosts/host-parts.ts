import type { IMachinePart } from '../../machine/config/machine';
import { markSameOnAllHosts } from '../../machine/config/shared-parts';
import { DOWNLOAD_UNIT } from '../../machine/downloads/downloads';
import { HostsEntries } from '../../machine/parts/hosts-entries';
import { ImageArchives } from '../../machine/parts/image-archives';
import { KernelModules } from '../../machine/parts/kernel-modules';
import { KernelParameters } from '../../machine/parts/kernel-parameters';
import { LoginEnvironment } from '../../machine/parts/login-environment';
import type { PlannedHost } from '../../roles/plans';
import { balancerServices } from '../balancers';
import type { ClusterPlan } from '../cluster-plan';
import type { ControlPlane } from '../configuration/cluster-configuration';
import { componentFiles, DNS_DOMAIN, SERVICE_SUBNET } from '../configuration/cluster-configuration';
import { hardeningParts } from '../hardening/parts';
import { NO_UNATTENDED_RESTARTS, usesInstaller } from '../installer/installed-hosts';
import { POD_TRAFFIC_PARAMETERS } from '../kubernetes/kernel-parameters';
import { BootstrapToken, NetworkManifest } from './cluster-services';
import { kubeletParts } from './kubelet-parts';
import { rebootParts } from './master-reboots';
import { NodeFiles } from './node-files';
import { ADMIN_CONFIG } from './paths';
import { recordScript } from './record';

/** A host's parts other than the unit that joins it to the cluster: runtime, binaries, kernel, names, files. */
export function hostParts(plan: ClusterPlan, host: PlannedHost, shared: SharedHostParts): readonly IMachinePart[] {
  const { network, imageArchives, phase, runtime } = plan.props;
  const isMaster = host.role === 'master';
  const isFirst = isMaster && host.name === plan.firstMaster.name && phase === 'bootstrap';
  return [
    ...shared.ofAll,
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
    ...(isMaster ? [...shared.ofMasters, ...rebootParts(plan, host.name)] : shared.ofWorkers),
    ...kubeletParts(plan.props, host),
    ...hardeningParts(plan, host),
    ...(isFirst && (network.path ?? network.text) !== undefined ? [new NetworkManifest(plan)] : []),
  ];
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
  readonly ofAll: readonly IMachinePart[];
  readonly ofMasters: readonly IMachinePart[];
  readonly ofWorkers: readonly IMachinePart[];
}

/** Creates the parts that hosts share. */
export function createSharedHostParts(plan: ClusterPlan, controlPlane: ControlPlane): SharedHostParts {
  const { kubernetesVersion, runtime, programs, imageRepository } = plan.props;
  const entries = plan.hosts.flatMap(({ name, address }) =>
    address.ifFixed === undefined ? [] : [{ address: address.ifFixed, names: [name] }],
  );
  const version = {
    version: kubernetesVersion,
    noProxy: addressesWithoutProxy(plan),
    proxyClients: proxyClients(plan),
  };
  const ofAll = [
    ...runtime._parts({ ...version, ...(imageRepository === undefined ? {} : { imageRepository }) }),
    ...programs._parts(kubernetesVersion),
    ...KERNEL,
    ...(usesInstaller(plan) ? [NO_UNATTENDED_RESTARTS] : []),
    new HostsEntries({ name: 'cluster-hosts', entries }),
    recordScript(programs.directory),
  ];
  const ofMasters = [
    new NodeFiles({ plan, isMaster: true, files: componentFiles(controlPlane) }),
    new BootstrapToken(plan),
    ADMINISTRATOR,
  ];
  const ofWorkers = [new NodeFiles({ plan, isMaster: false, files: [] })];
  return {
    ofAll: ofAll.map(markSameOnAllHosts),
    ofMasters: ofMasters.map(markSameOnAllHosts),
    ofWorkers: ofWorkers.map(markSameOnAllHosts),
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

/** The destinations that bypass the proxy: everything inside the cluster. */
function addressesWithoutProxy({ props, hosts, endpoint }: ClusterPlan): readonly string[] {
  const { serviceSubnet = SERVICE_SUBNET, dnsDomain = DNS_DOMAIN, network } = props;
  const own = hosts.flatMap(({ name, address }) => [name, ...(address.ifFixed === undefined ? [] : [address.ifFixed])]);
  const subnets = [serviceSubnet, ...(network.podSubnet === undefined ? [] : [network.podSubnet])];
  return [...new Set(['localhost', '127.0.0.1', endpoint.host, ...own, ...subnets, '.svc', `.${dnsDomain}`])];
}
