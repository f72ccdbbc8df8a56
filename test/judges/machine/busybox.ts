import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { must } from '../run';
import { judge } from '../shared';

/** Fills a new folder with what a small image has: the tools of BusyBox, and curl. It is the PATH of such an image. */
export async function smallImage(folder: string): Promise<string> {
  mkdirSync(folder);
  for (const name of (await must(judge('busybox'), ['--list'])).split('\n')) {
    if (name !== '') symlinkSync(judge('busybox'), join(folder, name));
  }
  symlinkSync(judge('curl'), join(folder, 'curl'));
  return folder;
}
