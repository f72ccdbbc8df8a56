import { instance } from '../../core/schema/schema';
import type { IMachinePart } from './machine';
import { MachineOs } from './machine-os';

/** The operating system in the props of an infrastructure. */
export const MACHINE_OS = instance<MachineOs>("a MachineOs, for example MachineOs.debian({ release: '13' })", (value) =>
  MachineOs.isMachineOs(value),
);

/** A part of a machine, in the props of an infrastructure. */
export const PART = instance<IMachinePart>(
  'a part of a machine',
  (value) => typeof value === 'object' && value !== null && typeof (value as IMachinePart).bind === 'function',
);
