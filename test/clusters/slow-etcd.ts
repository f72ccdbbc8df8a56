/** etcd members in the lab that are as slow as on a storage which answers after half a second. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';

import { ignitionLab } from './cluster-lab';

/**
 * Lets the etcd of some hosts work for 30 ms of every 480.
 *
 * @returns What ends it.
 */
export function slowDown(hosts: readonly string[]): () => Promise<void> {
  const lines = [
    `for name in ${hosts.map((name) => ignitionLab.host(name).namespace).join(' ')}; do`,
    '  for pid in $(ip netns pids "$name"); do',
    '    if [ "$(cat "/proc/$pid/comm")" = etcd ]; then pids="$pids $pid"; fi',
    '  done',
    'done',
    "trap 'kill -CONT $pids; exit' TERM",
    'while kill -STOP $pids; do sleep 0.45; kill -CONT $pids; sleep 0.03; done',
  ];
  const child = spawn('bash', ['-c', lines.join('\n')], { stdio: 'ignore' });
  const gone = once(child, 'exit');
  return async () => {
    child.kill('SIGTERM');
    await gone;
  };
}
