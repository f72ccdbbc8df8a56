/** Applies a change of the fake cloud to the lab's hosts, disks and network. */
import { appendFileSync, readdirSync, rmSync, truncateSync } from 'node:fs';
import { join } from 'node:path';

import type { Disk, Instance, World } from '../../judges/fake-cloud/world';
import type { Host } from '../host';
import { resizeLoopDevice } from '../loop-devices';
import { createStockDisk } from '../stock-disk';
import type { CloudLab } from './lab';
import { subnetOf } from './subnet';

/** A change that the fake cloud has just made, such as `Stop Instance ID`. */
export interface Change {
  readonly verb: string;
  readonly kind: string;
  readonly id: string;
}

export async function applyChange(lab: CloudLab, { verb, kind, id }: Change): Promise<void> {
  const { world } = lab.cloud;
  await lab.network.update(world);
  if (kind === 'Instance') await changeHost(lab, world, verb, id);
  if (kind === 'Disk' && verb === 'Update') await growDisk(lab, world.disk(id));
  if (verb === 'Delete') removeDeletedDisks(lab, world);
}

async function changeHost(lab: CloudLab, world: World, verb: string, id: string): Promise<void> {
  // A machine that has died has no host. The cloud still accepts every request for it.
  const host = lab.hosts.find(({ instanceId }) => instanceId === id);
  if (verb === 'Delete') return host?.destroy();
  const instance = world.instance(id);
  if (verb === 'Create') return (await createHost(lab, world, instance)).powerOn();
  if (verb === 'Stop') return host?.shutDown();
  if (verb === 'Start') return host?.powerOn();
  if (verb.endsWith('tachDisk') || (host !== undefined && host.address !== instance.privateAddress)) {
    throw new Error(`the lab cannot change the disks or the private address of ${instance.name}`);
  }
}

async function createHost(lab: CloudLab, world: World, instance: Instance): Promise<Host> {
  const host = lab.host(instance.hostname);
  host.create({ address: instance.privateAddress, assignsAddress: false, instanceId: instance.id });
  await createStockDisk(lab, host, { userData: instance.userData ?? '', subnet: subnetOf(world, instance) });
  for (const [deviceName, disk] of Object.entries(instance.secondaryDisks)) {
    const file = join(lab.dataDisks, disk.id);
    // This creates the file of a new disk, and keeps the data of a used one.
    appendFileSync(file, '');
    await growDisk(lab, disk);
    host.dataDisks.add(`virtio-${deviceName}`, file);
  }
  return host;
}

/** Boot disks, and disks that were never attached, have no file. */
async function growDisk(lab: CloudLab, { id, size }: Disk): Promise<void> {
  if (!readdirSync(lab.dataDisks).includes(id)) return;
  const file = join(lab.dataDisks, id);
  truncateSync(file, size * 2 ** 30);
  await resizeLoopDevice(file);
}

function removeDeletedDisks(lab: CloudLab, { disks }: World): void {
  const deleted = readdirSync(lab.dataDisks).filter((name) => !disks.some(({ id }) => id === name));
  for (const name of deleted) rmSync(join(lab.dataDisks, name));
}
