import { BashFile } from '../../../runbooks/bash-file';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { rightKubectl } from '../../../runbooks/steps/nodes';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { hostWorks, queueEmpty } from './checks';
import source from './lost-machines.sh';
import { takeInInstance } from './static-instances';

const BASH = new BashFile(source);
const ALLOW = 'kubectl get staticinstances -L node.deckhouse.io/allow-bootstrap';

/**
 * Deckhouse lets go of the other machines, and does not take them in again by itself. One that answers, now or some day, is emptied: its
 * data are those of the old cluster.
 */
function releaseOthers(hosts: readonly string[]): Step {
  return {
    ...BASH.step('release_instance'),
    id: 'release',
    title: text('Deckhouse lets go of the other machines'),
    hosts,
    expect: text(
      'The label is there. Deckhouse empties the machine as soon as it answers. One without a StaticInstance is left alone.',
    ),
    look: ALLOW,
    // The Pods of its webhooks may have to start first.
    seconds: 900,
    back: text('remove the label node.deckhouse.io/allow-bootstrap: the machine joins as a new master'),
    effects: [],
  };
}

/** The API has no Node of the other machines. Their managers, which cannot be Ready, keep the queue of Deckhouse waiting. */
function forgetOtherNodes(hosts: readonly string[]): Step {
  return {
    ...BASH.step('forget_lost_nodes'),
    id: 'nodes',
    title: text('The API has no nodes of the other machines'),
    hosts,
    expect: text('They are not listed.'),
    look: 'kubectl get nodes',
    seconds: 300,
    back: text('a node comes back when its machine joins'),
    effects: hosts.map((host) => ({ type: 'forget node' as const, host })),
  };
}

/**
 * After one master has got its data back: Deckhouse no longer waits for the others, and knows what to do when they answer.
 *
 * @param first Steps that come as soon as the API takes writes of Deckhouse's objects.
 */
export function letGoOfOthers(
  cluster: DeckhouseRunbookCluster,
  survivor: Machine,
  first: readonly Step[] = [],
): readonly Step[] {
  const others = ['$gone'];
  return [
    {
      ...rightKubectl(),
      seconds: 300,
      expect: text(
        'The same text on your machine and on the master. If kubectl does not work there, take the addresses of the lost masters out of the files in /etc/kubernetes/kubernetes-api-proxy.',
      ),
    },
    // Webhooks reject writes of Deckhouse's objects while their Pods are on lost masters, and those Pods move only once the nodes are gone.
    forgetOtherNodes(others),
    ...first,
    // Machines of a cloud have no StaticInstance.
    ...(cluster.parts.itself === undefined ? [releaseOthers(others)] : []),
    queueEmpty(),
    hostWorks(cluster, survivor),
  ];
}

/** The same for one machine, while the other masters work. */
export function releaseAndForget({ name }: Machine): readonly Step[] {
  const hosts = [name];
  return [
    {
      ...releaseOthers(hosts),
      ...BASH.step('release_lost_instance'),
      title: text('Deckhouse lets go of the lost machine'),
    },
    {
      ...forgetOtherNodes(hosts),
      ...BASH.step('forget_lost_node'),
      id: 'node',
      title: text('The API has no node of the lost machine'),
    },
  ];
}

const MASTER_WAITS = text(
  'The phase is `Pending`. A master that dhctl has set up has no StaticInstance: apply one of its name, with the label node.deckhouse.io/allow-bootstrap=false.',
);

/** Deckhouse has let go of the old machine, and can take in the new one. */
export function askForStaticInstance({ name }: Machine, expect = MASTER_WAITS): Step {
  return {
    ...BASH.step('instance_waits'),
    id: 'instance',
    title: text('The machine has a StaticInstance that waits'),
    hosts: [name],
    expect,
    isByHand: true,
    look: ALLOW,
    seconds: 7200,
    back: text('the cluster works without it'),
    effects: [],
  };
}

/** The group of masters has room for the machine. */
export function makeRoomInGroup(): Step {
  return {
    ...BASH.step('group_has_room'),
    id: 'group',
    title: text('The group of masters has room for it'),
    hosts: ['workstation'],
    expect: text('The count is that of the StaticInstances of masters.'),
    look: "kubectl get nodegroup master -o 'jsonpath={.spec.staticInstances.count}'",
    seconds: 60,
    back: text('lower the count again while the machine waits'),
    effects: [],
  };
}

/** Deckhouse makes a master of the new machine. The value of the label tells later runs that it is the new one. */
export function allowBootstrap(machine: Machine): Step {
  const step = takeInInstance(machine);
  return { ...step, kind: 'take_in_again', commands: BASH.commandsOf('do_take_in_again') };
}

/** The StaticInstance is as its manifest has it. */
export function removeBootstrapLabel(machine: Machine): Step {
  return {
    ...BASH.step('remove_mark'),
    id: stepId('label', machine),
    title: text('The StaticInstance has no label of this runbook'),
    hosts: [machine.name],
    expect: text('The column is empty.'),
    look: ALLOW,
    seconds: 60,
    back: text('nothing to roll back'),
    effects: [],
  };
}
