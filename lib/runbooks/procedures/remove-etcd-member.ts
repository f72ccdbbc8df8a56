import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { Procedure } from '../procedure';
import { ONLY_ACCESS } from '../procedure';
import type { Step } from '../step';
import { text } from '../text';
import source from './remove-etcd-member.sh';

const BASH = new BashFile(source);

/** Removes an etcd member that is not in the plan. The model has only planned members, so the script checks the quorum itself. */
export function removeEtcdMember(cluster: RunbookCluster): Procedure {
  return {
    name: 'remove-etcd-member',
    purpose: text('Removes an etcd member that is not in the plan, such as a learner left by a failed join.'),
    notFor: text(
      'For the member of a planned host, use `replace-master`. If an interrupted runbook has added the member, run that runbook again. If etcd has no quorum, use `recover-quorum`.',
    ),
    needs: ONLY_ACCESS,
    options: [
      {
        name: 'id',
        variable: 'member_id',
        type: 'word',
        help: text('the ID of the member, as `etcdctl member list` prints it'),
      },
    ],
    opening: BASH.lines('reject_member'),
    variables: ['masters'],
    steps: [checkRemoval(cluster), removeMember()],
    afterwards: text('If a machine still runs that member, power it off or reset it. Then run `./status.sh`.'),
    isForAnyLoss: true,
  };
}

function checkRemoval({ places }: RunbookCluster): Step {
  return {
    ...BASH.step('may_remove_member', { port: places.peerPort }),
    id: 'member',
    title: text('The member is not in the plan, and etcd keeps its quorum without it'),
    hosts: ['serving'],
    expect: text(
      'The line with this ID has neither the name nor the address of a planned host. It ends with `true`, or more than half of the other voting members are healthy.',
    ),
    look: 'etcdctl member list && etcdctl endpoint health --cluster',
    seconds: 10,
    back: text('nothing has been done yet'),
    effects: [],
  };
}

function removeMember(): Step {
  return {
    ...BASH.step('remove_unplanned_member'),
    id: 'remove',
    title: text('The member is removed from etcd'),
    hosts: ['serving'],
    expect: text(
      'The member is no longer listed. A removal that timed out may still have succeeded, so trust the list rather than the error message.',
    ),
    look: 'etcdctl member list',
    seconds: 60,
    back: text('join the host to the cluster again'),
    confirm: '$member_id',
    effects: [],
  };
}
