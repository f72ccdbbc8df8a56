import { BashFile } from '../bash-file';
import { quorumOf } from '../../topology/quorum';
import type { RunbookCluster } from '../cluster';
import type { Machine, Step } from '../step';
import { stepId } from '../step';
import { text } from '../text';
import { handOver } from './leader';
import source from './members.sh';
import { oldData } from './restore';

const BASH = new BashFile(source);

/** The cluster properties that member checks depend on. */
type Members = Pick<RunbookCluster, 'arbiter' | 'hasEtcd'>;

const NOTHING_DONE = text('nothing has been done yet');

/** Checks that every etcd member is in the plan, votes and responds. */
export function checkMembers(cluster: Members, change: Partial<Step> = {}): Step {
  const step: Step = {
    ...BASH.step('members_answer'),
    id: 'members',
    title: text('Every etcd member is known and answers'),
    hosts: ['serving'],
    expect:
      cluster.arbiter === undefined
        ? text(
            'The list has as many lines as there are masters. Each line shows `started` and has `false` at the end. Every endpoint is healthy.',
          )
        : text(
            'One line per master, plus one for the arbiter once it has joined. Each line shows `started` and has `false` at the end. Every endpoint is healthy.',
          ),
    look: 'etcdctl member list && etcdctl endpoint health --cluster',
    seconds: 10,
    back: NOTHING_DONE,
    effects: [{ type: 'check' }],
    ...change,
  };
  return cluster.hasEtcd ? step : apiServersAnswer(step);
}

/** The member check for masters with an external etcd: each one responds, except those that are leaving. */
function apiServersAnswer(step: Step): Step {
  return {
    ...step,
    title: text('The API server of every master answers'),
    question: BASH.lines('is_members_answer'),
    expect: text('`ok` from each of them.'),
    look: 'curl --insecure "https://$address:6443/readyz"',
    // The master that an interrupted run was working on may still be starting.
    seconds: 120,
  };
}

/** Checks that every member responds, except new ones, which may be half-joined when a run resumes. */
export function checkPresentMembers(cluster: Members): Step {
  return checkMembers(cluster, BASH.step('present_members_answer'));
}

/** Checks that every member responds, except one that may be half-joined when a rebuild of the masters resumes. */
export function checkMembersExceptOne(cluster: Members): Step {
  const question = BASH.lines('is_members_answer_but_one', { but_halfway: BUT_HALFWAY });
  return checkMembers(cluster, { question });
}

/**
 * Code for a host that makes `verify_members` skip a master that is still joining. A resumed run checks the earlier masters
 * before it gets back to the joining one.
 */
export const BUT_HALFWAY = BASH.lines('but_halfway');

/** Checks that the only member of a new cluster responds. */
export function checkSurvivor(cluster: RunbookCluster): Step {
  return checkMembers(cluster, {
    ...BASH.step('survivor_answers'),
    title: text('The surviving master is the only etcd member and responds'),
    expect: text('One line that shows `started` and has `false` at the end.'),
    seconds: 60,
    hosts: ['$survivor'],
    back: oldData(cluster),
  });
}

/** Whether several masters can be lost while the others keep the quorum. */
export function canLoseMore({ hasEtcd, masterNames: { length } }: RunbookCluster): boolean {
  return hasEtcd && length - 2 >= quorumOf(length);
}

/** Checks that every member responds, except the lost ones. */
export function checkOtherMembers(cluster: RunbookCluster, { address, name }: Machine): Step {
  const more = canLoseMore(cluster);
  return checkMembers(cluster, {
    ...BASH.step(more ? 'others_answer_except_lost' : 'others_answer', { address }),
    id: 'others',
    title: text('Every other etcd member answers'),
    expect: more
      ? text('Only the lost members are unreachable. List all of them: one in `--dead`, the others in `--lost`.')
      : text('Only the member being replaced is unreachable. If another one is unreachable too, stop here.'),
    effects: [{ type: 'check', except: name, ...(more && { lost: ['$lost'] }) }],
  });
}

/** Checks that every member responds just before a host joins. etcd accepts no new member while one is unreachable. */
export function checkMembersBeforeJoin(cluster: Members, machine: Machine): Step {
  return checkMembers(cluster, {
    ...BASH.step('others_wait'),
    id: stepId('others-wait', machine),
    title: text('The existing etcd members respond'),
    expect: text(
      'Each line shows `started` and ends with `false`, and every listed member responds. The lost master is not listed.',
    ),
    hosts: [machine.name],
    seconds: 60,
    back: text('fix the unreachable member first'),
  });
}

