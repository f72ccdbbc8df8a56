import type { BashValues } from '../../../core/output/bash-source';
import { quoteBashWord } from '../../../core/output/bash-word';
import type { Fields } from '../../../core/schema/fields-at';
import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { handOver } from '../../../runbooks/steps/leader';
import { IS_MASTER } from '../../../runbooks/steps/members';
import { UNLESS_OLD, whileOld } from '../../../runbooks/steps/rebuild';
import type { RunbookText } from '../../../runbooks/text';
import { joinNames, text } from '../../../runbooks/text';
import { releaseHas } from '../../release-features';
import type { DeckhouseRunbookCluster } from '../cluster';
import source from './converge.sh';
import type { ConvergeTask } from './converge-answers';
import { withAnswers } from './converge-answers';

const BASH = new BashFile(source);
const INSTANCE_CLASS = '.masterNodeGroup.instanceClass';

/** What all steps that edit the settings of dhctl have in common. */
export const SETTING = { hosts: ['workstation'], isByHand: true, seconds: 7200, effects: [] } as const;

/** A command that prints one master setting of dhctl. It prints only that value: the same document has the cloud keys. */
export function printSettingCommand(path: string, kubectl: 'kubectl' | 'kube' = 'kubectl'): string {
  return BASH.lines('configured', { kubectl, path });
}

/** Script lines that check a provider that has migrated to a ModuleConfig; empty before 1.78. */
export function ifMigrated({ release }: DeckhouseRunbookCluster, name: string, values: BashValues = {}): string {
  return releaseHas(release, 'providerMigration') ? BASH.lines(name, values) : '';
}

/** A task for the old provider configuration format and, from 1.78 on, also for the new one. */
export function inBothForms(
  { release }: DeckhouseRunbookCluster,
  old: RunbookText,
  migrated: RunbookText,
): RunbookText {
  if (!releaseHas(release, 'providerMigration')) return old;
  return text('{old} If the NodeGroup `master` has `cloudInstances`, the provider has been migrated. Then {migrated}', {
    old,
    migrated,
  });
}

/** A command that patches an object of a migrated provider. */
function patchCommand(object: string, patch: Fields): string {
  return BASH.lines('patch_object', { object, patch: quoteBashWord(JSON.stringify(patch)) });
}

/** Script lines that answer whether an instance class has some fields, and an image in any field. */
function hasFields(fields: Fields, image?: string): string {
  const pairs = Object.entries(fields).map(([name, value]) => `"${name}":${JSON.stringify(value)}`);
  const all = image === undefined ? pairs : [`"${image}"`, ...pairs];
  return BASH.lines('has_fields', { fields: all.map(quoteBashWord).join(' ') });
}

function hasInstanceClass(fields: Fields, image?: string): string {
  const configured = printSettingCommand(INSTANCE_CLASS, 'kube');
  return BASH.lines('has_instance_class', { configured, has_fields: hasFields(fields, image) });
}

function withFields(task: RunbookText, fields: Fields): RunbookText {
  if (Object.keys(fields).length === 0) return task;
  return text('{task} The instance class needs these fields: `{fields}`.', { task, fields: JSON.stringify(fields) });
}

/**
 * Sets the number of masters for dhctl. This removes nothing: only a confirmed converge removes machines.
 *
 * @param addresses The public addresses of the final masters, if they have any.
 */
