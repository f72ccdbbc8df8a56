/** A host's disks in addition to its root folder. Each is a file, which is a loop device only while the host runs. */
import { existsSync, readdirSync, readFileSync, readlinkSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { link, write } from './files';
import type { Host } from './host';
import { attachLoopDevice, detachLoopDevice } from './loop-devices';

/** Only the host's own loop devices have nodes. Freezing a file system writes its journal and its metadata. */
const FLUSH = `for device in /dev/loop*; do
  folder=$(findmnt --first-only --noheadings --output TARGET --source $device) || continue
  fsfreeze --freeze "$folder" && fsfreeze --unfreeze "$folder" || exit
done`;

export class DataDisks {
  /** A link to the file of each disk. */
  private readonly links: string;
  /** A link to the loop device of each disk, for boot.sh. */
  private readonly devices: string;

  public constructor(private readonly host: Host) {
    this.links = join(host.folder, 'data-disks');
    this.devices = join(host.folder, 'devices');
  }

  /** Adds a disk to a host that is off. It will be /dev/disk/by-id/ID. The file outlives the host. */
  public add(id: string, file: string): void {
    link(join(this.links, id), file);
    write(join(this.host.usr, 'local/sbin/udevadm'), readFileSync(join(__dirname, 'shims/udevadm.sh')), 0o755);
  }

  public async attach(): Promise<void> {
    for (const { id, file } of this.list()) link(join(this.devices, id), await attachLoopDevice(file));
  }

  public async detach(): Promise<void> {
    rmSync(this.devices, { recursive: true, force: true });
    for (const { file } of this.list()) if (existsSync(file)) await detachLoopDevice(file);
  }

  /** Makes the files of a running host consistent, until it writes again. */
  public async flush(): Promise<void> {
    if (this.list().length > 0) await this.host.exec(FLUSH);
  }

  private list(): readonly { readonly id: string; readonly file: string }[] {
    const ids = existsSync(this.links) ? readdirSync(this.links) : [];
    return ids.map((id) => ({ id, file: readlinkSync(join(this.links, id)) }));
  }
}
