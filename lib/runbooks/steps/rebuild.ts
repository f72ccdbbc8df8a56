import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { OPERATIONS } from '../codes';
import type { Refusal } from '../refusal';
import { refusal } from '../refusal';
import type { ScriptOption } from '../script/option';
import type { Machine, Step } from '../step';
import { text } from '../text';
import { removeMember, whileMember } from './members';
import source from './rebuild.sh';

const BASH = new BashFile(source);

/** It tells masters that are done from the others, also after days. So there is no value that fits all. */
export const SINCE_NEW_IMAGE: ScriptOption = {
  name: 'since',
  type: 'time',
  help: text(
    'masters that were installed after this time have the new image already: the day on which it came, 2026-03-01',
  ),
};

/** Refuses a time at which no master can have been installed yet. */
export const SINCE_IS_PAST = BASH.lines('since_is_past');

/** A single master cannot go and come back: it has the only copy of the data. */
export function refusalOfOnlyMaster({ masters }: RunbookCluster): Refusal {
  const instead = 'take it to three masters first, with scale-masters; or make a new cluster, and restore a snapshot';
  return refusal(OPERATIONS.onlyMaster, `${masters[0]?.name} is the only master`, instead);
}

/** A step for a master that has its old machine. One that has left, or was recreated, has this behind it. */
export function whileOld(step: Step): Step {
  return whileMember({ ...step, question: `${BASH.lines('unless_new')}\n${step.question}` });
}

/** Lines that answer no while a master has its old machine. */
export const UNLESS_OLD = BASH.lines('unless_old');

/** Removes the member of a master whose machine is recreated. From here on the old machine and its data count for nothing. */
export function giveUpMember(cluster: RunbookCluster, machine: Machine): Step {
  const removal = removeMember(cluster, machine);
  return whileOld({ ...removal, effects: [...removal.effects, { type: 'give up machine', host: machine.name }] });
}

/**
 * A person makes the machine of a host again.
 *
 * @param provided The step in which a person gives the host a machine.
 */
export function rebuildMachine(provided: Step): Step {
  return {
    ...provided,
    kind: 'rebuild_machine',
    title: text('The host has a new machine that answers'),
    question: `${UNLESS_OLD}\n${provided.question}`,
    expect: text(
      'The old machine and its disk are no longer needed. Make it again from the new image, with the same name and address. {task}',
      { task: provided.expect },
    ),
    look: 'ls -l /etc/machine-id',
  };
}
