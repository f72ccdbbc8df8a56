import { BashFile } from '../../../runbooks/bash-file';
import type { Machine, Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './updater.sh';

const BASH = new BashFile(source);

/** How one kind of operating system is updated. */
export interface Updater {
  /** Code for a host that sets `pending` to `yes` if it has something to install or needs a reboot, and otherwise to `no`. */
  readonly pending: string;
  /** Downloads a host's updates while it still runs its Pods. */
  fetch(host: Machine): Step;
  /**
   * Activates what was downloaded.
   *
   * @param reboot The step that reboots the host unconditionally.
   */
  activate(host: Machine, reboot: Step): readonly Step[];
  /** Checks that no further update has become available by the activation. It needs no drain. */
  verify(host: Machine): readonly Step[];
}

/** The step that downloads a host's updates, once in a run. Its commands must end by touching /var/lib/kvorum/update-fetched. */
export function fetchStep({ name }: Machine, own: Pick<Step, 'commands' | 'expect' | 'look' | 'fallback'>): Step {
  return {
    ...BASH.step('fetch_update'),
    id: `fetch-${name}`,
    title: text('The host has checked for updates'),
    hosts: [name],
    seconds: 900,
    back: text('nothing was installed on this host yet'),
    effects: [],
    ...own,
  };
}
