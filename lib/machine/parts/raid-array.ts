import { patternProblem, throwIfProblems } from '../../core/errors/diagnostic';
import { LABEL_PATTERN } from '../../core/schema/patterns';
import type { IMachine, IMachinePart } from '../config/machine';
import { BlockDevice } from '../entries/block-device';
import type { MachineRaid } from '../entries/volumes';
import { raidEntries } from '../entries/volumes';

/** A RAID array. Put a LuksVolume or a DataDisk on its `device`. */
export class RaidArray implements IMachinePart {
  /** Name of the part: `raid-` and the name of the array. */
  public readonly name: string;
  /** The array as a device, `/dev/md/NAME`. */
  public readonly device: BlockDevice;

  /** @throws KV12xx for invalid props, KV5706 for too few devices. */
  public constructor(private readonly props: MachineRaid) {
    raidEntries('', '', props);
    if (!LABEL_PATTERN.pattern.test(props.name))
      throwIfProblems('', [patternProblem('name', props.name, LABEL_PATTERN.form)]);
    this.name = `raid-${props.name}`;
    this.device = BlockDevice.raid(props.name);
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    machine.addRaid(this.props);
  }
}
