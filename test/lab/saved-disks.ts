/** Suites that begin with the same cluster form it once, and boot copies of its disks. */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { must } from '../judges/run';
import { textsBelow } from '../support/folders';
import { tell } from '../support/stderr';
import { sha256 } from './cache';
import { write } from './files';
import type { Lab } from './lab';

/** What `Lab.up` does not make again. */
const SAVED = ['hosts', 'home', 'ssh', 'servers/files/debian'];

/**
 * Starts a lab with a cluster. Either way, its hosts have just booted after a power cut.
 *
 * @param inputs The files that the cluster depends on, other than the library and the lab.
 * @param form Starts the lab and creates the cluster. It runs unless disks were saved today, with the same code.
 */
export async function formOrRestore(lab: Lab, inputs: readonly string[], form: () => Promise<void>): Promise<void> {
  const saved = savedFolder(lab);
  const keyFile = join(saved, 'key');
  if (existsSync(keyFile) && readFileSync(keyFile, 'utf8') === keyOf(inputs)) {
    tell(`Booting the disks in ${saved}`);
    await lab.up();
    await copy(saved, lab.folder);
  } else {
    await form();
    await saveDisks(lab, inputs);
  }
  for (const host of lab.hosts) await host.powerOn();
}

/** Cuts the power of all hosts, and saves their disks for `formOrRestore`. */
export async function saveDisks(lab: Lab, inputs: readonly string[]): Promise<void> {
  const saved = savedFolder(lab);
  await Promise.all(lab.hosts.map((host) => host.powerOff()));
  await must('rm', ['-rf', '--one-file-system', saved]);
  mkdirSync(saved);
  await copy(lab.folder, saved);
  write(join(saved, 'key'), keyOf(inputs));
}

const savedFolder = (lab: Lab): string => `${lab.folder}.saved`;
const copy = (from: string, to: string) => must('cp', ['--archive', '--parents', ...SAVED, to], { cwd: from });

function keyOf(inputs: readonly string[]): string {
  const code = [
    textsBelow(join(__dirname, '../../lib')),
    textsBelow(__dirname),
    inputs.map((file) => readFileSync(file, 'utf8')),
  ];
  // The cluster's backups and tokens age.
  return `${new Date().toDateString()} ${sha256(JSON.stringify(code))}`;
}
