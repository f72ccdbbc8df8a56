import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { Procedure } from '../procedure';
import { ONLY_ACCESS } from '../procedure';
import type { Machine, Step } from '../step';
import { stepId } from '../step';
import { backUpBeforeRepair, findTools } from '../steps/backup';
import { handOver } from '../steps/leader';
import { checkMembers } from '../steps/members';
import { text } from '../text';
import source from './free-space.sh';

const BASH = new BashFile(source);

/** Frees space in a full etcd. */
export function freeSpace(cluster: RunbookCluster): Procedure {
  return {
    name: 'free-space',
    purpose: text('Makes etcd accept writes again after it has run out of space.'),
    notFor: text(
      'If the problem is a full disk, `./status.sh` shows what can be removed. If etcd fills up again within days, find the client that writes too much.',
    ),
    needs: ONLY_ACCESS,
    steps: [
      checkMembers(cluster),
      findTools(['serving']),
      backUpBeforeRepair(cluster, 24),
      compact(),
      ...cluster.masters.flatMap((host) => [
        defragment(cluster, host),
        checkMembers(cluster, { id: `members-after-${host.name}`, seconds: 60 }),
      ]),
      disarm(),
    ],
  };
}

/** Compacts etcd, which discards old versions of its keys. */
function compact(): Step {
  return {
    ...BASH.step('compact'),
    id: 'compact',
    title: text('The etcd history is compacted'),
    hosts: ['serving'],
    expect: text('The output is `compacted revision`, followed by a number.'),
    seconds: 60,
    takes: '1 s',
    back: text('not possible: compacted revisions cannot be restored, but they are not needed'),
    effects: [],
  };
}

/** Shrinks a member's database file to its contents. The member does not respond during that time. */
function defragment(cluster: RunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('defragment', { hand_over: handOver(cluster) }),
    id: stepId('defragment', machine),
    title: text('The etcd database on the host is defragmented'),
    hosts: [machine.name],
    expect: text('`DB SIZE` is smaller than before.'),
    look: 'etcdctl endpoint status -w table',
    seconds: 180,
    takes: '0.1 s for 30 MB',
    back: text('nothing to roll back'),
    effects: [
      { type: 'hand over', host: machine.name },
      { type: 'restart', host: machine.name },
    ],
  };
}

/** Disarms the NOSPACE alarm. Until then, etcd rejects writes. */
export function disarm(): Step {
  return {
    ...BASH.step('disarm'),
    id: 'disarm',
    title: text('etcd accepts writes'),
    hosts: ['serving'],
    expect: text(
      'The alarm list is empty, and a write succeeds. Do not rely on the API server: it reports healthy even when etcd is out of space.',
    ),
    look: 'etcdctl alarm list && etcdctl put kvorum/write-test ok && etcdctl del kvorum/write-test',
    seconds: 60,
    takes: '0.1 s',
    back: text('nothing to roll back'),
    effects: [],
  };
}
