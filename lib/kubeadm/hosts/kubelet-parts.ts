import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { IMachine, IMachinePart } from '../../machine/config/machine';
import type { MachineConfig } from '../../machine/config/machine-config';
import { markSameOnAllHosts } from '../../machine/config/shared-parts';
import { FileText } from '../../machine/entries/file-text';
import { KernelParameters } from '../../machine/parts/kernel-parameters';
import type { PlannedHost } from '../../roles/plans';
import type { NodeOptions } from '../../topology/host';
import { enforcedCgroups, kubeletFlags, kubeletSettings } from '../configuration/kubelet-settings';
import { labelsOf } from '../configuration/node-configuration';
import { CLUSTER } from '../facts/codes/cluster';
import { CHANGED_BY_KUBELET, KUBELET_PARAMETERS } from '../facts/kernel-parameters';
import { RESTORED_LABELS } from '../facts/node-labels';
import { KUBELET_FLAGS, KUBELET_LABELS, PATCHES, SIGNING_CA_FILE, SWAP_PATCH } from '../facts/paths';
import type { KubeadmProps } from '../props/kubeadm-props';

const KERNEL = new KernelParameters({ name: 'kubelet-parameters', parameters: KUBELET_PARAMETERS });

/** Swap can appear long after the join: from /etc/fstab, from a partition's GPT type, or as zram after an update. */
const ALLOW_SWAP: IMachinePart = markSameOnAllHosts({
  name: 'kubelet-swap',
  bind: (machine: IMachine) =>
    machine.addFile({
      path: SWAP_PATCH,
      contents: FileText.json({ failSwapOn: false }),
      mode: 0o644,
      overwrite: true,
    }),
});

/** Makes the kubelet accept only clients of the cluster's own CA. The patch with the program's settings sorts after it. */
export const KUBELET_CLIENT_CA: IMachinePart = markSameOnAllHosts({
  name: 'kubelet-client-ca',
  bind: (machine: IMachine) =>
    machine.addFile({
      path: `${PATCHES}/kubeletconfiguration-client-ca+merge.json`,
      contents: FileText.json({ authentication: { x509: { clientCAFile: SIGNING_CA_FILE } } }),
      mode: 0o644,
      overwrite: true,
    }),
});

/**
 * The parts for a host's kubelet settings. Even settings for all hosts are written as a patch: kubeadm stores its
 * configuration in the cluster only once, so new machines would never see a change there.
 */
export function kubeletParts(props: KubeadmProps, host: PlannedHost): readonly IMachinePart[] {
  return [...settingsParts(props, host), ...(host.machine?.os?.setup === 'installer' ? flagParts(props) : [])];
}

/** A host joins with the flags in its kubeadm configuration. This file tells a host update that they have changed. */
function flagParts(props: KubeadmProps): readonly IMachinePart[] {
  const flags = kubeletFlags(props);
  if (flags.length === 0) return [];
  const file = { path: KUBELET_FLAGS, contents: `${flags.join('\n')}\n`, mode: 0o644, overwrite: true };
  return [{ name: 'kubelet-flags', bind: (machine) => machine.addFile(file) }];
}

function settingsParts({ kubelet }: KubeadmProps, host: PlannedHost): readonly IMachinePart[] {
  const settings = { ...kubelet, ...host.kubelet };
  if (Object.keys(settings).length === 0) return [ALLOW_SWAP];
  const file = {
    path: `${PATCHES}/kubeletconfiguration-settings+merge.json`,
    contents: FileText.json(settings),
    mode: 0o644,
    overwrite: true,
  };
  return [
    ALLOW_SWAP,
    { name: 'kubelet-settings', bind: (machine) => machine.addFile(file) },
    ...(settings.protectKernelDefaults === true ? [KERNEL] : []),
  ];
}

/** The file with which a host update removes outdated labels from the kubelet's flags. */
export function kubeletLabelParts(host: PlannedHost): readonly IMachinePart[] {
  const labels = labelsOf(host).filter((label) => RESTORED_LABELS.some((key) => label.startsWith(`${key}=`)));
  if (labels.length === 0) return [];
  const file = { path: KUBELET_LABELS, contents: `${labels.sort().join('\n')}\n`, mode: 0o644, overwrite: true };
  return [{ name: 'kubelet-labels', bind: (machine) => machine.addFile(file) }];
}

/** What a host's kubelet needs but its machine lacks. */
export function kubeletNeeds(props: KubeadmProps, host: NodeOptions, machine: MachineConfig): readonly Diagnostic[] {
  const settings = kubeletSettings(props, host);
  const slices = enforcedCgroups(settings)
    .map((field) => `${(settings[field] ?? '').replace(/^.*\/|\.slice$/g, '')}.slice`)
    .filter((slice) => slice !== 'system.slice' && !machine._hasUnit(slice))
    .map((slice) =>
      problem(CLUSTER.kubeletNeeds, 'distribution.kubelet', `nothing creates the cgroup ${slice}`, {
        fix: `add the unit ${slice}, or do not enforce the reservation`,
      }),
    );
  if (settings.protectKernelDefaults !== true) return slices;
  const unset = Object.entries(KUBELET_PARAMETERS).filter(([name, value]) => {
    const set = machine._setting(`the kernel parameter ${name}`);
    return set === undefined ? name in CHANGED_BY_KUBELET : set !== String(value);
  });
  if (unset.length === 0) return slices;
  const message = `the kubelet exits without ${unset.map(([name, value]) => `${name}=${value}`).join(', ')}`;
  const fix = 'replace the flag with kubelet: { protectKernelDefaults: true }, which also sets the kernel parameters';
  return [
    ...slices,
    problem(CLUSTER.kubeletNeeds, 'distribution.extraArgs.kubelet.protect-kernel-defaults', message, { fix }),
  ];
}
