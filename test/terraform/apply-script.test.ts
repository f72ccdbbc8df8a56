/** `apply.sh` on stubs of Terraform and of the API servers: what it does when something is in its way. */
import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

import { applyScript } from '../../lib/terraform/apply-script';
import { run, until } from '../judges/run';
import { skipWithout } from '../judges/shared';
import { assertNoUnknownCommands, stubShellEnv } from '../runbooks/stub-shell';
import { newFolder, removeFolder } from '../support/folders';

skipWithout({ linux: true });

// Like Terraform with a backend: it knows no state before `init`.
const TERRAFORM = `#!/bin/bash
stack=\${1#-chdir=}
case "\${*:2}" in
  'init -input=false -no-color') [ ! -e "$stack/no-backend" ] && touch "$stack/ready" ;;
  'plan -input=false -no-color -detailed-exitcode -out=kvorum.tfplan'*)
    echo "$*" >> "$stack/plans"
    [ ! -e "$stack/invalid" ] || exit 1
    [ -e "$stack/unchanged" ] || { echo 'a key' > "$stack/kvorum.tfplan"; exit 2; }
    ;;
  'show -json kvorum.tfplan') cat "$stack/changes" ;;
  'apply -input=false -no-color -parallelism='*' kvorum.tfplan')
    echo "$*" >> "$stack/applies"
    touch "$stack/applied"
    while [ -e "$stack/hangs" ]; do sleep 0.05; done
    [ ! -e "$stack/fails" ]
    ;;
  'state pull') if [ ! -e "$stack/ready" ] || [ -e "$stack/lost" ]; then exit 1; fi; cat "$stack/state" ;;
  *) unknown_command "$@" ;;
esac
`;
// A master is down while there is a file for it.
const REACH = `#!/bin/bash
[[ $* = 'curl '*' https://'*:6443/readyz ]] || unknown_command "$@"
cat > /dev/null
url=\${!#} address=\${url#https://}
echo "$address" >> "$(dirname "$0")/asked"
[ ! -e "$(dirname "$0")/down-\${address%%:*}" ]
`;
// In seconds of the fake clock: the script waits until the test ends it, or lets it go on.
const NO_LIMIT = '1000000000';
const FORCE = 'SIGKILL';
const MACHINE = {
  type: 'yandex_compute_instance',
  disk: 'yandex_compute_disk',
  stops: ['"platform_id":"[^"]*"', '"resources":\\[[^]]*"cores":[^]]*]'],
  setup: 'ignition',
  joinsAtBoot: true,
  withoutConfig: {},
} as const;

