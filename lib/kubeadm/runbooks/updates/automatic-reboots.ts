import { BashFile } from '../../../runbooks/bash-file';
import type { StatusParts } from '../../../runbooks/cluster';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './automatic-reboots.sh';
import type { HostUpdates } from './host-updates';
import { IMAGE_UPDATER } from './image-updates';
import statusSource from './status.sh';

const BASH = new BashFile(source);
const STATUS = new BashFile(statusSource);

/** The file next to the runbooks with the hosts that the program lets reboot automatically, one on each line. */
export const REBOOTING_HOSTS = 'rebooting-hosts.txt';

/** What tells whether the program decides when the hosts reboot. */
interface UpdatedCluster {
  readonly joins?: string;
  readonly hostUpdates?: HostUpdates | undefined;
}

/** Whether the hosts update themselves, and have their machine configs from the program. */
export function controlsReboots({ joins, hostUpdates }: UpdatedCluster): boolean {
  return joins === 'boot' && hostUpdates?.method === 'image';
}

/** Disables automatic reboots. A machine keeps the config of its first boot, which may allow them. */
export function disableAutomaticReboots(hosts: readonly string[]): Step {
  return {
    ...BASH.step('no_own_reboots', { list: REBOOTING_HOSTS }),
    id: 'reboots',
    title: text('Automatic reboots are disabled'),
    hosts,
    expect: text('Flatcar: `masked`. Fedora CoreOS: `enabled = false`. Skip the hosts in `rebooting-hosts.txt`.'),
    look: 'cat /etc/zincati/config.d/90-reboots.toml || systemctl is-enabled locksmithd.service',
    seconds: 30,
    back: text('unmask locksmithd.service, or remove /etc/zincati/config.d/90-reboots.toml'),
    changesHost: true,
    effects: [],
  };
}

/** Makes `status.sh` report hosts that reboot automatically although the program forbids it, and hosts that need an update. */
export function withUpdateCheck(status: StatusParts, cluster: UpdatedCluster): StatusParts {
  if (!controlsReboots(cluster)) return status;
  const questions = STATUS.lines('ask_for_updates', { pending: IMAGE_UPDATER.pending });
  return {
    ...status,
    workerQuestions: `${status.workerQuestions ?? ''}\n${questions}`,
    afterwards: `${status.afterwards}\n${STATUS.lines('check_updates', { list: REBOOTING_HOSTS })}`,
  };
}
