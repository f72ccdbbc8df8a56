/** Runs that meet in a repository of restic, and one that was killed there. */
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ResticRepository } from 'kvorum/etcd';

import { must, run, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';

describeConformance('a restic repository', { judges: ['restic', 'busybox', 'shellcheck'] }, () => {
  const repository = new ResticRepository({ image: 'restic/restic:0.14.0', secretName: 'r', retention: { keep: 1 } });
  let folder: string;
  let env: Readonly<Record<string, string>>;
  let others: ChildProcess[] = [];

  beforeEach(() => {
    folder = newFolder();
    for (const name of ['bin', 'tmp', 'backups', 'restored']) mkdirSync(join(folder, name));
    for (const name of ['restic', 'busybox'] as const) symlinkSync(judge(name), join(folder, 'bin', name));
    writeFileSync(join(folder, 'backups/snapshot.db'), 'data');
    env = {
      ...{ RESTIC_REPOSITORY: join(folder, 'repository'), RESTIC_PASSWORD: 'secret', HOME: join(folder, 'tmp') },
      PATH: `${join(folder, 'bin')}:${process.env.PATH}`,
    };
  });
  afterEach(async () => {
    for (const other of others) {
      if (other.exitCode === null && other.signalCode === null && other.kill('SIGKILL')) await once(other, 'exit');
    }
    others = [];
    removeFolder(folder);
  });

  /** The container that copies a folder there, or fetches one. */
  function containerOf(way: 'copyTo' | 'fetchNewest') {
    const transport = { container: 'copy', volumeMounts: [], temporary: join(folder, 'tmp'), label: 'lab' };
    const [container] = repository[way]({
      ...transport,
      cluster: 'prod',
      folder: join(folder, way === 'copyTo' ? 'backups' : 'restored'),
    });
    const variables = (container!.more as { readonly env: readonly { name: string; value?: string }[] }).env;
    const own = Object.fromEntries(
      variables.flatMap(({ name, value }) => (value === undefined ? [] : [[name, value]])),
    );
    return { command: container!.command, env: { ...own, ...env } };
  }

  /** Its sleeps end at once. They are recorded, and may move the script's clock, but not restic's. */
  async function runs(way: 'copyTo' | 'fetchNewest' = 'copyTo', minutesPerSleep = 0) {
    const { command, env: own } = containerOf(way);
    const clock = `slept=0
      sleep() { slept=$((slept + ${minutesPerSleep * 60})) && echo "$1" >> ${folder}/sleeps; }
      date() { if [ "$*" = +%s ]; then echo $(($(busybox date +%s) + slept)); else busybox date "$@"; fi; }`;
    const { code, stderr } = await run(command[0]!, ['-c', `${clock}\n${command[2]}`], { env: own });
    return { code, stderr };
  }

  /** The repository's locks. restic writes a lock under a temporary name first, and ignores such a file. */
  function locks() {
    return readdirSync(join(folder, 'repository/locks')).filter((name) => /^[0-9a-f]{64}$/.test(name));
  }

  /** A backup of another cluster, which goes on until its input ends. */
  async function otherBackup(TZ = 'UTC'): Promise<ChildProcess> {
    const other = spawn(judge('restic'), ['--no-cache', 'backup', '--stdin', '--host=other'], {
      ...{ env: { ...env, TZ }, stdio: ['pipe', 'ignore', 'ignore'] },
    });
    others.push(other);
    await until('it has its lock', () => locks().length > 0);
    return other;
  }

  it.each(['UTC', 'Asia/Kolkata', 'America/Lima'])(
    'drops the lock of a killed run in %s after half an hour',
    async (zone) => {
      expect(await runs()).toEqual({ code: 0, stderr: '' });
      const other = await otherBackup(zone);
      const exit = once(other, 'exit');
      other.kill('SIGKILL');
      await exit;
      expect(locks()).toHaveLength(1);
      expect(await runs('copyTo', 18)).toEqual({ code: 0, stderr: '' });
      expect(readFileSync(join(folder, 'sleeps'), 'utf8')).toBe('10\n10\n330\n');
      expect(locks()).toEqual([]);
      expect(await runs('fetchNewest')).toEqual({
        code: 0,
        stderr: expect.stringMatching(/^etcd-backup: fetching .*\n$/),
      });
    },
  );

  it("makes a run wait for another cluster's run, without removing its lock", async () => {
    expect(await runs()).toEqual({ code: 0, stderr: '' });
    const other = await otherBackup();
    const exit = once(other, 'exit');
    const waiting = runs();
    await until('it waits', () => existsSync(join(folder, 'sleeps')));
    other.stdin!.end('the data of the other cluster');
    expect(await waiting).toEqual({ code: 0, stderr: '' });
    expect((await exit)[0]).toBe(0);
    const snapshots = JSON.parse(
      await must(judge('restic'), ['--no-cache', 'snapshots', '--json'], { env }),
    ) as object[];
    expect(snapshots).toHaveLength(2);
  });

  it('reports other errors immediately', async () => {
    expect(await runs()).toEqual({ code: 0, stderr: '' });
    env = { ...env, RESTIC_PASSWORD: 'other' };
    expect(await runs()).toEqual({ code: 1, stderr: expect.stringContaining('wrong password') as string });
    expect(await runs('fetchNewest')).toEqual({ code: 1, stderr: expect.stringContaining('wrong password') as string });
  });

  it('is accessed by scripts that pass shellcheck', async () => {
    for (const way of ['copyTo', 'fetchNewest'] as const) {
      const file = join(folder, 'script.sh');
      writeFileSync(file, `#!/bin/sh\n${containerOf(way).command[2]}`);
      await must(judge('shellcheck'), [file]);
    }
  });
});