export function setReplicas(cluster: DeckhouseRunbookCluster, count: number, addresses?: readonly string[]): Step {
  const path = '.masterNodeGroup.replicas';
  const instanceClass = addresses === undefined ? {} : { externalIPAddresses: addresses };
  const masterNodeGroup = { replicas: count, ...(addresses && { instanceClass }) };
  const settings = { nodes: { parameters: { externalIPAddresses: { master: addresses } } } };
  const patches = [
    ...(addresses === undefined ? [] : [patchCommand('moduleconfig cloud-provider-yandex', { spec: { settings } })]),
    patchCommand('nodegroup master', { spec: { cloudInstances: { minPerZone: count, maxPerZone: count } } }),
  ];
  // There are never more masters than addresses.
  if (count < cluster.masters.length) patches.reverse();
  const task = inBothForms(
    cluster,
    text(
      'In the installer container, check that `dhctl terraform check` finds no changes. Then run `dhctl config edit provider-cluster-configuration` and set `masterNodeGroup.replicas` to {count}. If `externalIPAddresses` is set, it needs the same number of entries.',
      { count },
    ),
    text('set its `minPerZone` and `maxPerZone` to {count}, and edit the old configuration too if it still exists.', {
      count,
    }),
  );
  return {
    ...BASH.step('set_replicas', {
      configured: printSettingCommand(path, 'kube'),
      count,
      migrated: ifMigrated(cluster, 'migrated_replicas', { count }),
      has_instance_class: addresses === undefined ? 'echo yes' : hasInstanceClass(instanceClass),
    }),
    interactive: BASH.lines('interact_set_replicas', {
      migrated: ifMigrated(cluster, 'edit_migrated_replicas', { patches: patches.join('\n') }),
      patch: quoteBashWord(JSON.stringify({ masterNodeGroup })),
    }),
    ...SETTING,
    id: 'replicas',
    title: text('The number of masters is set to {count}', { count }),
    expect: withFields(task, instanceClass),
    look: printSettingCommand(path),
    back: text('restore the previous number of masters'),
  };
}

/**
 * Sets the masters' image for dhctl.
 *
 * @param instanceClass The fields to set. Without them the operator makes the edit, because each cloud has its own fields.
 */
export function setImage(cluster: DeckhouseRunbookCluster, image: string, instanceClass?: Fields): Step {
  const fields = instanceClass ?? {};
  const task = inBothForms(
    cluster,
    text(
      'In the installer container, check that `dhctl terraform check` finds no changes. Then run `dhctl config edit provider-cluster-configuration` and set the image in `masterNodeGroup.instanceClass` to {image}.',
      { image },
    ),
    text('set the image in the instance class that the NodeGroup references instead.'),
  );
  const interactive = BASH.lines('interact_set_image', {
    migrated: ifMigrated(cluster, 'edit_migrated_image', { patches: patchCommand('"$class"', { spec: fields }) }),
    patch: quoteBashWord(JSON.stringify({ masterNodeGroup: { instanceClass } })),
  });
  return {
    ...BASH.step('set_image', {
      migrated: ifMigrated(cluster, 'migrated_image', { has_fields: hasFields(fields, image) }),
      has_instance_class: hasInstanceClass(fields, image),
    }),
    ...(instanceClass && { interactive }),
    ...SETTING,
    id: 'image',
    title: text('The new image is set'),
    expect: withFields(task, fields),
    look: printSettingCommand(INSTANCE_CLASS),
    back: text('set the old image again'),
  };
}

