import { HOST_NAME_PATTERN, LABEL_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { list, object, optional, required, text } from '../../core/schema/schema';
import { IPV4_FORM } from '../../core/values/ip';
import type { IMachine, IMachinePart, MachineHostsEntry } from '../config/machine';

/** Props of `HostsEntries`. */
export interface HostsEntriesProps {
  /** The addresses and their names. */
  readonly entries: readonly MachineHostsEntry[];
  /**
   * The name of the part.
   *
   * @default hosts
   */
  readonly name?: string;
}

const PROPS = object<HostsEntriesProps>({
  entries: required(
    list(
      object<MachineHostsEntry>({
        address: required(text(IPV4_FORM)),
        names: required(list(text(HOST_NAME_PATTERN), { minItems: 1, unique: true })),
      }),
      { minItems: 1 },
    ),
  ),
  name: optional(text(LABEL_PATTERN)),
});

/**
 * Entries of the hosts file. The file is written as a whole, with localhost and the entries of all parts: if lines were
 * appended, a repeated first boot would append them twice.
 */
export class HostsEntries implements IMachinePart {
  /** The name of the part. */
  public readonly name: string;
  private readonly entries: readonly MachineHostsEntry[];

  /**
   * @throws KV12xx for invalid addresses and names.
   */
  public constructor(props: HostsEntriesProps) {
    const { entries, name = 'hosts' } = checkProps('', PROPS, props);
    this.name = name;
    this.entries = entries;
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    for (const entry of this.entries) machine.addHostsEntry(entry);
  }
}
