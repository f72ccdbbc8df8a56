import type { RunbookCluster } from '../cluster';
import type { Procedure } from '../procedure';
import { backUp, backupHasKeys, findTools } from '../steps/backup';
import { text } from '../text';

/** Takes a snapshot now. */
export function backUpNow(cluster: RunbookCluster): Procedure {
  return {
    name: 'back-up',
    purpose: text('Makes a snapshot now, proves it, and copies it to your machine, with the keys of the cluster.'),
    notFor: text('For a backup each night: `EtcdBackup`.'),
    needs: text('A place for it that nobody else reads: it holds every Secret.'),
    opening: 'touch "$work/begun"',
    steps: [findTools(['serving']), backUp(cluster, 0), ...(cluster.hasKubernetes ? [backupHasKeys()] : [])],
    isForAnyLoss: true,
  };
}
