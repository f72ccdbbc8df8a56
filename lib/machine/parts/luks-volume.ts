import { patternProblem, throwIfProblems } from '../../core/errors/diagnostic';
import { LABEL_PATTERN } from '../../core/schema/patterns';
import type { IMachine, IMachinePart } from '../config/machine';
import { BlockDevice } from '../entries/block-device';
import type { MachineLuks } from '../entries/volumes';
import { luksEntries } from '../entries/volumes';

/** An encrypted volume. Put a DataDisk on its `device`. */
export class LuksVolume implements IMachinePart {
  /** Name of the part: `luks-` and the name of the volume. */
  public readonly name: string;
  /** The unlocked volume as a device, `/dev/mapper/NAME`. */
  public readonly device: BlockDevice;

  /** @throws KV12xx for invalid props, KV5707 for a volume that could never be unlocked. */
  public constructor(private readonly props: MachineLuks) {
    luksEntries('', '', props);
    if (!LABEL_PATTERN.pattern.test(props.name))
      throwIfProblems('', [patternProblem('name', props.name, LABEL_PATTERN.form)]);
    this.name = `luks-${props.name}`;
    this.device = BlockDevice.mapper(props.name);
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    machine.addLuks(this.props);
  }
}
