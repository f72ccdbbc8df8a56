/** Loop devices. They are always found by their file, so those of other users of the machine are never touched. */
import { realpathSync } from 'node:fs';

import { must, until } from '../judges/run';

/** Returns the path of the new device. */
export async function attachLoopDevice(file: string): Promise<string> {
  // With --partscan, the kernel removes the partitions when the device is detached.
  return (await must('losetup', ['--find', '--show', '--partscan', file])).trim();
}

/** Makes the file's device as large as the file is now. */
export async function resizeLoopDevice(file: string): Promise<void> {
  for (const device of await findDevices(file)) await must('losetup', ['--set-capacity', device]);
}

/** The kernel releases a device only once it is unmounted, which this waits for. */
export async function detachLoopDevice(file: string): Promise<void> {
  for (const device of await findDevices(file)) await must('losetup', ['--detach', device]);
  await until(`${file} is detached`, async () => (await findDevices(file)).length === 0);
}

async function findDevices(file: string): Promise<readonly string[]> {
  const list = await must('losetup', ['--noheadings', '--output', 'NAME', '--associated', realpathSync(file)]);
  return list.split('\n').filter(Boolean);
}
