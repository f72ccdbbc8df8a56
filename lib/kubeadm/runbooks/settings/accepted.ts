import { quoteBashWord } from '../../../core/output/bash-word';
import { BashFile } from '../../../runbooks/bash-file';
import type { Choices } from '../../facts/risky-defaults';
import type { HostChanges } from '../steps/host-files';
import source from './accepted.sh';

const BASH = new BashFile(source);

/** An API server file that a master lacks if it joined with an earlier Kubernetes version. It has no secrets. */
export interface LaterFile {
  readonly path: string;
  readonly content: string;
}

/** The program's settings of CoreDNS. */
export interface DnsSettings {
  readonly stubDomains?: Readonly<Record<string, readonly string[]>>;
  readonly upstreamServers?: readonly string[];
  readonly replicas?: number;
}

/** The program's settings of the add-ons. Undefined for one that the cluster does not have. */
export interface AddonSettings {
  /** Fields of the KubeProxyConfiguration. */
  readonly kubeProxy: object | undefined;
  readonly coreDns: DnsSettings | undefined;
}

/** The control plane with which a runbook ends, on a cluster that the library installs. */
export interface AcceptedSettings {
  /** The kubeadm `ClusterConfiguration`, as YAML. */
  readonly configuration: string;
  /** The folder on the masters with kubeadm patches. */
  readonly patches: string;
  readonly addons: AddonSettings;
  /** The program's flags for the kubelet: `--v=3`. */
  readonly kubeletFlags: readonly string[];
  /** The paths of files whose flags and volumes count only if the running cluster already uses them. */
  readonly optionalFiles: readonly string[];
}

/** What the runbooks know about the control plane of a cluster that the library installs. */
export interface InstalledControlPlane {
  /** Its settings according to the lock. */
  readonly accepted: AcceptedSettings;
  /** The same with the program's Kubernetes version. */
  readonly upgraded: AcceptedSettings;
  /** The files of that version which older masters lack. */
  readonly laterFiles: readonly LaterFile[];
  /** Its settings according to the program, including those that the operator changes by hand. */
  readonly wanted: AcceptedSettings;
  /** What `reconfigure-control-plane` gives the add-ons. */
  readonly wantedAddons: AddonSettings;
  /** Whether there is a lock, and whether the program has the control plane of that lock. */
  readonly state: 'not locked' | 'accepted' | 'changing';
  /** The defaults on which the program has not decided. */
  readonly choices: Choices;
  /** What the hosts need for the program's settings. Undefined if they need nothing. */
  readonly hostChanges: HostChanges | undefined;
}

/** Code for a master that replaces `$settings` with the accepted ones. The procedure needs `withConfiguration`. */
export function useAcceptedSettings({ optionalFiles }: AcceptedSettings): string {
  const paths = optionalFiles.map((path) => quoteBashWord(path)).join(' ');
  return BASH.lines('use_accepted', { drop_unused: paths === '' ? '' : BASH.lines('drop_unused', { paths }) });
}

/** Code for a master that sets `$settings` to the accepted ones, with the version and the registry that it runs. */
export function findAccepted(settings: AcceptedSettings): string {
  return `${BASH.lines('find_images')}\n${useAcceptedSettings(settings)}`;
}
