import type { PartRecorder } from '../entries/recorder';
import { BootDisk } from '../parts/boot-disk';
import { DataDisk } from '../parts/data-disk';
import { FileTree } from '../parts/file-tree';
import { GrubUsers } from '../parts/grub-users';
import { HostsEntries } from '../parts/hosts-entries';
import { ImageArchives } from '../parts/image-archives';
import { KernelModules } from '../parts/kernel-modules';
import { KernelParameters } from '../parts/kernel-parameters';
import { LoginEnvironment } from '../parts/login-environment';
import { LoginUser } from '../parts/login-user';
import { LuksVolume } from '../parts/luks-volume';
import { HostNetwork } from '../parts/network/host-network';
import { Quadlet } from '../parts/quadlet';
import { RaidArray } from '../parts/raid-array';
import { SudoRules } from '../parts/sudo-rules';
import { SwapSpace } from '../parts/swap-space';
import { TimeSync } from '../parts/time-sync';
import { TrustedCa } from '../parts/trusted-ca';
import { UpdateReboots } from '../parts/update-reboots';
import type { IMachinePart } from './machine';
import type { MachineOs } from './machine-os';

/**
 * The parts that add the same entries to every machine of an operating system: they are immutable and do not depend on
 * the host. This cannot be assumed for third-party parts or subclasses.
 */
export const SHARED_PARTS: ReadonlySet<unknown> = new Set([
  BootDisk,
  DataDisk,
  FileTree,
  GrubUsers,
  HostNetwork,
  HostsEntries,
  ImageArchives,
  KernelModules,
  KernelParameters,
  LoginEnvironment,
  LoginUser,
  LuksVolume,
  Quadlet,
  RaidArray,
  SudoRules,
  SwapSpace,
  TimeSync,
  TrustedCa,
  UpdateReboots,
]);

const marked = new WeakSet<IMachinePart>();

/**
 * Marks a part as adding the same entries to every machine of an operating system. It is then bound only once, however
 * many hosts use it.
 */
export function markSameOnAllHosts<T extends IMachinePart>(part: T): T {
  marked.add(part);
  return part;
}

const recorded = new WeakMap<IMachinePart, WeakMap<MachineOs, PartRecorder>>();

/**
 * The entries that a part adds to a machine, recorded once for all machines of an operating system where possible.
 *
 * @param record Binds the part and records its entries.
 */
export function recordedPart(part: IMachinePart, os: MachineOs, record: () => PartRecorder): PartRecorder {
  const isShared = marked.has(part) || (SHARED_PARTS.has(part.constructor) && !Object.hasOwn(part, 'bind'));
  if (!isShared) return record();
  const known = recorded.get(part)?.get(os);
  if (known !== undefined) return known;
  const made = record();
  recorded.set(part, (recorded.get(part) ?? new WeakMap<MachineOs, PartRecorder>()).set(os, made));
  return made;
}
