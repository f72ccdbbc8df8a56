/** The cgroups of a host: one in each hierarchy, below those of this process, so that its limits apply. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { run, until } from '../judges/run';

const ROOT = '/sys/fs/cgroup';

/** Creates the cgroups, and returns their folders. */
export function createCgroups(name: string): readonly string[] {
  if (!existsSync(join(ROOT, 'memory'))) throw new Error('the lab needs a machine with cgroup v1');
  const folders = readFileSync('/proc/self/cgroup', 'utf8')
    .trim()
    .split('\n')
    .flatMap((line) => {
      const [, controller = '', path = ''] = line.split(':');
      const hierarchy = join(ROOT, controller.replace('name=', '') || 'unified');
      return existsSync(hierarchy) ? [join(hierarchy, path, name)] : [];
    });
  for (const folder of folders) mkdirSync(folder, { recursive: true });
  // No process can enter a cpuset without CPUs.
  for (const folder of folders.filter((one) => one.startsWith(join(ROOT, 'cpuset')))) {
    for (const file of ['cpuset.cpus', 'cpuset.mems']) {
      writeFileSync(join(folder, file), readFileSync(join(dirname(folder), file)));
    }
  }
  return folders;
}

/** The arguments for `sh` that run a command in cgroups. It must enter them before `ip netns exec` hides /sys/fs/cgroup. */
export function inCgroups(folders: readonly string[], command: readonly string[]): readonly string[] {
  const enter = folders.map((folder) => `echo $$ > '${folder}/cgroup.procs'; `).join('');
  return ['-ec', `${enter}exec "$@"`, 'sh', ...command];
}

/** Kills the processes that `inCgroups` has started, but not those in the cgroups below. */
export async function killInCgroups([folder]: readonly string[]): Promise<void> {
  if (folder === undefined || !existsSync(folder)) return;
  const pids = readFileSync(join(folder, 'cgroup.procs'), 'utf8').split('\n').filter(Boolean);
  if (pids.length > 0) await run('kill', ['-KILL', ...pids]);
}

/** Removes cgroups, as soon as their killed processes have exited. */
export async function removeCgroups(folders: readonly string[]): Promise<void> {
  for (const folder of folders) {
    await until(`${folder} is empty`, async () => {
      await run('find', [folder, '-depth', '-type', 'd', '-delete']);
      return !existsSync(folder);
    });
  }
}
