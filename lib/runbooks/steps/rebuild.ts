import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { OPERATIONS } from '../codes';
import type { Refusal } from '../refusal';
import { createRejection } from '../refusal';
import type { ScriptOption } from '../script/option';
import type { Machine, Step } from '../step';
import { text } from '../text';
import { removeMember, whileMember } from './members';
import source from './rebuild.sh';

const BASH = new BashFile(source);

/**
 * The option that identifies already rebuilt masters by time, even days later. It has no default, because none would
 * fit every case.
 */
export const SINCE_NEW_IMAGE: ScriptOption = {
  name: 'since',
  type: 'time',
  help: text('the release date of the new image, such as 2026-03-01; masters installed after it are skipped'),
};

/** Rejects a `--since` time in the future. */
export const SINCE_IS_PAST = BASH.lines('since_is_past');

/** A single master cannot be removed and added again, because it has the only copy of the data. */
export function onlyMasterRejection({ masters }: RunbookCluster): Refusal {
  const instead = 'take it to three masters first, with scale-masters; or make a new cluster, and restore a snapshot';
  return createRejection(OPERATIONS.onlyMaster, `${masters[0]?.name} is the only master`, instead);
}

/** Wraps a step for a master that still has its old machine. It counts as done if the master has left or was recreated. */
export function whileOld(step: Step): Step {
  return whileMember({ ...step, question: `${BASH.lines('unless_new')}\n${step.question}` });
}

/** Code that prints no while a master still has its old machine. */
export const UNLESS_OLD = BASH.lines('unless_old');

/** Removes the member of a master whose machine is recreated. From here on, the old machine and its data are abandoned. */
export function giveUpMember(cluster: RunbookCluster, machine: Machine): Step {
  const removal = removeMember(cluster, machine);
  return whileOld({
    ...removal,
    outage: 'cutoff',
    effects: [...removal.effects, { type: 'give up machine', host: machine.name }],
  });
}

/**
 * The manual step that recreates a host's machine.
 *
 * @param provided The step in which the operator provides a machine for the host.
 */
export function rebuildMachine(provided: Step): Step {
  return {
    ...provided,
    kind: 'rebuild_machine',
    title: text('The new machine is up and reachable'),
    question: `${UNLESS_OLD}\n${provided.question}`,
    expect: text(
      'The old machine and its disk are no longer needed. Recreate it from the new image with the same name and address. {task}',
      { task: provided.expect },
    ),
    look: 'ls -l /etc/machine-id',
    outage: 'cutoff',
  };
}
