/** A master's extra files: static Pods that kubeadm does not write, the files that flags and mounts refer to, and patches. */
import { BashFile } from '../../../runbooks/bash-file';
import source from './list.sh';

const BASH = new BashFile(source);

/** The folders in which a cluster keeps its certificates, and its kubeadm patches if it has any. */
export interface MasterFolders {
  readonly pki: string;
  readonly patches: string | undefined;
}

/** Shell functions for a host that read its static Pods. */
export function podFunctions({ pki }: MasterFolders): string {
  return BASH.lines('pods', { pki });
}

/** The same, and `list_extra_files`. */
export function listFunctions(folders: MasterFolders): string {
  return `${podFunctions(folders)}\n${BASH.lines('files', { patches: folders.patches ?? '' })}`;
}
