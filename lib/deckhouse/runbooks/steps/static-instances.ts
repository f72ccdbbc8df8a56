import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { handOver } from '../../../runbooks/steps/leader';
import { provideMachine } from '../../../runbooks/steps/machines';
import { IS_MASTER } from '../../../runbooks/steps/members';
import type { RunbookText } from '../../../runbooks/text';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import source from './static-instances.sh';

const BASH = new BashFile(source);

/** Prerequisite: the change's other manifests are applied, and no GitOps controller reverts the runbook's steps. */
export const APPLIED_AND_PAUSED: RunbookText = text(
  'Apply the other manifests of the change first. Pause any GitOps controller that applies them: it would revert these steps.',
);

/** The closing instruction of a change for which manifests were held back. */
export const CLOSING_ADVICE = {
  afterwards: text(
    'Run `kvorum accept` and apply the manifests from the next synth. Then resume the GitOps controller.',
  ),
  afterApply: text('Done. Resume the GitOps controller once the new lock is committed.'),
};

/** The operator provides a machine for the host that Deckhouse can reach. */
export function provideStaticHost(machine: Machine): Step {
  const task = text(
    'Set up a machine with an operating system that Deckhouse supports. Add the user and the key of its SSHCredentials.',
  );
  return { ...provideMachine(machine, task), kind: 'provide_static_host' };
}

/**
 * Ensures that the host has no traces of an earlier node. Deckhouse does not set up a host that has them, and a new
 * etcd member does not start on an old member's data.
 */
export function wipeHost(machine: Machine): Step {
  return {
    ...BASH.step('empty_host'),
    id: stepId('clear', machine),
    title: text('The host has no leftovers from a previous installation'),
    hosts: [machine.name],
    expect: text(
      '/var/lib/etcd/member and /var/lib/bashible no longer exist. The old etcd data is in /var/lib/etcd-old.',
    ),
    look: 'ls /var/lib/etcd /var/lib/bashible',
    seconds: 900,
    back: text('not possible: the previous data on the host is gone'),
    confirm: machine.name,
    outage: 'cutoff',
    effects: [{ type: 'clear', host: machine.name }],
  };
}

/** Registers the machine with Deckhouse, without letting Deckhouse set it up yet. */
export function registerInstance(machine: Machine): Step {
  return {
    ...BASH.step('announce_instance'),
    id: stepId('instance', machine),
    title: text('The machine has a pending StaticInstance'),
    hosts: [machine.name],
    expect: text('The StaticInstance and its SSHCredentials are listed.'),
    look: 'kubectl get staticinstances,sshcredentials',
    seconds: 120,
    back: text('delete the StaticInstance'),
    effects: [],
  };
}

/** Raises the master group's count. All new machines are still on hold, so nothing happens yet. */
export function openMasterGroup(): Step {
  return {
    ...BASH.step('open_master_group'),
    id: 'group',
    title: text('The master group count includes all of them'),
    hosts: ['workstation'],
    expect: text('The count equals the number of master StaticInstances.'),
    look: "kubectl get nodegroup master -o 'jsonpath={.spec.staticInstances}'",
    seconds: 60,
    back: text('lower the group count again while the StaticInstances are still `Pending`'),
    effects: [],
  };
}

/** Has Deckhouse set up the machine as a master. */
export function takeInInstance(machine: Machine): Step {
  return {
    ...BASH.step('take_in_instance', { is_master: IS_MASTER }),
    id: stepId('join', machine),
    title: text('The host is a master'),
    hosts: [machine.name],
    expect: text(
      'The phase is `Running`. The etcd member line for this host shows `started` and has `false` at the end. `true` means a learner, which does not count toward quorum.',
    ),
    look: 'kubectl get staticinstances && etcdctl member list',
    seconds: 2400,
    back: text('label the StaticInstance with node.deckhouse.io/allow-bootstrap=false: Deckhouse cleans the host'),
    effects: [{ type: 'join', host: machine.name }],
  };
}

/**
 * Removes a master's role, so that Deckhouse removes its etcd member.
 *
 * @param cluster The cluster, with the arbiter that it has at that point.
 */
export function dismissMaster(cluster: Pick<DeckhouseRunbookCluster, 'arbiter' | 'hasEtcd'>, machine: Machine): Step {
  return {
    ...BASH.step('dismiss_master', { hand_over: handOver(cluster) }),
    id: stepId('dismiss', machine),
    title: text('The host has left etcd'),
    hosts: [machine.name],
    expect: text('The member is no longer listed. If the list is empty or the command fails, run it again.'),
    look: 'etcdctl member list',
    seconds: 900,
    back: text('restore the three labels that this step removed, and the node rejoins etcd'),
    effects: [
      { type: 'hand over', host: machine.name },
      { type: 'dismiss', host: machine.name },
    ],
  };
}

/** Has Deckhouse clean up the machine, which removes its node. */
export function releaseInstance(machine: Machine): Step {
  return {
    ...BASH.step('give_back_instance'),
    id: stepId('clean', machine),
    title: text('Deckhouse has cleaned the host'),
    hosts: [machine.name],
    expect: text('The phase is `Pending`, and the node is not listed.'),
    look: 'kubectl get staticinstances && kubectl get nodes',
    seconds: 1500,
    outage: 'cutoff',
    back: text('the host is empty after the wipe; you can add it again as a new one'),
    effects: [
      { type: 'forget node', host: machine.name },
      { type: 'clear', host: machine.name },
    ],
  };
}

/** Removes the machine from Deckhouse, without Deckhouse looking for a replacement. */
export function forgetInstance(machine: Machine): Step {
  return {
    ...BASH.step('forget_instance'),
    id: stepId('forget', machine),
    title: text('Deckhouse will not replace the host'),
    hosts: [machine.name],
    expect: text('Its StaticInstance is not listed, and the count of the group is lower by one.'),
    look: "kubectl get staticinstances && kubectl get nodegroup master -o 'jsonpath={.spec.staticInstances.count}'",
    seconds: 60,
    back: text('apply the StaticInstance again'),
    effects: [],
  };
}

/** The StaticInstances affected by a change. */
interface InstanceChange {
  readonly coming: readonly RunbookHost[];
  readonly leaving: readonly RunbookHost[];
  /** All masters before and after the change. */
  readonly masters: readonly RunbookHost[];
  /** The node groups that the new hosts join. */
  readonly groups: readonly string[];
}

/**
 * Script lines that list the hosts of a change, and ensure that the manifests of new hosts stay next to the script
 * while it waits.
 */
export function instanceVariables({ coming, leaving, masters, groups }: InstanceChange): string {
  const names = (hosts: readonly RunbookHost[]): string => hosts.map(({ name }) => name).join(' ');
  const files = [...groups.map((group) => `NodeGroup-${group}`), ...coming.map(({ name }) => `StaticInstance-${name}`)];
  return [
    `avoid='${names(leaving)}' leaving=(${names(leaving)}) managed=(${names(masters)})`,
    `coming='${coming.map(({ address }) => address).join(' ')}'`,
    ...(coming.length === 0 ? [] : [BASH.lines('find_manifests', { files: files.join(' ') })]),
  ].join('\n');
}

/** The prerequisites of a change that adds or removes StaticInstances. */
export function needsOf(coming: readonly RunbookHost[]): RunbookText {
  if (coming.length === 0) return APPLIED_AND_PAUSED;
  const names = coming.map(({ name }) => name).join(', ');
  return text('Machines for {names}. {more}', { names, more: APPLIED_AND_PAUSED });
}
