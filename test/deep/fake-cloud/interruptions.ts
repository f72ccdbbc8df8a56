/** Runs `apply.sh` again and again, and interrupts each run at the first operations that no earlier one has reached. */
import { writeFileSync } from 'node:fs';

import type { FakeCloud, Operation } from '../../judges/fake-cloud';
import { until } from '../../judges/run';
import type { CloudProject } from './cloud-project';

/** A signal goes to the whole process group, as from a terminal. */
export type Interruption = 'SIGINT' | 'SIGKILL' | 'a timeout' | 'a failure';

/** These show in a status, so they keep running until the next run waits for them. */
const SLOW = /^\w+ Instance|^(Create|Delete) Disk/;
const LIMIT = 1_200_000;

/**
 * @returns The journal entries of the operations that were interrupted.
 * @throws if a run fails without an interruption.
 */
export async function applyWithInterruptions(
  cloud: FakeCloud,
  project: CloudProject,
  how: Interruption,
  words = '',
): Promise<ReadonlySet<string>> {
  const interrupted = new Map<string, string>();
  const listNew = () => cloud.world.operations.filter(({ id }) => !interrupted.has(id));
  const finish = async (matches: (one: Operation) => boolean) => {
    for (const one of cloud.world.operations.filter(matches)) await cloud.endOperation(one, 'finish');
  };
  await cloud.holdOperations();
  for (;;) {
    const before = interrupted.size;
    let hasEnded = false;
    writeFileSync(project.path('log'), '');
    // Job control gives the script its own process group, and does not ignore SIGINT in it.
    const command = `set -m; kvorum.out/prod/apply.sh ${words} >> log 2>&1 & echo $! > pid; wait $!`;
    const running = project.start(command).finally(() => (hasEnded = true));
    const interrupt = async (): Promise<boolean> => {
      if (project.read('log').includes('waiting for the cloud to finish') && interrupted.size === before) {
        await finish(({ id }) => interrupted.has(id));
      }
      const [isFirst, found] = [interrupted.size === before, listNew()];
      for (const one of found) {
        interrupted.set(one.id, one.entry);
        if (how === 'a timeout') await cloud.timeOut(one);
        if (how === 'a failure') await cloud.endOperation(one, 'fail');
      }
      if (isFirst && found.length > 0 && how.startsWith('SIG')) process.kill(-Number(project.read('pid')), how);
      return hasEnded && listNew().length === 0;
    };
    try {
      await until('apply.sh ends', interrupt, LIMIT);
    } finally {
      if (!hasEnded) process.kill(-Number(project.read('pid')), 'SIGKILL');
    }
    const { code } = await running;
    if ((code === 0) !== (interrupted.size === before)) {
      throw new Error(
        `exit code ${code} after ${[...interrupted.values()].join(', ')}:\n${project.read('log').slice(-6000)}`,
      );
    }
    if (code === 0) break;
    await finish(({ entry }) => !SLOW.test(entry));
    await forgetDeletedRules(cloud);
  }
  await cloud.releaseOperations();
  return new Set(interrupted.values());
}

/** Provider 0.130.0 fails to refresh a security rule that is gone. All versions that the stacks admit remove it from the state. */
async function forgetDeletedRules(cloud: FakeCloud): Promise<void> {
  const { files, resources } = cloud.world;
  const name = Object.keys(files).find((one) => one.endsWith('network.tfstate'));
  if (name === undefined) return;
  const state = JSON.parse(files[name]!);
  const kept = state.resources.filter(
    ({ type, instances }: any) =>
      type !== 'yandex_vpc_security_group_rule' || JSON.stringify(resources).includes(instances[0]?.attributes.id),
  );
  if (kept.length < state.resources.length) await cloud.putFile(name, JSON.stringify({ ...state, resources: kept }));
}