/** Waits for a new master from a converge. Deckhouse lets each new member copy the data before it votes. */
export function waitForNewMaster(machine: Machine, all: readonly RunbookHost[]): Step {
  const names = joinNames(all.map(({ name }) => name));
  return {
    kind: 'come_by_converge',
    question: IS_MASTER,
    commands: [],
    interactive: BASH.lines('converge_planned'),
    id: stepId('join', machine),
    title: text('The host is a master'),
    hosts: [machine.name],
    expect: withAnswers(text('`dhctl converge` creates {names}.', { names }), { action: 'create', now: names }),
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

/**
 * The answers for one master. dhctl would go on to the next without checking the others, so each gets its own converge.
 *
 * @param inTurn All masters that change, in order. An interrupted converge may have left work on an earlier one.
 */
function turnOf(action: ConvergeTask['action'], { name }: Machine, inTurn: readonly RunbookHost[]): ConvergeTask {
  const names = inTurn.map((host) => host.name);
  const next = names.indexOf(name) + 1;
  return { action, now: joinNames(names.slice(0, next)), later: names.slice(next) };
}

/** A converge removes a master: its role, etcd member, Pods, node and machine. */
export function leaveByConverge(machine: Machine, inTurn: readonly RunbookHost[]): Step {
  const { name } = machine;
  return {
    ...BASH.step('leave_by_converge'),
    interactive: BASH.lines('converge_host'),
    id: stepId('leave', machine),
    title: text('The master has left etcd, and its node is gone'),
    hosts: [name],
    expect: withAnswers(text('`dhctl converge` removes {name}.', { name }), turnOf('delete', machine, inTurn)),
    isByHand: true,
    look: 'etcdctl member list && kubectl get nodes',
    seconds: 7200,
    back: text(
      'restore the previous number of replicas, and run the runbook for that number: the master comes back as a new one',
    ),
    outage: 'cutoff',
    effects: [
      { type: 'dismiss', host: name },
      { type: 'forget node', host: name },
      { type: 'give up machine', host: name },
    ],
  };
}

/** A converge deletes a master's old machine, to create a new one with the same name. */
export function giveUpByConverge(machine: Machine, inTurn: readonly RunbookHost[]): Step {
  const task = text('`dhctl converge` replaces the machine of {name}.', { name: machine.name });
  return whileOld({
    ...leaveByConverge(machine, inTurn),
    ...BASH.step('give_up_by_converge'),
    interactive: BASH.lines('converge_old_machine'),
    title: text('The old machine has left etcd'),
    expect: withAnswers(task, turnOf('replace', machine, inTurn)),
    look: 'etcdctl member list',
    back: text('let `dhctl converge` finish: it creates the new machine'),
  });
}

/** Waits until a master's new machine has become a master. */
export function waitForRebuiltMaster(machine: Machine, inTurn: readonly RunbookHost[]): Step {
  const task = text(
    'If ssh rejects the new host key of {name}, run `ssh-keygen -R` with its address. If `dhctl converge` was stopped, it has to run again.',
    { name: machine.name },
  );
  return {
    ...waitForNewMaster(machine, []),
    ...BASH.step('come_back_by_converge', { is_master: IS_MASTER, unless_old: UNLESS_OLD }),
    interactive: BASH.lines('converge_host'),
    title: text('The new machine is a master'),
    expect: withAnswers(task, turnOf('replace', machine, inTurn)),
    back: text('run `dhctl converge` again: it resumes where it stopped'),
  };
}

/** Runs a check only until a master has its new machine, so that a rerun gets to the master at which it was interrupted. */
export function untilRebuilt(step: Step, { name }: Machine): Step {
  return {
    ...step,
    kind: `${step.kind}_before_${name.replace(/\W/g, '_')}`,
    question: `${BASH.lines('unless_rebuilt', { name })}\n${step.question}`,
  };
}

/** dhctl finds that a master in its state has no machine, and recreates it. */
export function askForNewMachine(machine: Machine): Step {
  const task = text(
    'In the cloud, delete the machine of {name} and its disk `kubernetes-data-N`, where N is the number at the end of its name. Then `dhctl converge` creates a new one.',
    { name: machine.name },
  );
  return {
    ...waitForNewMaster(machine, []),
    interactive: BASH.lines('converge_lost_master'),
    expect: withAnswers(task, { action: 'replace', now: text('each master whose machine and disk you have deleted') }),
    back: text('the cluster works without this machine, but has fewer spare members'),
  };
}

/** The last check of dhctl. It also completes what an interrupted converge has left of the planned masters. */
export function checkConverged(action: ConvergeTask['action'], planned: readonly RunbookHost[]): Step {
  const names = joinNames(planned.map(({ name }) => name));
  const task = text(
    '`dhctl terraform check` must find no changes. Only if it still lists {names}, `dhctl converge` has to run again.',
    { names },
  );
  const converge = BASH.lines('converge_planned');
  return {
    ...BASH.step('converged'),
    interactive: action === 'replace' ? BASH.lines('converge_last_master', { converge_planned: converge }) : converge,
    ...SETTING,
    id: 'converged',
    title: text('dhctl has nothing left to change'),
    expect: withAnswers(task, { action, now: names }),
    seconds: 10,
    back: text('nothing was changed by this step'),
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