/**
 * Waits until the lost host has been silent for a while. At first the other members still write to it, and removing it
 * then blocks all writes for seconds. etcd closes stuck connections. Other connections stay open for a quarter of an
 * hour, and are harmless.
 */
export function waitForSilence(cluster: RunbookCluster, { name, address }: Machine): Step {
  const { peerPort: port } = cluster.places;
  const more = canLoseMore(cluster);
  const connections = BASH.lines('early_connections', { address: '$one', port });
  return {
    ...BASH.step('wait_for_silence', { lost: more ? `${address} $lost_addresses` : address, connections }),
    id: 'silence',
    title: text('The lost member has sent no traffic for 15 s'),
    hosts: ['$others'],
    expect: text(
      'No output. This means that every connection to the lost member has little unsent data, and that it has been idle for 15 s. Removing the member earlier may block all writes.',
    ),
    look: BASH.lines('early_connections', { address, port }),
    seconds: 180,
    takes: '15 s',
    back: text('nothing was changed yet'),
    effects: [{ type: 'silence', host: name }, ...(more ? [{ type: 'silence', host: '$lost' } as const] : [])],
    isOfEtcd: true,
  };
}

/** Removes the member of a lost host. */
export function removeLostMember({ places }: RunbookCluster, lost: Machine): Step {
  const { name, address } = lost;
  return {
    ...BASH.step('remove_lost_member', { address, port: places.peerPort }),
    id: stepId('remove', lost),
    title: text('The lost member is removed from etcd'),
    hosts: ['serving'],
    expect: text(
      'The member is no longer listed. A removal that timed out may still have succeeded, so trust the list rather than the error message.',
    ),
    look: 'etcdctl member list',
    seconds: 120,
    takes: '0.1 s',
    back: text('not needed: the other members keep working, and a new machine replaces the lost one'),
    confirm: name,
    effects: [{ type: 'remove', host: name }],
    isOfEtcd: true,
  };
}

/**
 * Removes the members of any other lost masters, because etcd accepts no new member while one is unreachable. Usually
 * there are none.
 */
export function removeOthersLost(cluster: RunbookCluster): readonly Step[] {
  if (!canLoseMore(cluster)) return [];
  return [
    {
      ...BASH.step('remove_others_lost'),
      commands: BASH.commandsOf('do_remove_lost_member', { address: '$its_address', port: cluster.places.peerPort }),
      id: 'remove-others',
      title: text('The members of the other lost masters are removed from etcd'),
      hosts: ['$lost'],
      expect: text('The list has only the healthy masters and the one being replaced.'),
      look: 'etcdctl member list',
      seconds: 120,
      back: text(
        'not needed. Afterwards, replace each of these masters by running this script with `--dead` and its name',
      ),
      confirm: '$lost',
      effects: [{ type: 'remove', host: '$lost' }],
      isOfEtcd: true,
    },
  ];
}

/** Removes the member of a healthy host, whose API server is stopped. */
export function removeMember(cluster: RunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('remove_member', { hand_over: handOver(cluster), port: cluster.places.peerPort }),
    id: stepId('remove', machine),
    title: text('The host is removed from etcd'),
    hosts: [machine.name],
    expect: text('The member is no longer listed.'),
    look: 'etcdctl member list',
    seconds: 60,
    takes: '1 s',
    back: text('join the host to the cluster again'),
    effects: [
      { type: 'hand over', host: machine.name },
      { type: 'remove', host: machine.name },
    ],
    isOfEtcd: true,
  };
}

/** Checks whether a host is a master: its member votes, and its node has the role. */
export const IS_MASTER = BASH.lines('is_master');

/**
 * Wraps a step for a leaving master. It counts as done once the host is no longer an etcd member, because the host may
 * have another role by then.
 */
export function whileMember(step: Step): Step {
  return { ...step, kind: `${step.kind}_of_member`, question: `${BASH.lines('unless_absent')}\n${step.question}` };
}

/**
 * Code that finds the healthy masters other than the lost one. After a recovery, more masters may be gone. With an
 * external etcd, `avoid` is set to the masters that do not respond.
 */
export function findOthers(cluster: RunbookCluster): string {
  return [
    BASH.lines(cluster.hasEtcd ? 'find_others' : 'find_silent_masters'),
    ...(canLoseMore(cluster) ? [BASH.lines('find_others_lost')] : []),
  ].join('\n');
}

/** Code that ends the script if the supposedly lost master is healthy. */
export const END_IF_IT_WORKS = BASH.lines('end_if_it_works');
