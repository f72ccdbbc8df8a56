import { BashFile } from '../../../runbooks/bash-file';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { extractBashMessages, text } from '../../../runbooks/text';
import source from './copy.sh';
import type { MasterFolders } from './list';
import { listFunctions } from './list';

const BASH = new BashFile(source);

const COPY_BY_HAND = 'ssh MASTER sudo tar -chP FILE | ssh HOST sudo tar -xpkP --numeric-owner';

/** A step that compares the masters' lists. Its document has the command that prints a list. */
function comparison(kind: string, folders: MasterFolders): Pick<Step, 'kind' | 'question' | 'commands' | 'look'> {
  const list = listFunctions(folders);
  return {
    ...BASH.step(kind, { list, list_masters: BASH.lines('list_masters', { list }) }),
    look: `${list}\nlist_extra_files`,
  };
}

/** Copies what a joining host lacks from the other masters, after asking. A file that the control plane needs cannot be skipped. */
export function copyExtraFiles(folders: MasterFolders, machine: Machine): Step {
  const interactive = BASH.lines('ask_and_copy');
  return {
    ...comparison('extra_files', folders),
    interactive,
    messages: extractBashMessages(interactive),
    id: stepId('files', machine),
    title: text('The host has the static Pods and files of the other masters'),
    hosts: [machine.name],
    expect: text(
      'The host has each file that the command below lists on the other masters. Copy a missing file only if its checksum is the same on all of them: `{copy}`. Write the others for this host. Move each `pod` to /etc/kubernetes/kept-manifests until the host has joined. Do not join while a `required` file is missing.',
      { copy: COPY_BY_HAND },
    ),
    seconds: 180,
    back: text('remove the copied files from the host'),
    changesHost: true,
    effects: [],
  };
}

/** Names the files that would be lost with a master's machine. */
export function nameUniqueFiles(folders: MasterFolders, machine: Machine): Step {
  return {
    ...comparison('name_unique_files', folders),
    id: stepId('own-files', machine),
    title: text('The files that only this machine has are known'),
    hosts: [machine.name],
    expect: text(
      'The command below lists the same files and checksums on all masters. Save those that differ before you recreate the machine.',
    ),
    seconds: 180,
    back: text('nothing was changed by this step'),
    isHarmless: true,
    effects: [],
  };
}
