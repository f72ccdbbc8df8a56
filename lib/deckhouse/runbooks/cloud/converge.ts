import type { BashValues } from '../../../core/output/bash-source';
import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { handOver } from '../../../runbooks/steps/leader';
import { IS_MASTER } from '../../../runbooks/steps/members';
import { UNLESS_OLD, whileOld } from '../../../runbooks/steps/rebuild';
import type { RunbookText } from '../../../runbooks/text';
import { joinNames, text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { isAtLeast } from '../cluster';
import source from './converge.sh';

const BASH = new BashFile(source);

/** A command that prints one master setting of dhctl. It prints only that value: the same document has the cloud keys. */
export function printSettingCommand(path: string, kubectl: 'kubectl' | 'kube' = 'kubectl'): string {
  return BASH.lines('configured', { kubectl, path });
}

/** Script lines that check a provider that has migrated to a ModuleConfig; empty before 1.78. */
export function ifMigrated({ release }: DeckhouseRunbookCluster, name: string, values: BashValues = {}): string {
  return isAtLeast(release, 78) ? BASH.lines(name, { ...values, find_class: BASH.lines('find_class') }) : '';
}

/** A task for the old provider configuration format and, from 1.78 on, also for the new one. */
export function inBothForms(
  { release }: DeckhouseRunbookCluster,
  old: RunbookText,
  migrated: RunbookText,
): RunbookText {
  if (!isAtLeast(release, 78)) return old;
  return text('{old} If the NodeGroup `master` has `cloudInstances`, the provider has been migrated. Then {migrated}', {
    old,
    migrated,
  });
}

/** The operator sets the number of masters for dhctl. This removes nothing: only a confirmed converge removes machines. */
export function setReplicas(cluster: DeckhouseRunbookCluster, count: number): Step {
  const path = '.masterNodeGroup.replicas';
  return {
    ...BASH.step('set_replicas', {
      configured: BASH.lines('configured', { kubectl: 'kube', path }),
      count,
      migrated: ifMigrated(cluster, 'migrated_replicas', { count }),
    }),
    id: 'replicas',
    title: text('The number of masters is set to {count}', { count }),
    hosts: ['workstation'],
    expect: inBothForms(
      cluster,
      text(
        'In the installer container, check that `dhctl terraform check` finds no changes. Then run `dhctl config edit provider-cluster-configuration` and set `masterNodeGroup.replicas` to {count}. If `externalIPAddresses` is set, it needs the same number of entries.',
        { count },
      ),
      text('set its `minPerZone` and `maxPerZone` to {count}, and edit the old configuration too if it still exists.', {
        count,
      }),
    ),
    isByHand: true,
    look: printSettingCommand(path),
    seconds: 7200,
    back: text('restore the previous number of masters'),
    effects: [],
  };
}

/** The operator sets the masters' image for dhctl. */
export function setImage(cluster: DeckhouseRunbookCluster, image: string): Step {
  const path = '.masterNodeGroup.instanceClass';
  return {
    ...setReplicas(cluster, 0),
    ...BASH.step('set_image', {
      configured: BASH.lines('configured', { kubectl: 'kube', path }),
      image,
      migrated: ifMigrated(cluster, 'migrated_image', { image }),
    }),
    id: 'image',
    title: text('The new image is set'),
    expect: inBothForms(
      cluster,
      text(
        'In the installer container, check that `dhctl terraform check` finds no changes. Then run `dhctl config edit provider-cluster-configuration` and set the image in `masterNodeGroup.instanceClass` to {image}.',
        { image },
      ),
      text('set the image in the instance class that the NodeGroup references instead.'),
    ),
    look: printSettingCommand(path),
    back: text('set the old image again'),
  };
}

/** Waits for a new master from a converge. Deckhouse lets each new member copy the data before it votes. */
export function waitForNewMaster(machine: Machine, all: readonly RunbookHost[]): Step {
  return {
    kind: 'come_by_converge',
    question: IS_MASTER,
    commands: [],
    id: stepId('join', machine),
    title: text('The host is a master'),
    hosts: [machine.name],
    expect: text(
      'In the installer container, run `dhctl converge`. It creates {names}. Answer no to prompts about any other machine.',
      {
        names: joinNames(all.map(({ name }) => name)),
      },
    ),
    isByHand: true,
    look: 'etcdctl member list',
    seconds: 7200,
    back: text('restore the previous number of replicas, and run the runbook for that number'),
    effects: [
      { type: 'provide', host: machine.name },
      { type: 'clear', host: machine.name },
      { type: 'join', host: machine.name },
    ],
  };
}

/** Moves etcd leadership to another member before a master is removed. */
export function moveLeadership(cluster: DeckhouseRunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('hand_over', { hand_over: handOver(cluster) }),
    id: stepId('hand-over', machine),
    title: text('Another member is the etcd leader'),
    hosts: [machine.name],
    expect: text('`IS LEADER` is false on this host.'),
    look: 'etcdctl endpoint status -w table',
    seconds: 60,
    back: text('nothing has happened to a master yet'),
    effects: [{ type: 'hand over', host: machine.name }],
  };
}

