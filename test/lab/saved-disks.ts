/** A copy of a running lab's disks, from which a failed journey continues. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';

import { must, run } from '../judges/run';
import { judge } from '../judges/shared';
import { write } from './files';
import type { Lab } from './lab';

const ETCD_FOLDERS = ['var/lib/etcd', 'data/etcd'];
const OF_RUNNING_HOSTS = ['pid', 'firmware', 'cgroups', 'usr-work', 'devices'];
/** rsync's exit code if a file was deleted while it ran. */
const VANISHED = 24;

export class SavedDisks {
  private readonly folder: string;
  private readonly stepFile: string;
  private readonly dataDisks: string;

  public constructor(private readonly lab: Lab) {
    this.folder = `${lab.folder}.saved`;
    this.stepFile = join(this.folder, 'step');
    this.dataDisks = join(this.folder, 'data-disks');
  }

  /** The title of the step before which the disks were saved. Undefined if there is no complete copy. */
  public get step(): string | undefined {
    return existsSync(this.stepFile) ? readFileSync(this.stepFile, 'utf8') : undefined;
  }

  /** Updates the copy while the hosts keep running. */
  public async save(step: string): Promise<void> {
    const { lab } = this;
    const running = lab.hosts.filter(({ pid }) => pid !== undefined).map(({ name }) => name);
    const etcd = lab.hosts
      .flatMap(({ disk }) => ETCD_FOLDERS.map((folder) => join(disk, folder)))
      .filter((folder) => existsSync(folder))
      .map((folder) => relative(lab.folder, folder));
    rmSync(this.stepFile, { force: true });
    await copy(lab.folder, this.folder, lab.savedPaths);
    // Members that are copied at different moments would disagree about what was committed.
    await lab.execOn(running, 'pkill -STOP -x etcd || true');
    try {
      if (etcd.length > 0) await copy(lab.folder, this.folder, etcd);
      for (const name of running) await lab.host(name).dataDisks.flush();
      await copySparse(lab.dataDisks, this.dataDisks);
    } finally {
      await lab.execOn(running, 'pkill -CONT -x etcd || true');
    }
    // Otherwise the kernel writes the copy during the next step, and slows its etcd.
    await must('sync', ['--file-system', this.folder]);
    write(this.stepFile, step);
  }

  /** Boots the copy in a lab that has no hosts. To them it looks like a power cut. */
  public async boot(): Promise<void> {
    const { lab } = this;
    await copy(this.folder, lab.folder, lab.savedPaths);
    await copySparse(this.dataDisks, lab.dataDisks);
    await lab.bootHosts();
  }

  public async remove(): Promise<void> {
    await must('rm', ['-rf', '--one-file-system', this.folder]);
  }
}

/** Replaces a folder of sparse files. rsync would read their holes, too. */
async function copySparse(from: string, to: string): Promise<void> {
  rmSync(to, { recursive: true, force: true });
  await must('cp', ['--archive', '--sparse=always', from, to]);
}

async function copy(from: string, to: string, paths: readonly string[]): Promise<void> {
  const options = [
    ...['--archive', '--xattrs', '--numeric-ids', '--relative', '--delete', '--inplace', '--modify-window=-1'],
    ...OF_RUNNING_HOSTS.map((name) => `--exclude=/hosts/*/${name}`),
  ];
  const { code, stderr } = await run(judge('rsync'), [...options, ...paths, to], { cwd: from });
  if (code !== 0 && code !== VANISHED) throw new Error(`cannot copy ${from} to ${to}: ${stderr}`);
}
