import { BashFile } from '../../runbooks/bash-file';
import type { Machine, Step } from '../../runbooks/step';
import { stepId } from '../../runbooks/step';
import { addHostKeyHint, provideMachine } from '../../runbooks/steps/machines';
import { checkMembersBeforeJoin } from '../../runbooks/steps/members';
import { text } from '../../runbooks/text';
import type { EtcdRunbookCluster } from './cluster';
import source from './new-member.sh';

const BASH = new BashFile(source);
const BACK = text(
  'rerun the script to continue the failed attempt. To abandon it, remove the etcd member and reset the host',
);

/**
 * The steps that make a machine a member: it is added, starts, replicates the data, and only then votes.
 *
 * @param machineStep The manual step that provides the machine.
 */
export function newMember(
  cluster: EtcdRunbookCluster,
  machine: Machine,
  machineStep = newMachine(cluster, machine),
): readonly Step[] {
  return [
    machineStep,
    clearHost(cluster, machine),
    checkMembersBeforeJoin(cluster, machine),
    addLearner(cluster, machine),
    startLearner(cluster, machine),
    promoteLearner(cluster, machine),
  ];
}

/** The manual step that provides a machine for the host. */
export function newMachine({ unit }: EtcdRunbookCluster, machine: Machine): Step {
  const task = text(
    'Set up a machine the same way as the others, with {unit} and its certificates. Do not start etcd.',
    { unit },
  );
  return provideMachine(machine, addHostKeyHint(task), `answer test -e /etc/systemd/system/${unit}`);
}

/** Moves the data of an earlier member aside. It is never deleted. */
export function clearHost({ unit, places: { dataDir } }: EtcdRunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('clear_host', { unit, data_dir: dataDir }),
    id: stepId('clear', machine),
    title: text('The host has no leftovers from a previous installation'),
    hosts: [machine.name],
    expect: text('{dataDir}/member no longer exists. The old data stays in {dataDir}-old until you remove it.', {
      dataDir,
    }),
    look: `ls ${dataDir} ${dataDir}-old`,
    seconds: 180,
    takes: '3 s',
    back: text('the old data is in {dataDir}-old', { dataDir }),
    effects: [{ type: 'clear', host: machine.name }],
  };
}

function addLearner({ places }: EtcdRunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('add_learner', { port: places.peerPort }),
    id: stepId('add', machine),
    title: text('The new member is added to etcd'),
    hosts: [machine.name],
    expect: text('The list has a new line that shows `unstarted`.'),
    look: 'etcdctl member list',
    seconds: 60,
    back: BACK,
    effects: [],
  };
}

function startLearner({ unit }: EtcdRunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('start_learner', { unit }),
    id: stepId('start', machine),
    title: text('The new member is running and copying the data'),
    hosts: [machine.name],
    expect: text('The line for the new member shows `started`.'),
    look: 'etcdctl member list',
    seconds: 300,
    back: BACK,
    effects: [],
  };
}

function promoteLearner({ places }: EtcdRunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('promote_learner', { port: places.peerPort }),
    id: stepId('promote', machine),
    title: text('The new member is promoted to a voting member'),
    hosts: [machine.name],
    expect: text('Its line ends with `false`: it is no longer a learner.'),
    look: 'etcdctl member list',
    seconds: 600,
    back: BACK,
    effects: [{ type: 'join', host: machine.name }],
  };
}
