/** What keeps `apply.sh` from running next to another run, and from moving machines that it finds in a state. */
import type { ChildProcess } from 'node:child_process';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { run, until } from '../judges/run';
import { skipWithout } from '../judges/shared';
import { assertNoUnknownCommands, stubShellEnv } from '../runbooks/stub-shell';
import { newFolder, removeFolder } from '../support/folders';
import { machineOf, masterStack, renderPriorState, renderScript, renderState, STUBS } from './stubs';

skipWithout({ linux: true });

// A master runs the script's own code, with its lock file in the folder of the test. Its API server is always ready.
const SSH = `#!/bin/bash
here=$(dirname "$0")
[ ! -e "$here/down-$1" ] || { echo 'Connection refused' >&2 && exit 255; }
printf '\\n--- kvorum ---\\n'
[[ $2 = *'exec bash -s;'* ]] || exec cat > /dev/null
bash -s < <(sed -u -e "s#/run/kvorum-apply#$here/$1#g" -e 's/"$1" 5 /"$1" 0.2 /')
`;

let folder: string;
let started: ChildProcess[];
const at = (path: string): string => join(folder, path);
const isLocked = (address: string): boolean => spawnSync('flock', ['-n', at(`${address}.lock`), 'true']).status !== 0;

/** A checkout of the program, as each operator has one. */
function checkout(name: string, zone = 'ru-central1-a'): string {
  for (const stack of ['master-1', 'master-2']) {
    const resources = [machineOf(stack, { zone })];
    mkdirSync(at(`${name}/${stack}`), { recursive: true });
    writeFileSync(at(`${name}/${stack}/state`), renderState(resources));
    writeFileSync(at(`${name}/${stack}/cloud`), renderPriorState(resources));
    writeFileSync(at(`${name}/${stack}/changes`), '{"resource_changes":[{"change":{"actions":["update"]}}]}');
  }
  writeFileSync(at(`${name}/apply.sh`), renderScript([1, 2].map(masterStack)));
  writeFileSync(at(`${name}/stacks.txt`), '# .\n');
  return name;
}

const envOf = (name: string) => ({
  ...{ TF: at('terraform'), KVORUM_SSH: at('ssh'), KVORUM_CA: at('ssh'), KVORUM_STACKS: at(name), KVORUM_LIMIT: '0' },
  ...stubShellEnv(folder),
  PATH: `${folder}:${process.env.PATH}`,
});
const apply = (name: string, words = ['--only', 'master-1'], more = {}) =>
  run('bash', [at(`${name}/apply.sh`), ...words], { env: { ...envOf(name), ...more } });

/** Starts a run, which stays in Terraform's apply until the file `hangs` is removed. */
async function startHanging(name: string): Promise<ChildProcess> {
  writeFileSync(at(`${name}/master-1/hangs`), '');
  const child = spawn('bash', [at(`${name}/apply.sh`), '--only', 'master-1'], {
    env: { ...process.env, ...envOf(name) },
    stdio: 'ignore',
  });
  started.push(child);
  await until('the apply', () => existsSync(at(`${name}/master-1/applied`)));
  return child;
}

beforeEach(() => {
  folder = newFolder();
  started = [];
  for (const [name, text] of Object.entries({ terraform: STUBS.terraform, ssh: SSH, curl: '#!/bin/sh\n' })) {
    writeFileSync(at(name), text, { mode: 0o755 });
  }
});
afterEach(async () => {
  rmSync(at('first/master-1/hangs'), { force: true });
  for (const child of started) if (child.exitCode === null && child.signalCode === null) await once(child, 'exit');
  await until('the end of the locks', () => !isLocked('10.0.0.1') && !isLocked('10.0.0.2'));
  assertNoUnknownCommands(folder);
  removeFolder(folder);
});

describe('while a run from another checkout changes the cloud', () => {
  test('a second one changes nothing, until the first has ended', async () => {
    const first = await startHanging(checkout('first'));
    expect([isLocked('10.0.0.1'), isLocked('10.0.0.2')]).toEqual([true, true]);
    const stderr = expect.stringMatching(new RegExp(`is running: process ${first.pid} on .* has locked 10.0.0.1`));
    expect(await apply(checkout('second'))).toMatchObject({ code: 1, stderr });
    expect(existsSync(at('second/master-1/plans'))).toBe(false);
    rmSync(at('first/master-1/hangs'));
    await until('the end of the locks', () => !isLocked('10.0.0.1') && !isLocked('10.0.0.2'));
    expect(await apply('second')).toMatchObject({ code: 0, stderr: '' });
  });

  test('a plan, a step of `kvorum apply`, and the replacement for which a runbook waits are not stopped', async () => {
    await startHanging(checkout('first'));
    expect(await apply(checkout('second'), ['--plan'])).toMatchObject({ code: 0 });
    expect(await apply('second', undefined, { KVORUM_RUN_FOLDER: folder })).toMatchObject({ code: 0 });
    expect((await apply('second', ['--replace', 'master-1'])).stderr).toContain('master-1 is still a working master');
  });
});

test('a master that does not answer is left out', async () => {
  writeFileSync(at('down-10.0.0.1'), '');
  expect(await apply(checkout('first'))).toMatchObject({ code: 0, stderr: '' });
  expect(readFileSync(at('10.0.0.2.lock'), 'utf8')).toMatch(/^\d+ /);
  writeFileSync(at('down-10.0.0.2'), '');
  expect((await apply('first')).stderr).toContain('warning: no master could be locked');
});

test('default zones are not applied to a state with machines in other zones', async () => {
  writeFileSync(at(`${checkout('old', 'ru-central1-b')}/assumed-zones.txt`), 'ru-central1-a\nru-central1-d\n');
  expect(await apply('old', [])).toMatchObject({
    code: 1,
    stderr: expect.stringMatching(/in ru-central1-b, .*zones: \[/),
  });
  expect(existsSync(at('old/master-1/plans'))).toBe(false);
  expect(await apply('old', ['--refresh'])).toMatchObject({ code: 0 });
  expect(await apply(checkout('old'))).toMatchObject({ code: 0 });
});
