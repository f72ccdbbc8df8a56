import { BashFile } from '../../../runbooks/bash-file';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { checkKubectlTarget } from '../../../runbooks/steps/nodes';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { checkHostHealth, waitForEmptyQueue } from './checks';
import source from './lost-machines.sh';
import { takeInInstance } from './static-instances';

const BASH = new BashFile(source);
const ALLOW = 'kubectl get staticinstances -L node.deckhouse.io/allow-bootstrap';

/**
 * Makes Deckhouse release the other machines, without setting them up again automatically. Each machine is cleaned up
 * as soon as it is reachable, because it has the old cluster's data.
 */
function releaseOthers(hosts: readonly string[]): Step {
  return {
    ...BASH.step('release_instance'),
    id: 'release',
    title: text('Deckhouse releases the other machines'),
    hosts,
    expect: text(
      'The label is set. Deckhouse wipes the machine as soon as it is reachable. A machine without a StaticInstance is left alone.',
    ),
    look: ALLOW,
    // Deckhouse's webhook Pods may have to start first.
    seconds: 900,
    back: text('remove the label node.deckhouse.io/allow-bootstrap: the machine joins as a new master'),
    effects: [],
  };
}

/** Deletes the Nodes of the other machines. Their manager Pods cannot become Ready, and block the Deckhouse queue. */
function forgetOtherNodes(hosts: readonly string[]): Step {
  return {
    ...BASH.step('forget_lost_nodes'),
    id: 'nodes',
    title: text('The Node objects of the other machines are deleted'),
    hosts,
    expect: text('They are not listed.'),
    look: 'kubectl get nodes',
    seconds: 300,
    back: text('each Node object is recreated when its machine rejoins'),
    effects: hosts.map((host) => ({ type: 'forget node' as const, host })),
  };
}

/**
 * The steps after one master's data is restored: Deckhouse stops waiting for the other masters, and is prepared for
 * their return.
 *
 * @param first Steps to run as soon as the API accepts writes to Deckhouse objects.
 */
export function letGoOfOthers(
  cluster: DeckhouseRunbookCluster,
  survivor: Machine,
  first: readonly Step[] = [],
): readonly Step[] {
  const others = ['$gone'];
  return [
    {
      ...checkKubectlTarget(),
      seconds: 300,
      expect: text(
        'The output is the same on your machine and on the master. If kubectl does not work on the master, take the addresses of the lost masters out of the files in /etc/kubernetes/kubernetes-api-proxy.',
      ),
    },
    // While their Pods are on lost masters, webhooks reject writes to Deckhouse objects. The Pods move only after the
    // nodes are deleted.
    forgetOtherNodes(others),
    ...first,
    // Cloud machines have no StaticInstance.
    ...(cluster.parts.itself === undefined ? [releaseOthers(others)] : []),
    waitForEmptyQueue(),
    checkHostHealth(cluster, survivor),
  ];
}

/** Releases one machine and deletes its Node, while the other masters are healthy. */
export function releaseAndForget({ name }: Machine): readonly Step[] {
  const hosts = [name];
  return [
    {
      ...releaseOthers(hosts),
      ...BASH.step('release_lost_instance'),
      title: text('Deckhouse releases the lost machine'),
    },
    {
      ...forgetOtherNodes(hosts),
      ...BASH.step('forget_lost_node'),
      id: 'node',
      title: text('The node of the lost machine is deleted from the cluster'),
    },
  ];
}

const MASTER_WAITS = text(
  'The phase is `Pending`. A master that dhctl has set up has no StaticInstance. Create one, with the host name as the value of its `name`, and the label node.deckhouse.io/allow-bootstrap=false.',
);

/** Ensures that Deckhouse has released the old machine and can set up the new one. */
export function askForStaticInstance({ name }: Machine, expect = MASTER_WAITS): Step {
  return {
    ...BASH.step('instance_waits'),
    id: 'instance',
    title: text('The machine has a pending StaticInstance'),
    hosts: [name],
    expect,
    isByHand: true,
    look: ALLOW,
    seconds: 7200,
    back: text('the cluster works without this machine'),
    effects: [],
  };
}

/** Ensures that the master group's count includes the machine. */
export function makeRoomInGroup(): Step {
  return {
    ...BASH.step('group_has_room'),
    id: 'group',
    title: text('The master group count includes the machine'),
    hosts: ['workstation'],
    expect: text('The count equals the number of master StaticInstances.'),
    look: "kubectl get nodegroup master -o 'jsonpath={.spec.staticInstances.count}'",
    seconds: 60,
    back: text('lower the group count again while the machine is still `Pending`'),
    effects: [],
  };
}

/** Has Deckhouse set up the new machine as a master. The label value lets later runs recognize the new machine. */
export function allowBootstrap(machine: Machine): Step {
  const step = takeInInstance(machine);
  return { ...step, kind: 'take_in_again', commands: BASH.commandsOf('do_take_in_again') };
}

/** Removes the runbook's label, so that the StaticInstance matches its manifest. */
export function removeBootstrapLabel(machine: Machine): Step {
  return {
    ...BASH.step('remove_mark'),
    id: stepId('label', machine),
    title: text('The StaticInstance has no label left over from this runbook'),
    hosts: [machine.name],
    expect: text('The column is empty.'),
    look: ALLOW,
    seconds: 60,
    back: text('nothing to roll back'),
    effects: [],
  };
}
