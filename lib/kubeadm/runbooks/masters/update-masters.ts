import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import { ONLY_ACCESS, requireNoAlerts } from '../../../runbooks/procedure';
import { SINCE } from '../../../runbooks/script/option';
import type { Step } from '../../../runbooks/step';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { handOver } from '../../../runbooks/steps/leader';
import { checkMembers } from '../../../runbooks/steps/members';
import { reboot } from '../../../runbooks/steps/processes';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import source from './update-masters.sh';

const BASH = new BashFile(source);
const pending = BASH.lines('pending');
const STATUS = 'update_engine_client -status || rpm-ostree status';

/** Updates Flatcar or Fedora CoreOS on the masters. A broken release stops the run at the first master. */
export function updateMasters(cluster: KubeadmRunbookCluster): Procedure {
  return {
    name: 'update-masters',
    purpose: text('Updates the operating system of the masters, one at a time.'),
    notFor: text('If a master is lost, use `replace-master`.'),
    needs: requireNoAlerts(ONLY_ACCESS),
    options: [SINCE],
    steps: [
      // The previous run may have been interrupted while a master was booting.
      checkMembers(cluster, { seconds: 300 }),
      disableAutoReboots(cluster),
      findTools(['serving']),
      backUp(cluster),
      ...cluster.masters.flatMap((host) => [
        fetchUpdate(host),
        // A download takes minutes.
        checkMembers(cluster, { id: `members-${host.name}`, seconds: 60 }),
        bootUpdate(cluster, host),
        newRelease(host),
        checkMasterHealth(cluster, host),
      ]),
    ],
  };
}

/** Disables automatic reboots. Machines created before `masterReboots` was set do not have it in their configs. */
function disableAutoReboots({ masterNames }: KubeadmRunbookCluster): Step {
  return {
    ...BASH.step('no_own_reboots'),
    id: 'reboots',
    title: text('Automatic reboots are disabled on the masters'),
    hosts: masterNames,
    expect: text('Flatcar: `masked`. Fedora CoreOS: `enabled = false`.'),
    look: 'cat /etc/zincati/config.d/90-reboots.toml || systemctl is-enabled locksmithd.service',
    seconds: 30,
    back: text('unmask locksmithd.service, or remove /etc/zincati/config.d/90-reboots.toml'),
    changesHost: true,
    effects: [],
  };
}

function fetchUpdate({ name }: RunbookHost): Step {
  return {
    ...BASH.step('fetch_update', { pending }),
    id: `fetch-${name}`,
    title: text('The host has checked for an update'),
    hosts: [name],
    expect: text(
      'A new release is downloaded and waits for the next boot. If there is no update, continue with the next master.',
    ),
    look: STATUS,
    seconds: 900,
    back: text('the host runs its old release until it reboots'),
    effects: [],
  };
}

function bootUpdate(cluster: KubeadmRunbookCluster, host: RunbookHost): Step {
  return {
    ...reboot(cluster, host),
    ...BASH.step('boot_update', { pending, hand_over: handOver(cluster) }),
    title: text('No update waits for a reboot'),
  };
}

function newRelease({ name }: RunbookHost): Step {
  return {
    ...BASH.step('new_release'),
    id: `release-${name}`,
    title: text('The host has not rolled back to its old release'),
    hosts: [name],
    expect: text('The host runs the release that was staged.'),
    look: 'grep ^VERSION= /etc/os-release',
    seconds: 600,
    back: text('find out why the release does not boot before you update another master: `journalctl -b -1`'),
    effects: [],
  };
}
