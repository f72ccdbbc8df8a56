import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import source from './leader.sh';

const BASH = new BashFile(source);

/**
 * Code for a host that moves etcd leadership to another member before something on the host is stopped. An election
 * would block all writes for a second or two. If another member already leads, etcdctl reports that there is no leader
 * at this endpoint. An arbiter is a small machine, so it leads only if no other member can.
 */
export function handOver({ arbiter, hasEtcd }: Pick<RunbookCluster, 'arbiter' | 'hasEtcd'>): string {
  if (!hasEtcd) return '';
  const choice = arbiter === undefined ? '{ print $1; exit }' : awkSelectId(`$3 != "${arbiter}"`);
  return BASH.lines('hand_over', { choice });
}

/** Like `handOver`, but prefers `heir` as the new leader, unless `heir` is the member that stops. */
export function handOverTo({ hasEtcd }: RunbookCluster, heir: string): string {
  return hasEtcd ? BASH.lines('hand_over', { choice: awkSelectId(`$3 == "${heir}"`) }) : '';
}

function awkSelectId(condition: string): string {
  return `{ if (id == "" || ${condition}) id = $1 } END { print id }`;
}
