import { BashFile } from '../../../runbooks/bash-file';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './keep.sh';
import type { MasterFolders } from './list';
import { podFunctions } from './list';

const BASH = new BashFile(source);

/** Holds a host's files during `kubeadm reset`. While it exists, they have not all been put back. */
export const KEPT_FILES = '/etc/kubernetes/kept-files';

/** Lines for a host that put back what `saveExtraFiles` has saved, except for static Pods. */
export const RESTORE_EXTRA_FILES = BASH.lines('restore_files', { kept_files: KEPT_FILES });

/** Lines for a host that stop the static Pods that kubeadm has not written, and keep their manifests. */
export function stopExtraPods(folders: MasterFolders): string {
  return [podFunctions(folders), BASH.lines('processes'), BASH.lines('stop_pods')].join('\n');
}

/** Lines for a host that end a question with no until those Pods have stopped. */
export function unlessExtraPodsRun(folders: MasterFolders): string {
  return [podFunctions(folders), BASH.lines('processes'), BASH.lines('unless_pods_run')].join('\n');
}

/** Lines for a host that save what `kubeadm reset` deletes and `kubeadm join` does not recreate. */
export function saveExtraFiles(folders: MasterFolders): string {
  return `${stopExtraPods(folders)}\n${BASH.lines('save_files', { kept_files: KEPT_FILES, pki: folders.pki })}`;
}

/**
 * Starts the kept and the copied static Pods. Before the join they would lack admin.conf, and could move the virtual IP to a
 * host without an API server.
 */
export function startExtraPods(folders: MasterFolders, machine: Machine): Step {
  return {
    ...BASH.step('start_extra_pods', { functions: `${podFunctions(folders)}\n${BASH.lines('obstacle')}` }),
    id: stepId('static-pods', machine),
    title: text('The other static Pods, such as kube-vip, are in place'),
    hosts: [machine.name],
    expect: text('The host has the same static Pods as the other masters.'),
    look: 'ls /etc/kubernetes/manifests',
    seconds: 60,
    back: text('move their manifests back to /etc/kubernetes/kept-manifests'),
    changesHost: true,
    effects: [],
  };
}
