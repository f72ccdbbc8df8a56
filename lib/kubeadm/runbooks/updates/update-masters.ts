import type { Procedure } from '../../../runbooks/procedure';
import { ONLY_ACCESS, requireNoAlerts } from '../../../runbooks/procedure';
import { SINCE } from '../../../runbooks/script/option';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { checkMembers } from '../../../runbooks/steps/members';
import { reboot } from '../../../runbooks/steps/processes';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { disableAutomaticReboots } from './automatic-reboots';
import { IMAGE_UPDATER } from './image-updates';

/** Updates Flatcar or Fedora CoreOS on the masters. A broken release stops the run at the first master. */
export function updateMasters(cluster: KubeadmRunbookCluster): Procedure {
  return {
    name: 'update-masters',
    purpose: text('Updates the operating system of the masters, one at a time.'),
    notFor: text('If a master is lost, use `replace-master`.'),
    needs: requireNoAlerts(ONLY_ACCESS),
    options: [SINCE],
    variables: ['age'],
    steps: [
      // The previous run may have been interrupted while a master was booting.
      checkMembers(cluster, { seconds: 300 }),
      disableAutomaticReboots(cluster.masterNames),
      findTools(['serving']),
      backUp(cluster),
      ...cluster.masters.flatMap((host) => [
        IMAGE_UPDATER.fetch(host),
        // A download takes minutes.
        checkMembers(cluster, { id: `members-${host.name}`, seconds: 60 }),
        ...IMAGE_UPDATER.activate(host, reboot(cluster, host)),
        checkMasterHealth(cluster, host),
        ...IMAGE_UPDATER.verify(host),
      ]),
    ],
  };
}
