import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { instance, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { INSTALLER } from '../codes/installer';
import { NODE_NAME_PATTERN } from '../entries/patterns';
import type { IMachinePart } from './machine';
import { MachineOs } from './machine-os';
import type { MachinePlatform } from './platform';
import { PLATFORMS } from './platform';

/** Props of `MachineConfig`. */
export interface MachineConfigProps {
  /** The operating system. It determines the specification of the config. */
  readonly os: MachineOs;
  /**
   * The host name, which is also used in the names of the files.
   *
   * @default - the id of the construct
   */
  readonly host?: string;
  /**
   * The folder of the files below the output folder.
   *
   * @default - `hosts/HOST` below the path of the scope, for example `prod/hosts/master01`
   */
  readonly folder?: string;
  /**
   * The parts of the machine, in order. You can add more later.
   *
   * @default - nothing
   */
  readonly parts?: readonly IMachinePart[];
  /**
   * The platform that passes the config to the machine. Each platform limits its size.
   *
   * @default - no limit
   */
  readonly platform?: MachinePlatform;
  /**
   * Whether the config is a single file, or one file per part and one that merges them.
   *
   * @default flat
   */
  readonly form?: 'flat' | 'layered';
  /**
   * The URL of the config, for platforms with a low size limit. A small config with the URL and the hash is written
   * next to it: `HOST.pointer.ign`. You have to upload `HOST.ign` to the URL yourself.
   *
   * @default - the machine gets the config directly
   */
  readonly pointer?: string;
}

/** The schema of the props. */
export const MACHINE_CONFIG_PROPS = object<MachineConfigProps>({
  os: required(instance('a MachineOs, for example MachineOs.altContainer()', (value) => MachineOs.isMachineOs(value))),
  host: optional(text(NODE_NAME_PATTERN)),
  folder: optional(text({ minLength: 1 })),
  parts: optional(instance('a list of parts', Array.isArray)),
  platform: optional(oneOf(PLATFORMS)),
  form: optional(oneOf(['flat', 'layered'])),
  pointer: optional(text({ maxLength: 4096 })),
});

/** Reports the props that only a system with Ignition can use. */
export function validateIgnitionOnly({ os, platform, pointer, form }: MachineConfigProps): readonly Diagnostic[] {
  if (os.setup !== 'installer') return [];
  return Object.entries({
    platform: platform === 'metal' ? undefined : platform,
    pointer,
    form: form === 'flat' ? undefined : form,
  })
    .filter(([, value]) => value !== undefined)
    .map(([name, given]) => problem(INSTALLER.noIgnition, name, `${os.toString()} has no Ignition config`, { given }));
}