/** How the operator should answer the converge. It prompts before each master, but does not check that the others are healthy. */
function answersAbout(name: string, then: readonly RunbookHost[]): RunbookText {
  const answers = text(
    'In the installer container, run `dhctl converge`, unless it is already running. Answer yes to prompts about {name} and the number of masters, and no to those about other machines.',
    { name },
  );
  if (then.length === 0) return answers;
  return text('{answers} Next: {next}. Do not answer the prompt for a machine until this script names it.', {
    answers,
    next: joinNames(then.map((host) => host.name)),
  });
}

/** A converge removes a master: its role, etcd member, Pods, node and machine. */
export function leaveByConverge(machine: Machine, then: readonly RunbookHost[]): Step {
  const { name } = machine;
  return {
    ...BASH.step('leave_by_converge'),
    id: stepId('leave', machine),
    title: text('The master has left etcd, and its node is gone'),
    hosts: [name],
    expect: answersAbout(name, then),
    isByHand: true,
    look: 'etcdctl member list && kubectl get nodes',
    seconds: 7200,
    back: text(
      'restore the previous number of replicas, and run the runbook for that number: the master comes back as a new one',
    ),
    effects: [
      { type: 'dismiss', host: name },
      { type: 'forget node', host: name },
      { type: 'give up machine', host: name },
    ],
  };
}

/** A converge deletes a master's old machine, to create a new one with the same name. */
export function giveUpByConverge(machine: Machine, then: readonly RunbookHost[]): Step {
  return whileOld({
    ...leaveByConverge(machine, then),
    ...BASH.step('give_up_by_converge'),
    title: text('The old machine has left etcd'),
    look: 'etcdctl member list',
    back: text('let `dhctl converge` finish: it creates the new machine'),
  });
}

/** Waits until a master's new machine has become a master. */
export function waitForRebuiltMaster(machine: Machine): Step {
  return {
    ...waitForNewMaster(machine, []),
    kind: 'come_back_by_converge',
    title: text('The new machine is a master'),
    question: `${UNLESS_OLD}\n${IS_MASTER}`,
    expect: text(
      '`dhctl converge` continues automatically. If ssh rejects the new host key, run `ssh-keygen -R` with the address of the host.',
    ),
    back: text('run `dhctl converge` again: it resumes where it stopped'),
  };
}

/** dhctl finds that a master in its state has no machine, and recreates it. */
export function askForNewMachine(machine: Machine): Step {
  const { name } = machine;
  return {
    ...waitForNewMaster(machine, []),
    expect: text(
      'In the cloud, delete the machine of {name} and its disk `kubernetes-data-N`, where N is the number at the end of its name. Then run `dhctl converge` in the installer container. Answer yes to prompts about hosts and deleted machines. Answer no to changes of those that still work.',
      { name },
    ),
    back: text('the cluster works without this machine, but has fewer spare members'),
  };
}

/**
 * Runs a step only while the lost master's kubelet is not reporting. If it reports, either the machine is not lost, or
 * the new machine is about to join. In the second case, a resumed run waits until it has joined.
 */
export function requireSilentKubelet(step: Step): Step {
  return {
    ...step,
    kind: `${step.kind}_unless_kubelet_reports`,
    question: BASH.lines('unless_kubelet_reports', { question: step.question }),
    seconds: 2400,
  };
}
