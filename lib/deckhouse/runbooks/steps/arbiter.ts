// Runbooks list the arbiter as the last master, because it has an etcd member. It has no API server, and leads etcd
// only if no master can.
import { BashFile } from '../../../runbooks/bash-file';
import { OPERATIONS } from '../../../runbooks/codes';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection } from '../../../runbooks/refusal';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { handOver } from '../../../runbooks/steps/leader';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import source from './arbiter.sh';
import { allowBootstrap, makeRoomInGroup } from './lost-machines';
import { dismissMaster, forgetInstance, takeInInstance } from './static-instances';

const BASH = new BashFile(source);
const IS_IT = text('The host is the etcd arbiter');

/** The refusal for an arbiter operation on a cluster without an arbiter. */
export function withoutArbiter(instead: string): Refusal {
  return createRejection(OPERATIONS.notServed, 'the cluster has no etcd arbiter', instead);
}

/**
 * Makes the host a node before its group gets the arbiter label. Setting up a node takes most of the time, and must not
 * happen while etcd has only two voting members.
 */
export function becomeNode(machine: Machine): Step {
  return {
    ...BASH.step('become_node'),
    id: stepId('node', machine),
    title: text('The host is a node, and not yet the arbiter'),
    hosts: [machine.name],
    expect: text('The phase is `Running`, and the node is Ready.'),
    look: 'kubectl get staticinstances,nodes',
    seconds: 2400,
    back: text('label the StaticInstance with node.deckhouse.io/allow-bootstrap=false: Deckhouse cleans the host'),
    effects: [{ type: 'join as worker', host: machine.name }],
  };
}

/** Adds the arbiter label to the group, which gives the node an etcd member. */
export function labelArbiter(machine: Machine): Step {
  return {
    ...takeInInstance(machine),
    ...BASH.step('name_arbiter'),
    title: IS_IT,
    expect: text(
      'The line for this host shows `started` and has `false` at the end. `true` means a learner, which does not count toward quorum.',
    ),
    look: 'etcdctl member list',
    seconds: 900,
    effects: [{ type: 'join as arbiter', host: machine.name }],
  };
}

/** Ensures that the arbiter group's count includes the new machine. */
export function ensureArbiterRoom(): Step {
  return {
    ...makeRoomInGroup(),
    ...BASH.step('arbiter_has_room'),
    title: text('The arbiter group count includes the node'),
    expect: text('`1`.'),
    look: "kubectl get nodegroup arbiter -o 'jsonpath={.spec.staticInstances.count}'",
  };
}

/** Has Deckhouse set up the new machine as the arbiter. Its group already has the label. */
export function takeInArbiterAgain(machine: Machine): Step {
  return {
    ...allowBootstrap(machine),
    ...BASH.step('take_in_arbiter_again'),
    title: IS_IT,
    effects: [{ type: 'join as arbiter', host: machine.name }],
  };
}

/** Takes the arbiter's node out of its group, so that Deckhouse removes its etcd member. */
export function dismissArbiter(cluster: DeckhouseRunbookCluster, machine: Machine): Step {
  return {
    ...dismissMaster(cluster, machine),
    ...BASH.step('dismiss_arbiter', { hand_over: handOver(cluster) }),
    title: text('The arbiter has left etcd'),
    back: text('restore the two labels that this step removed, and the node rejoins etcd'),
  };
}

/** Removes the arbiter's machine and group from Deckhouse. */
export function forgetArbiter(machine: Machine): Step {
  return {
    ...forgetInstance(machine),
    ...BASH.step('forget_arbiter'),
    expect: text('The StaticInstance of the host and the NodeGroup `arbiter` are no longer listed.'),
    look: 'kubectl get staticinstances,nodegroups',
    back: text('apply the StaticInstance and the NodeGroup again'),
  };
}
