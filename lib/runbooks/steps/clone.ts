/** Steps that keep a cluster that is restored on other machines away from the off-cluster copies of its original. */
import { BashFile } from '../bash-file';
import type { Step } from '../step';
import { extractBashMessages, text } from '../text';
import source from './clone.sh';

const BASH = new BashFile(source);

function cloneStep(kind: string, host: string): Omit<Step, 'id' | 'title' | 'expect'> {
  return {
    ...BASH.step(kind, { suspend_copies: BASH.definition('suspend_copies') }),
    hosts: [host],
    look: 'ls "$restored"',
    seconds: 300,
    back: text('nothing to roll back'),
    effects: [],
  };
}

/** Goes before the API starts: an overdue backup begins at once, even if the script is interrupted. */
export function watchClone(host: string): Step {
  return {
    ...cloneStep('watch_clone', host),
    id: 'watch-clone',
    title: text('If the snapshot is from other machines, its off-cluster backups will be suspended once the API is up'),
    expect: text('There is no file `clone`, or the unit `kvorum-suspend-copies` is active.'),
  };
}

/** Goes last, because an admission webhook may reject the change until the cluster has recovered. */
export function suspendClone(host: string): Step {
  return {
    ...cloneStep('suspend_clone', host),
    id: 'suspend-clone',
    title: text('If the snapshot is from other machines, its off-cluster backups are suspended'),
    expect: text('There is no file `clone`. Skip this step if there was none.'),
    messages: extractBashMessages(BASH.lines('do_suspend_clone', { suspend_copies: '' })),
  };
}
