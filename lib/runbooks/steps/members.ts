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

/** What questions about members depend on. */
type Members = Pick<RunbookCluster, 'arbiter' | 'hasEtcd'>;

const NOTHING_DONE = text('nothing was done yet');

/** Every etcd member is one of the plan, votes and answers. */
export function membersAnswer(cluster: Members, change: Partial<Step> = {}): Step {
  const step: Step = {
    ...BASH.step('members_answer'),
    id: 'members',
    title: text('Every etcd member is known and answers'),
    hosts: ['serving'],
    expect:
      cluster.arbiter === undefined
        ? text('As many lines as there are masters, each `started` and `false` at the end; every endpoint is healthy.')
        : text(
            'A line for each master, and one for the arbiter once it has joined, each `started` and `false` at the end; every endpoint is healthy.',
          ),
    look: 'etcdctl member list && etcdctl endpoint health --cluster',
    seconds: 10,
    back: NOTHING_DONE,
    effects: [{ type: 'check' }],
    ...change,
  };
  return cluster.hasEtcd ? step : apiServersAnswer(step);
}

/** The same for masters that carry no etcd member: each of them answers, but for those that are on their way out. */
function apiServersAnswer(step: Step): Step {
  return {
    ...step,
    title: text('The API server of every master answers'),
    question: BASH.lines('is_members_answer'),
    expect: text('`ok` from each of them.'),
    look: 'curl --insecure "https://$address:6443/readyz"',
    // The one whose turn it was when a run ended may still be on its way back.
    seconds: 120,
  };
}

/** Every member answers, but for those that come: they may be halfway in, when a run goes on. */
export function presentMembersAnswer(cluster: Members): Step {
  return membersAnswer(cluster, BASH.step('present_members_answer'));
}

/** Every member answers, but for one that is halfway in, when a run goes on that gives masters new machines. */
export function membersButOneAnswer(cluster: Members): Step {
  const question = BASH.lines('is_members_answer_but_one', { but_halfway: BUT_HALFWAY });
  return membersAnswer(cluster, { question });
}

/** Lines for a host that let `in_order` pass over a master that is on its way in. A run that goes on looks first at those before it. */
export const BUT_HALFWAY = BASH.lines('but_halfway');

/** The only member of a new cluster answers. */
export function survivorAnswers(cluster: RunbookCluster): Step {
  return membersAnswer(cluster, {
    ...BASH.step('survivor_answers'),
    title: text('It is the only etcd member, and answers'),
    expect: text('One line, with `started` and `false` at the end.'),
    seconds: 60,
    hosts: ['$survivor'],
    back: oldData(cluster),
  });
}

/** Whether several masters can be lost while the others keep the majority. */
export function mayLoseMore({ hasEtcd, masterNames: { length } }: RunbookCluster): boolean {
  return hasEtcd && length - 2 >= quorumOf(length);
}

/** Every member answers, but for those that are lost. */
export function othersAnswer(cluster: RunbookCluster, { address, name }: Machine): Step {
  const more = mayLoseMore(cluster);
  return membersAnswer(cluster, {
    ...BASH.step(more ? 'others_answer_beside_lost' : 'others_answer', { address }),
    id: 'others',
    title: text('Every other etcd member answers'),
    expect: more
      ? text('Only members that are lost do not answer. Name each of them: one in `--dead`, the others in `--lost`.')
      : text('Only the member that is being replaced does not answer. If another one is silent, too, stop here.'),
    effects: [{ type: 'check', except: name, ...(more && { lost: ['$lost'] }) }],
  });
}

/** Every member answers, just before a host joins: etcd takes in nobody while another member is silent. */
export function membersAnswerBeforeJoin(cluster: Members, machine: Machine): Step {
  return membersAnswer(cluster, {
    ...BASH.step('others_wait'),
    id: stepId('others-wait', machine),
    title: text('The members that it joins answer'),
    expect: text('Each member in the list is `started` and `false`, and answers. A lost master is not in it.'),
    hosts: [machine.name],
    seconds: 60,
    back: text('look at the member that is silent first'),
  });
}

/**
 * The lost host has been silent for a while. At first the others still write to it, and a removal in that time stops all writes for
 * seconds. etcd closes a connection that is stuck. Others stay open for a quarter of an hour, and do no harm.
 */
