import type { MachineOs } from '../../machine/config/machine-os';
import type { ClusterPlan } from '../props/cluster-plan';
import type { FilledKubeadmProps } from '../props/kubeadm-props';
import { CRIO_PLUGINS, PLUGINS } from '../props/runtime/cni-paths';
import type { BalancerService } from './balancers';
import { balancerServices } from './balancers';

/** Software that a program expects in a host image. */
export interface ImageNeed {
  /** Its field in `ImageContents`. */
  readonly item: 'kubernetes' | 'containerd' | 'crio' | 'podman' | 'haproxy' | 'keepalived' | 'cniPlugins';
  /** Its name in messages. */
  readonly name: string;
  /** The property of the program that asks for it. */
  readonly property: string;
  /** The version that the program expects. */
  readonly version?: string;
  /** The directories in which the runtime looks for it. */
  readonly directories?: readonly string[];
  /** What the program can do if the image lacks it. */
  readonly alternative: string;
}

/** What a cluster expects in the image of each of its operating systems. */
export function imageNeeds(plan: ClusterPlan): ReadonlyMap<MachineOs, readonly ImageNeed[]> {
  const systems = new Map(plan.hosts.map(({ name, machine }) => [name, machine?.os]));
  const services = balancerServices(plan);
  return new Map(
    [...new Set(systems.values())]
      .filter((os) => os !== undefined)
      .map((os) => {
        const needs = [
          ...kubernetesNeeds(plan.props, os),
          ...runtimeNeeds(plan.props, os),
          ...pluginNeeds(plan.props),
          ...services.filter(({ host }) => systems.get(host) === os).flatMap((service) => balancerNeeds(service, os)),
        ];
        return [os, [...new Map(needs.map((need) => [need.item, need])).values()]];
      }),
  );
}

function bySystem(os: MachineOs, installer: string, flatcar: string, other: string): string {
  if (os.setup === 'installer') return installer;
  return os.variant === 'flatcar' ? flatcar : other;
}

function kubernetesNeeds({ programs, kubernetesVersion }: FilledKubeadmProps, os: MachineOs): readonly ImageNeed[] {
  if (programs._source !== 'image') return [];
  return [
    {
      item: 'kubernetes',
      name: 'Kubernetes',
      property: 'distribution.programs',
      version: kubernetesVersion.version,
      alternative: `use KubernetesPrograms.${bySystem(os, 'release', 'bakery', 'download')}()`,
    },
  ];
}

function runtimeNeeds(
  { runtime: { _source: source }, imageArchives }: FilledKubeadmProps,
  os: MachineOs,
): readonly ImageNeed[] {
  const property = 'distribution.runtime';
  const other = os.contains.crio === true ? 'crio' : 'containerd';
  const alternative = `use ContainerRuntime.${bySystem(os, 'containerdPackage', 'containerd', other)}()`;
  if (source.type === 'containerd') {
    return [{ item: 'containerd', name: 'containerd', property, version: source.options.version, alternative }];
  }
  if (source.type !== 'crio') return [];
  const crio: ImageNeed = { item: 'crio', name: 'CRI-O', property, alternative };
  if (imageArchives === undefined) return [crio];
  return [
    crio,
    {
      item: 'podman',
      name: 'podman',
      property: 'distribution.imageArchives',
      alternative: 'pull the images from a mirror',
    },
  ];
}

function pluginNeeds({ network, programs, runtime: { _source: source } }: FilledKubeadmProps): readonly ImageNeed[] {
  // The bakery's Kubernetes extension, the usual source for `sysext`, copies the plugins to /opt/cni/bin.
  const areInstalled =
    programs._source === 'bakery' ||
    programs._source === 'sysext' ||
    source.type === 'package' ||
    source.options.cniPlugins !== undefined;
  if (!network._needsStandardPlugins || areInstalled) return [];
  return [
    {
      item: 'cniPlugins',
      name: 'the standard CNI plugins',
      property: 'distribution.runtime.cniPlugins',
      directories: source.type === 'crio' ? [PLUGINS, source.options.pluginDirectory ?? CRIO_PLUGINS] : [PLUGINS],
      alternative: "set cniPlugins: { version: '1.9.0' } in the runtime's options",
    },
  ];
}

function balancerNeeds({ program, source }: BalancerService, os: MachineOs): readonly ImageNeed[] {
  const property = 'endpoint.programs';
  if (source === 'container' && os.images === 'podman') {
    return [{ item: 'podman', name: 'podman', property, alternative: 'run the balancer on other servers' }];
  }
  if (source !== 'image') return [];
  const alternative = `use BalancerPrograms.${bySystem(os, 'packages', 'bakery', 'container')}()`;
  return [{ item: program, name: program, property, alternative }];
}
