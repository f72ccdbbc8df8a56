import type { SecretValue } from '../../core/secrets/secret-value';

/** A component flag, without its hyphens, in kubeadm's v1beta4 format. */
export interface Flag {
  readonly name: string;
  readonly value: string;
}

/** A host path mounted in a component's Pod, in kubeadm's v1beta4 format. */
export interface HostPathMount {
  readonly name: string;
  readonly hostPath: string;
  readonly mountPath: string;
  readonly readOnly: boolean;
  readonly pathType: 'File' | 'DirectoryOrCreate';
}

/** A file that a component reads on each master. */
export interface ComponentFile {
  readonly path: string;
  readonly content: string | SecretValue;
}

/** A control plane component's flags, and what they need on the masters. */
export interface ComponentSettings {
  readonly flags: readonly Flag[];
  readonly mounts: readonly HostPathMount[];
  readonly files: readonly ComponentFile[];
}

/** The settings that a file needs, including the flag that points to it, if any. */
export function fileFlag(
  flag: string | undefined,
  name: string,
  path: string,
  content: string | SecretValue,
): ComponentSettings {
  return {
    flags: flag === undefined ? [] : [{ name: flag, value: path }],
    mounts: [{ name, hostPath: path, mountPath: path, readOnly: true, pathType: 'File' }],
    files: [{ path, content }],
  };
}

/** Merges several settings, in order. */
export function mergeSettings(settings: readonly ComponentSettings[]): ComponentSettings {
  return {
    flags: settings.flatMap(({ flags }) => flags),
    mounts: settings.flatMap(({ mounts }) => mounts),
    files: settings.flatMap(({ files }) => files),
  };
}

/** Flags without files. */
export function plainFlags(flags: Readonly<Record<string, string | undefined>>): ComponentSettings {
  const given = Object.entries(flags).filter((entry): entry is [string, string] => entry[1] !== undefined);
  return { flags: given.map(([name, value]) => ({ name, value })), mounts: [], files: [] };
}
