import type { RunbookCluster } from '../cluster';
import type { Procedure } from '../procedure';
import { backUp, checkBackupKeys, findTools } from '../steps/backup';
import { text } from '../text';

/** Takes a snapshot now. */
export function backUpNow(cluster: RunbookCluster): Procedure {
  return {
    name: 'back-up',
    purpose: text('Takes a snapshot, verifies it, and copies it to your machine with the cluster keys.'),
    notFor: text('For scheduled backups, use `EtcdBackup`.'),
    needs: text('Private storage for the snapshot: it contains every Secret.'),
    steps: [findTools(['serving']), backUp(cluster), ...(cluster.hasKubernetes ? [checkBackupKeys(cluster)] : [])],
    // cron runs it with whatever context is current.
    usesKubectl: false,
    isForAnyLoss: true,
  };
}