describe('apply.sh', () => {
  let folder: string;
  let started: ChildProcess[];
  const at = (path: string): string => join(folder, path);
  const put = (path: string, text = ''): void => writeFileSync(at(path), text);

  beforeEach(() => {
    folder = newFolder();
    started = [];
    for (const stack of ['master-1', 'master-2']) {
      mkdirSync(at(stack));
      put(`${stack}/state`, '{"resources": [{"type": "yandex_compute_instance"}]}');
      put(`${stack}/changes`, '{"resource_changes":[{"change":{"actions":["update"]}}]}');
    }
    const stacks = [1, 2].map((i) => ({ id: `master-${i}`, path: '', hosts: [], master: `10.0.0.${i}` }));
    for (const [name, text] of Object.entries({ terraform: TERRAFORM, reach: REACH, ca: '' })) {
      put(name, text);
      chmodSync(at(name), 0o755);
    }
    put('apply.sh', applyScript(MACHINE, 'prod', stacks));
  });
  afterEach(async () => {
    for (const stack of ['master-1', 'master-2']) rmSync(at(`${stack}/hangs`), { force: true });
    for (const child of started) {
      if (child.exitCode === null && child.signalCode === null && child.kill(FORCE)) await once(child, 'exit');
    }
    try {
      assertNoUnknownCommands(folder);
    } finally {
      removeFolder(folder);
    }
  });

  const env = () => ({
    ...{ TF: at('terraform'), KVORUM_REACH: at('reach'), KVORUM_CA: at('ca'), KVORUM_LIMIT: '0' },
    KVORUM_STACKS: folder,
    ...stubShellEnv(folder),
  });

  async function apply(words: readonly string[] = ['--only', 'master-1'], more: Readonly<Record<string, string>> = {}) {
    const { code, stderr } = await run('bash', [at('apply.sh'), ...words], { env: { ...env(), ...more } });
    return { code, said: stderr.trim() };
  }

  /** Starts a run that does not end by itself: its apply hangs, or it waits for a master. */
  function start(limit = '0'): ChildProcess {
    const child = spawn('bash', [at('apply.sh'), '--only', 'master-1'], {
      env: { ...process.env, ...env(), KVORUM_LIMIT: limit },
      stdio: 'ignore',
    });
    started.push(child);
    return child;
  }

  const plans = () => readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((p) => p.endsWith('.tfplan'));
  const isApplied = (stack = 'master-1') => existsSync(at(`${stack}/applied`));

  it('--is-ready only asks the API server of the master', async () => {
    expect(await apply(['--is-ready', 'master-1'])).toEqual({ code: 0, said: '' });
    put('down-10.0.0.1');
    expect(await apply(['--is-ready', 'master-1'])).toEqual({
      code: 1,
      said: 'apply.sh: the API server of master-1 is not ready',
    });
    expect(existsSync(at('master-1/plans'))).toBe(false);
  });

  it('waits for a master whose stack this computer has not seen yet', async () => {
    put('down-10.0.0.2');
    expect(await apply()).toEqual({
      code: 1,
      said: expect.stringContaining('https://10.0.0.2:6443/readyz was not ready') as string,
    });
    expect(isApplied()).toBe(false);
  });

  it('changes nothing while the state of another master cannot be read', async () => {
    put('master-2/lost');
    expect((await apply()).said).toContain('the state of master-2 cannot be read');
    expect(isApplied()).toBe(false);
  });

  it('changes nothing while the backend of another master cannot be initialized', async () => {
    put('master-2/no-backend');
    expect((await apply()).said).toContain('master-2 cannot be initialized');
    expect(isApplied()).toBe(false);
  });

  it('applies nothing after a failed plan', async () => {
    put('master-1/invalid');
    expect(await apply()).toEqual({ code: 1, said: 'apply.sh: the plan of master-1 failed' });
    expect(isApplied()).toBe(false);
  });

  it('applies nothing without its lock', async () => {
    mkdirSync(at('master-1/kvorum-apply.lock'));
    expect((await apply()).said).toContain('kvorum-apply.lock cannot be written');
    expect(isApplied()).toBe(false);
  });

  it('runs no plan that cannot be read', async () => {
    rmSync(at('master-1/changes'));
    expect((await apply()).said).toContain('the plan of master-1 cannot be read');
    expect(isApplied()).toBe(false);
  });

  describe('what a plan destroys', () => {
    const gone = '{"address":"yandex_compute_instance.master-1","change":{"actions":["delete"]}}';
    it.each([
      ['nothing, when it only makes again what has vanished', `"resource_drift":[${gone}],"resource_changes":[]`, true],
      ['nothing, when only outputs change', `"resource_drift":[${gone}],"output_changes":{}`, true],
      ['a machine', `"resource_drift":[],"resource_changes":[${gone}]`, false],
      ['a machine that is recreated', `"resource_changes":[{"change":{"actions":["create","delete"]}}]`, false],
      [
        'a machine, whatever the texts in it say',
        `"resource_changes":[${gone},{"change":{"actions":["update"],"before":"\\"resource_changes\\":["}}]`,
        false,
      ],
    ])('%s', async (_, changes, isRight) => {
      put('master-1/changes', `{"format_version":"1.2",${changes}}\n`);
      const { code, said } = await apply();
      expect([code, isApplied()]).toEqual(isRight ? [0, true] : [1, false]);
      expect(said).toContain(isRight ? '' : 'the plan of master-1 destroys a resource of a master');
    });
  });

  describe('the plan, which contains keys, is removed', () => {
    it.each([
      ['when it was applied', () => undefined, 0],
      ['when the apply fails', () => put('master-1/fails'), 1],
      ['when Terraform shows nothing', () => writeFileSync(at('master-1/changes'), ''), 1],
      ['when it cannot be shown', () => rmSync(at('master-1/changes')), 1],
      ['when the certificate is missing', () => rmSync(at('ca')), 1],
      ['when another master is not ready', () => put('down-10.0.0.2'), 1],
      ['when the state of another master cannot be read', () => put('master-2/lost'), 1],
    ])('%s', async (_, prepare, expected) => {
      prepare();
      expect((await apply()).code).toBe(expected);
      expect(plans()).toEqual([]);
    });

    it.each(['SIGTERM', 'SIGINT', 'SIGHUP'] as const)('after %s, while it waits', async (signal) => {
      put('down-10.0.0.2');
      const child = start(NO_LIMIT);
      const exit = once(child, 'exit');
      await until('it waits', () => existsSync(at('asked')));
      expect(plans()).toEqual(['master-1/kvorum.tfplan']);
      expect(statSync(at('master-1/kvorum.tfplan')).mode & 0o777).toBe(0o600);
      child.kill(signal);
      expect((await exit)[0]).toBeGreaterThan(128);
      expect(plans()).toEqual([]);
    });

    it('by the next run, after a forced kill', async () => {
      put('down-10.0.0.2');
      const child = start(NO_LIMIT);
      const exit = once(child, 'exit');
      await until('it waits', () => existsSync(at('asked')));
      child.kill(FORCE);
      await exit;
      expect(plans()).toEqual(['master-1/kvorum.tfplan']);
      put('master-2/unchanged');
      rmSync(at('down-10.0.0.2'));
      // What the dead run had started, a pause between two questions, may still be there.
      await until('the lock is free', async () => (await apply(['--only', 'master-2'])).code === 0);
      expect(plans()).toEqual([]);
    });
  });

  describe('two concurrent runs', () => {
    const busy = (child: ChildProcess) => ({
      code: 1,
      said: expect.stringMatching(
        new RegExp(`^apply.sh: another run is in progress: apply.sh --only master-1, process ${child.pid} on `),
      ) as string,
    });

    it.each(['--only master-2', '--plan', ''])('the second one is rejected: %s', async (words) => {
      put('master-1/hangs');
      const first = start();
      const exit = once(first, 'exit');
      await until('the first one applies', () => isApplied());
      expect(await apply(words.split(' ').filter((word) => word !== ''))).toEqual(busy(first));
      expect(isApplied('master-2')).toBe(false);
      rmSync(at('master-1/hangs'));
      expect((await exit)[0]).toBe(0);
      expect(await apply(['--only', 'master-2'])).toEqual({ code: 0, said: '' });
    });

    it('also on a computer without flock', async () => {
      mkdirSync(at('bin'));
      const paths = (process.env.PATH ?? '').split(':');
      for (const name of ['bash', 'cat', 'dirname', 'grep', 'perl', 'rm', 'sed', 'sleep', 'touch', 'uname']) {
        symlinkSync(
          paths.map((path) => join(path, name)).find((path) => existsSync(path))!,
          at(`bin/${name}`),
        );
      }
      put('master-1/hangs');
      const first = start();
      await until('the first one applies', () => isApplied());
      expect(await apply(['--plan'], { PATH: at('bin') })).toEqual(busy(first));
      const exit = once(first, 'exit');
      rmSync(at('master-1/hangs'));
      await exit;
      expect(await apply(['--plan'], { PATH: at('bin') })).toEqual({ code: 0, said: '' });
    });

    it('a killed run blocks others while its Terraform is still running', async () => {
      put('master-1/hangs');
      const first = start();
      const exit = once(first, 'exit');
      await until('the first one applies', () => isApplied());
      first.kill(FORCE);
      await exit;
      expect((await apply(['--only', 'master-2'])).said).toContain('a process that it started is still running');
      rmSync(at('master-1/hangs'));
      await until('the lock is free', async () => (await apply(['--only', 'master-2'])).code === 0);
    });
  });

  describe('workers', () => {
    // One resource of a plan, as `terraform show -json` has it.
    const machine = (name: string, actions: string, before = '4', after = before): string => {
      const values = (cores: string): string =>
        `{"labels":{},"platform_id":"standard-v3","resources":[{"core_fraction":100,"cores":${cores},"memory":16}]}`;
      const change = `{"actions":${actions},"before":${values(before)},"after":${values(after)},"after_unknown":{"resources":[{}]}}`;
      return `{"address":"yandex_compute_instance.${name}","mode":"managed","type":"yandex_compute_instance","change":${change}}`;
    };
    const plans = (...machines: readonly string[]): void => {
      put('workers/changes', `{"format_version":"1.2","resource_changes":[${machines.join(',')}],"prior_state":{}}\n`);
    };
    const [update, destroy] = ['["update"]', '["delete"]'];
    // Each question is noted, and a node is Ready unless there is a file for it.
    const KUBECTL = `#!/bin/bash
here=$(dirname "$0")
case $* in
  'config view --minify --flatten -o '*) exec cat "$here/context" ;;
  '--request-timeout=15s get nodes -o '*) ;;
  *) unknown_command "$@" ;;
esac
for node in worker-0 worker-1; do
  if [ -e "$here/down-$node" ]; then echo -n "$node=False "; else echo -n "$node=True "; fi
done
`;
    const applies = (): number => readFileSync(at('workers/applies'), 'utf8').trim().split('\n').length;

    beforeEach(() => {
      mkdirSync(at('workers'));
      const stacks = [{ id: 'workers', path: '', hosts: ['worker-0', 'worker-1'] }];
      put('apply.sh', applyScript(MACHINE, 'prod', stacks));
      put('ca', 'a certificate\n');
      put('context', Buffer.from('a certificate\n').toString('base64'));
      writeFileSync(at('kubectl'), KUBECTL, { mode: 0o755 });
    });
    const run = (...words: readonly string[]) => apply(words, { KVORUM_KUBECTL: at('kubectl') });

    it('that must stop do so one at a time, while all others are Ready', async () => {
      plans(machine('worker_0', update, '4', '8'), machine('worker_1', update, '4', '8'));
      expect(await run()).toEqual({ code: 0, said: '' });
      expect(readFileSync(at('workers/plans'), 'utf8').match(/-target=\S+/g)).toEqual([
        '-target=yandex_compute_instance.worker_0',
        '-target=yandex_compute_instance.worker_1',
      ]);
      put('down-worker-1');
      rmSync(at('workers/applies'));
      expect((await run()).said).toMatch(/timed out after \d+ s waiting for worker-1/);
      expect(existsSync(at('workers/applies'))).toBe(false);
    });

    it.each([
      ['only one stops', [machine('worker_0', update, '4', '8'), machine('worker_1', update)]],
      ['only their labels change', [machine('worker_0', update), machine('worker_1', update)]],
      ['they are made', [machine('worker_0', '["create"]'), machine('worker_1', '["create"]')]],
    ])('change together, without checks, when %s', async (_, changes) => {
      plans(...changes);
      expect(await apply([], { KVORUM_KUBECTL: 'no-kubectl' })).toEqual({ code: 0, said: '' });
      expect(applies()).toBe(1);
    });

    it('stay as they are while kubectl talks to another cluster', async () => {
      plans(machine('worker_0', update, '4', '8'), machine('worker_1', update, '4', '8'));
      put('context', Buffer.from('another one\n').toString('base64'));
      expect((await run()).said).toContain('kubectl is not connected to this cluster');
      expect((await apply([], { KVORUM_KUBECTL: 'no-kubectl' })).said).toContain('no-kubectl is missing');
      expect(existsSync(at('workers/applies'))).toBe(false);
    });

    it('are destroyed only if the user confirms or names them', async () => {
      plans(machine('worker_2', destroy), machine('worker_3', '["delete","create"]'));
      const why = 'this would destroy the machine of worker-2 worker-3';
      expect((await run()).said).toContain(why);
      expect((await run('--destroy', 'worker-2')).said).toContain('--destroy worker-3');
      expect(existsSync(at('workers/applies'))).toBe(false);
      expect(await run('--destroy', 'worker-2', '--destroy', 'worker-3')).toEqual({ code: 0, said: '' });
      expect(applies()).toBe(1);
    });

    it.each([
      ['yes', 0],
      ['no', 1],
    ])('a user at a terminal is prompted, and answers %s', async (answer, expected) => {
      plans(machine('worker_2', destroy));
      const command = `bash ${at('apply.sh')}`;
      const child = spawn('script', ['--quiet', '--return', '--command', command, '/dev/null'], {
        env: { ...process.env, ...env() },
        stdio: 'pipe',
      });
      started.push(child);
      let said = '';
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        if (!said.includes('Type yes') && (said + text).includes('Type yes')) child.stdin.write(`${answer}\n`);
        said += text;
      });
      expect([(await once(child, 'exit'))[0], existsSync(at('workers/applies'))]).toEqual([expected, expected === 0]);
      expect(said).toContain('This destroys the machine of worker-2.');
    });

    it("are recreated by their own names, not by their stack's name", async () => {
      plans(machine('worker_1', '["delete","create"]'));
      expect((await run('--replace', 'workers')).said).toBe('apply.sh: there is no stack and no host workers');
      expect(await run('--replace', 'worker-1')).toEqual({ code: 0, said: '' });
      const words = '-replace=yandex_compute_instance.worker_1 -target=yandex_compute_instance.worker_1';
      expect(readFileSync(at('workers/plans'), 'utf8')).toContain(words);
      expect(existsSync(at('workers/kvorum_override.tf.json'))).toBe(false);
    });

    it('are destroyed without a prompt if the program names them', async () => {
      plans(machine('worker_1', '["delete","create"]'));
      const stacks = [{ id: 'workers', path: '', hosts: ['worker-0', 'worker-1'], destroys: 'worker-1' }];
      put('apply.sh', applyScript(MACHINE, 'prod', stacks));
      expect(await run()).toEqual({ code: 0, said: '' });
    });
  });

  it('checks all other masters again after waiting for one', async () => {
    const stacks = [1, 2, 3].map((i) => ({ id: `master-${i}`, path: '', hosts: [], master: `10.0.0.${i}` }));
    mkdirSync(at('master-3'));
    put('master-3/state', '{"resources": [{"type": "yandex_compute_instance"}]}');
    put('apply.sh', applyScript(MACHINE, 'prod', stacks));
    put('down-10.0.0.3');
    const child = start(NO_LIMIT);
    const exit = once(child, 'exit');
    const asked = (): readonly string[] =>
      existsSync(at('asked')) ? readFileSync(at('asked'), 'utf8').split('\n') : [];
    // The stub records a question before it answers it, so only the second one shows that the script is waiting.
    await until('it waits for the last one', () => asked().filter((one) => one.startsWith('10.0.0.3')).length > 1);
    // The first one goes while the last one is waited for.
    put('down-10.0.0.2');
    rmSync(at('down-10.0.0.3'));
    const before = asked().filter((address) => address.startsWith('10.0.0.2')).length;
    await until('it asks the first one again', () => {
      return asked().filter((address) => address.startsWith('10.0.0.2')).length > before + 1;
    });
    expect(isApplied()).toBe(false);
    rmSync(at('down-10.0.0.2'));
    expect((await exit)[0]).toBe(0);
    expect(isApplied()).toBe(true);
  });
});
