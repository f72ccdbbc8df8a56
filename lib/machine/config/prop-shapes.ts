import { instance } from '../../core/shape';
import type { IMachinePart } from './machine';
import { MachineOs } from './machine-os';

/** The operating system of an infrastructure that passes Ignition configs to its machines. */
export const MACHINE_OS = instance<MachineOs>(
  'a MachineOs that boots from Ignition, for example MachineOs.altContainer()',
  (value) => MachineOs.isMachineOs(value) && value.setup !== 'installer',
);

/** A part of a machine, in the props of an infrastructure. */
export const PART = instance<IMachinePart>(
  'a part of a machine',
  (value) => typeof value === 'object' && value !== null && typeof (value as IMachinePart).bind === 'function',
);