export function waitForSilence(cluster: RunbookCluster, { name, address }: Machine): Step {
  const { peerPort: port } = cluster.places;
  const more = mayLoseMore(cluster);
  const connections = BASH.lines('early_connections', { address: '$one', port });
  return {
    ...BASH.step('wait_for_silence', { lost: more ? `${address} $lost_addresses` : address, connections }),
    id: 'silence',
    title: text('The others have heard nothing from the lost member for 15 s'),
    hosts: ['$others'],
    expect: text(
      'Nothing: every connection to it has been silent for 15 s, and has little left to send. A removal before that may stop all writes.',
    ),
    look: BASH.lines('early_connections', { address, port }),
    seconds: 180,
    takes: '15 s',
    back: text('nothing was changed yet'),
    effects: [{ type: 'silence', host: name }, ...(more ? [{ type: 'silence', host: '$lost' } as const] : [])],
    isOfEtcd: true,
  };
}

/** The member of a lost host is removed. */
export function removeLostMember({ places }: RunbookCluster, lost: Machine): Step {
  const { name, address } = lost;
  return {
    ...BASH.step('remove_lost_member', { address, port: places.peerPort }),
    id: stepId('remove', lost),
    title: text('The lost member is removed from etcd'),
    hosts: ['serving'],
    expect: text(
      'The list has one line less. A removal that timed out may have happened: look at the list, not at the message.',
    ),
    look: 'etcdctl member list',
    seconds: 120,
    takes: '0.1 s',
    back: text('none is needed: the others go on without it, and a new machine takes its place'),
    confirm: name,
    effects: [{ type: 'remove', host: name }],
    isOfEtcd: true,
  };
}

/** The members of the other lost masters are removed: etcd takes in nobody while one is silent. Most times there is none. */
export function removeOthersLost(cluster: RunbookCluster): readonly Step[] {
  if (!mayLoseMore(cluster)) return [];
  return [
    {
      ...BASH.step('remove_others_lost'),
      commands: BASH.commandsOf('do_remove_lost_member', { address: '$its_address', port: cluster.places.peerPort }),
      id: 'remove-others',
      title: text('The members of the other lost masters are removed from etcd'),
      hosts: ['$lost'],
      expect: text('Only masters that work are in the list, and the one that is replaced now.'),
      look: 'etcdctl member list',
      seconds: 120,
      back: text('none is needed: replace each of them afterwards, too, with `--dead` and its name'),
      confirm: '$lost',
      effects: [{ type: 'remove', host: '$lost' }],
      isOfEtcd: true,
    },
  ];
}

/** The member of a host that works is removed. Its API server is stopped. */
export function removeMember(cluster: RunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('remove_member', { hand_over: handOver(cluster), port: cluster.places.peerPort }),
    id: stepId('remove', machine),
    title: text('Its member is removed from etcd'),
    hosts: [machine.name],
    expect: text('The list has one line less.'),
    look: 'etcdctl member list',
    seconds: 60,
    takes: '1 s',
    back: text('let it join again'),
    effects: [
      { type: 'hand over', host: machine.name },
      { type: 'remove', host: machine.name },
    ],
    isOfEtcd: true,
  };
}

/** Asks whether a host is a master: its member votes, and its node has the role. */
export const IS_MASTER = BASH.lines('is_master');

/** A step for a master that leaves. Once it is no longer an etcd member, the step is done: the host may have become something else. */
export function whileMember(step: Step): Step {
  return { ...step, kind: `${step.kind}_of_member`, question: `${BASH.lines('unless_absent')}\n${step.question}` };
}

/**
 * Lines that find the masters that work, beside a lost one. After a recovery others may be gone, too. Where the masters carry no member of
 * etcd, `avoid` gets those that do not answer.
 */
export function findOthers(cluster: RunbookCluster): string {
  return [
    BASH.lines(cluster.hasEtcd ? 'find_others' : 'find_silent_masters'),
    ...(mayLoseMore(cluster) ? [BASH.lines('find_others_lost')] : []),
  ].join('\n');
}

/** Lines that end the script when the master that is called lost works. */
export const END_IF_IT_WORKS = BASH.lines('end_if_it_works');
