import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { ALT_CONTENTS } from '../../machine/config/image-contents';
import type { MachineConfig } from '../../machine/config/machine-config';
import type { MachineOs } from '../../machine/config/machine-os';
import { HOST } from '../facts/codes/hosts';
import {
  allowsStackedLabels,
  STACKED_LABEL_FIXES,
  supportedContainerd,
  supportsContainerd,
} from '../facts/containerd-support';
import type { ClusterPlan } from '../props/cluster-plan';
import type { FilledKubeadmProps } from '../props/kubeadm-props';
import type { ImageNeed } from './image-needs';
import { imageNeeds } from './image-needs';

/** Reports software that the program expects in the host images, but that they do not contain. */
export function imageAdvice(plan: ClusterPlan): readonly Diagnostic[] {
  const all = [...imageNeeds(plan)].flatMap(([os, needs]) => {
    if (os.contains.kubernetes !== ALT_CONTENTS.kubernetes) return needs.flatMap((need) => validateNeed(need, os));
    const others = needs.filter(({ item }) => item !== 'kubernetes').flatMap((need) => validateNeed(need, os));
    return [oldKubeletAdvice(plan.props, os), ...others];
  });
  // Deduplicate: hosts can have separate but equal MachineOs objects.
  return [...new Map(all.map((problem) => [problem.details.message, problem])).values()];
}

/** No download helps on ALT's published image: its drop-in starts its own kubelet, and its CRI-O is just as old. */
function oldKubeletAdvice({ kubernetesVersion: { version } }: FilledKubeadmProps, os: MachineOs): Diagnostic {
  const old = String(os.contains.kubernetes);
  const message = `the ${os.name} image contains Kubernetes ${old}, and starts that kubelet even if another is downloaded`;
  const fix = `use MachineOs.flatcar(), debian() or ubuntu(), or declare your own image: contains: { kubernetes: '${version}' }`;
  return problem(HOST.otherVersionInImage, 'distribution.programs', message, { given: version, allowed: old, fix });
}

function validateNeed(need: ImageNeed, os: MachineOs): readonly Diagnostic[] {
  const { item, name, property, version, directories, alternative } = need;
  const found = os.contains[item] ?? false;
  const image = `the ${os.name} image`;
  const orDeclare = (value: string): string => `, or declare your own image: contains: { ${item}: ${value} }`;
  if (directories !== undefined) {
    if (typeof found === 'string' && directories.includes(found)) return [];
    const message = `flannel needs ${name}, but ${image} has none in ${directories.join(' or ')}`;
    return [
      problem(HOST.noCniPlugins, property, message, { fix: `${alternative}${orDeclare(`'${directories[0]}'`)}` }),
    ];
  }
  const declaration = orDeclare(version === undefined ? 'true' : `'${version}'`);
  if (found === false) {
    return [
      problem(HOST.notInImage, property, `${image} does not contain ${name}`, { fix: alternative + declaration }),
    ];
  }
  if (found === true || version === undefined || isSameVersion(found, version)) return [];
  const fix = (item === 'containerd' ? `set version: '${found}'` : alternative) + declaration;
  const more = { given: version, allowed: found, fix };
  return [problem(HOST.otherVersionInImage, property, `${image} contains ${name} ${found}`, more)];
}

/** Compares only the numbers that both versions have. */
function isSameVersion(one: string, other: string): boolean {
  return `${one}.`.startsWith(`${other}.`) || `${other}.`.startsWith(`${one}.`);
}

/** Warns about a Kubernetes version that the library does not know yet. */
export function versionAdvice({ kubernetesVersion: { minor, knownMinor } }: FilledKubeadmProps): readonly Diagnostic[] {
  const message = `Kubernetes 1.${minor} is treated like 1.${knownMinor}, the newest version that this version of kvorum knows`;
  return minor === knownMinor ? [] : [problem(HOST.newerVersion, 'distribution.kubernetesVersion', message)];
}

/** Warns about a downloaded containerd that upstream does not list for the cluster's Kubernetes version. */
export function containerdAdvice({
  runtime: { _source },
  kubernetesVersion,
}: FilledKubeadmProps): readonly Diagnostic[] {
  if (_source.type !== 'release') return [];
  const { version } = _source.options.containerd;
  if (supportsContainerd(kubernetesVersion, version)) return [];
  const listed = supportedContainerd(kubernetesVersion);
  const message = `containerd ${version} is not listed for Kubernetes 1.${kubernetesVersion.minor}`;
  const more = { given: version, allowed: `${listed.join(', ')}, or a later patch release` };
  return [problem(HOST.unlistedContainerd, 'distribution.runtime.containerd.version', message, more)];
}

/** Warns about Ubuntu hosts whose containerd may deny signals inside a container. */
export function appArmorAdvice(
  { runtime: { _source } }: FilledKubeadmProps,
  machines: readonly MachineConfig[],
): readonly Diagnostic[] {
  const version = _source.type === 'release' ? _source.options.containerd.version : undefined;
  if (_source.type === 'crio' || (version !== undefined && allowsStackedLabels(version))) return [];
  const os = machines.find((machine) => machine.os._isUbuntuFrom('25.10'))?.os;
  if (os === undefined) return [];
  const message = `on ${os.toString()}, signals and ptrace fail in processes that kubectl exec or an exec probe has started`;
  const more = { given: version ?? "the system's containerd", allowed: `${STACKED_LABEL_FIXES.join(', ')}, or later` };
  return [problem(HOST.stackedAppArmorLabels, 'distribution.runtime', message, more)];
}

/** Reports hosts on which CRI-O would not find the filesystem for its btrfs driver. */
export function btrfsAdvice(
  { runtime: { _source } }: FilledKubeadmProps,
  machines: readonly MachineConfig[],
): readonly Diagnostic[] {
  if (_source.type !== 'crio' || _source.options.storageDriver !== 'btrfs') return [];
  const hosts = machines
    .filter((machine) => !(machine.toButane().storage?.filesystems ?? []).some(({ format }) => format === 'btrfs'))
    .map(({ host }) => host);
  if (hosts.length === 0) return [];
  const message = 'the storage driver is btrfs, but no part creates a btrfs filesystem';
  return [problem(HOST.noBtrfs, 'distribution.runtime.storageDriver', message, { given: hosts.join(', ') })];
}
