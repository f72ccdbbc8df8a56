import { BashFile } from '../../../runbooks/bash-file';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './reserve.sh';

const BASH = new BashFile(source);

/**
 * Holds back all other free machines: while a group is short of a machine, Deckhouse would take any of them.
 *
 * @param isOver Script lines that answer yes once nothing has to be held back.
 */
export function keepReserve(machine: Machine, isOver: string): Step {
  return {
    ...BASH.step('keep_reserve', { is_over: isOver }),
    id: stepId('reserve', machine),
    title: text('Spare machines are blocked from joining'),
    hosts: [machine.name],
    expect: text('Every other StaticInstance in the phase `Pending` has the label, with the value `false`.'),
    look: 'kubectl get staticinstances -L node.deckhouse.io/allow-bootstrap',
    seconds: 60,
    back: text('remove the labels node.deckhouse.io/allow-bootstrap and kvorum/in-reserve from them'),
    effects: [],
  };
}

/** Lets Deckhouse use the spare machines again. */
export function freeReserve(): Step {
  return {
    ...BASH.step('free_reserve'),
    id: 'reserve-after',
    title: text('Spare machines are available again'),
    hosts: ['workstation'],
    expect: text('The list is empty.'),
    look: 'kubectl get staticinstances --selector=kvorum/in-reserve -o name',
    seconds: 60,
    back: text('nothing to roll back'),
    effects: [],
  };
}
