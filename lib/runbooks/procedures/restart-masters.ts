import type { RunbookCluster } from '../cluster';
import type { RunbookHost } from '../host';
import type { Procedure } from '../procedure';
import { ONLY_ACCESS, requireNoAlerts } from '../procedure';
import { SINCE } from '../script/option';
import type { Step } from '../step';
import { backUpBeforeRepair, findTools } from '../steps/backup';
import { checkMembers } from '../steps/members';
import { reboot } from '../steps/processes';
import type { RunbookText } from '../text';
import { text } from '../text';

/**
 * Reboots the masters one at a time, waiting until each one is healthy again.
 *
 * @param works The platform's step that checks a master's health.
 * @param notFor When not to use the procedure, and what to use instead.
 */
export function restartMasters(
  cluster: RunbookCluster,
  works: (host: RunbookHost) => Step,
  notFor: RunbookText,
): Procedure {
  return {
    name: 'restart-masters',
    purpose: text('Reboots the masters one at a time.'),
    notFor,
    needs: requireNoAlerts(ONLY_ACCESS),
    options: [SINCE],
    variables: ['age'],
    steps: [
      // The previous run may have been interrupted while a master was booting.
      checkMembers(cluster, { seconds: 300 }),
      findTools(['serving']),
      backUpBeforeRepair(cluster, 24),
      ...cluster.masters.flatMap((host) => [reboot(cluster, host), works(host)]),
    ],
  };
}
