/** `apply.sh` on stubs of Terraform and of the API servers: what it does when something is in its way. */
import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

import { run, until } from '../judges/run';
import { skipWithout } from '../judges/shared';
import { assertNoUnknownCommands, stubShellEnv } from '../runbooks/stub-shell';
import { newFolder, removeFolder } from '../support/folders';
import type { Resource } from './stubs';
import { machineOf, masterStack, renderChange, renderPriorState, renderScript, renderState, STUBS } from './stubs';

skipWithout({ linux: true });

// In seconds of the fake clock: the script waits until the test ends it, or lets it go on.
const NO_LIMIT = '1000000000';
const FORCE = 'SIGKILL';
const START = 'To start it, run: yc compute instance start --id';

describe('apply.sh', () => {
  let folder: string;
  let started: ChildProcess[];
  const at = (path: string): string => join(folder, path);
  const put = (path: string, text = ''): void => writeFileSync(at(path), text);

  const read = (path: string): string => readFileSync(at(path), 'utf8');
  const journal = (): readonly string[] => (existsSync(at('journal')) ? read('journal').trim().split('\n') : []);

  /** Gives a stack these resources, in its state and in the cloud. */
  function putStack(stack: string, ...resources: readonly Resource[]): void {
    mkdirSync(at(stack), { recursive: true });
    put(`${stack}/state`, renderState(resources));
    put(`${stack}/cloud`, renderPriorState(resources));
    put(`${stack}/changes`, '{"resource_changes":[{"change":{"actions":["update"]}}]}');
  }
  const putChanges = (stack: string, ...changes: readonly string[]): void =>
    put(`${stack}/changes`, `{"format_version":"1.2","resource_changes":[${changes.join(',')}]}\n`);

  beforeEach(() => {
    folder = newFolder();
    started = [];
    for (const stack of ['master-1', 'master-2']) putStack(stack, machineOf(stack));
    for (const [name, text] of Object.entries({ ...STUBS, ca: '' })) writeFileSync(at(name), text, { mode: 0o755 });
    put('apply.sh', renderScript([1, 2].map(masterStack)));
    put('stacks.txt', '# .\nmaster-1 new\n');
    put('master-1/kvorum-digest.txt', 'new\n');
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
    ...{ KVORUM_STACKS: folder, KVORUM_SSH: at('ssh'), KVORUM_KUBECTL: at('kubectl') },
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

  it.each([[[]], [['--plan']], [['--open-access']]])('with %j, rejects a stack of another synth', async (words) => {
    put('master-1/kvorum-digest.txt', 'old\n');
    expect(await apply(words)).toEqual({
      code: 1,
      said: expect.stringMatching(/differ from the program.*: master-1\./),
    });
    expect(existsSync(at('master-1/plans'))).toBe(false);
    expect(await apply(['--is-ready', 'master-1'])).toMatchObject({ code: 0 });
  });

  it('does not create a running cluster again if its state is lost', async () => {
    putStack('master-1');
    mkdirSync(at('runbooks'));
    put('runbooks/identity.txt', 'identity 1a2b\n');
    expect(await apply()).toEqual({ code: 1, said: expect.stringContaining('the state of master-1 is empty') });
    expect(isApplied()).toBe(false);
    rmSync(at('runbooks/identity.txt'));
    await apply();
    expect(isApplied()).toBe(true);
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
    // After the first check, the script refreshes the state of the master, with a plan of its own.
    const isPolling = (): boolean => existsSync(at('asked')) && read('asked').trim().includes('\n');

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
      await until('it waits', isPolling);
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
      await until('it waits', isPolling);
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
      for (const name of 'awk bash cat dirname grep mv perl rm sed sleep sort touch tr uname'.split(' ')) {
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
    const plans = (...machines: readonly string[]): void => putChanges('workers', ...machines);
    const [update, destroy] = ['["update"]', '["delete"]'];
    const applies = (): number => readFileSync(at('workers/applies'), 'utf8').trim().split('\n').length;

    beforeEach(() => {
      putStack('workers', machineOf('worker-0'), machineOf('worker-1'));
      put('nodes', 'worker-0 worker-1');
      const stacks = [{ id: 'workers', path: '', hosts: ['worker-0', 'worker-1'] }];
      put('apply.sh', renderScript(stacks));
      put('ca', 'a certificate\n');
      put('context', Buffer.from('a certificate\n').toString('base64'));
    });
    const run = (...words: readonly string[]) => apply(words, { KVORUM_LIMIT: '5' });
    const resize = (...names: readonly string[]): void =>
      plans(...names.map((name) => machine(name, update, '4', '8')));
    const cordons = () => readdirSync(folder).filter((name) => /^(cordoned|marked)-/.test(name));

    it('that must stop do so one at a time, while all others are Ready', async () => {
      plans(machine('worker_0', update, '4', '8'), machine('worker_1', update, '4', '8'));
      expect(await run()).toEqual({ code: 0, said: '' });
      expect(journal()).toEqual([
        ...['drain worker-0', 'apply worker_0', 'uncordon worker-0'],
        ...['drain worker-1', 'apply worker_1', 'uncordon worker-1', 'apply'],
      ]);
      expect(cordons()).toEqual([]);
      put('down-worker-1');
      rmSync(at('workers/applies'));
      expect((await run()).said).toMatch(/timed out after \d+ s waiting for worker-1/);
      expect(existsSync(at('workers/applies'))).toBe(false);
    });

    it.each([
      ['only their labels change', [machine('worker_0', update), machine('worker_1', update)]],
      ['they are made', [machine('worker_0', '["create"]'), machine('worker_1', '["create"]')]],
    ])('change together, without checks, when %s', async (_, changes) => {
      plans(...changes);
      expect(await apply([], { KVORUM_KUBECTL: 'no-kubectl' })).toEqual({ code: 0, said: '' });
      expect(applies()).toBe(1);
    });

    it('a single one stops without kubectl, with a warning', async () => {
      plans(machine('worker_0', update, '4', '8'), machine('worker_1', update));
      const { code, said } = await apply([], { KVORUM_KUBECTL: 'no-kubectl' });
      expect([code, journal()]).toEqual([0, ['apply']]);
      expect(said).toContain('warning: worker-0 stops without a drain: no-kubectl is missing');
    });

    it("keep the operator's own cordon", async () => {
      resize('worker_0');
      put('cordoned-worker-0');
      expect(await run()).toEqual({ code: 0, said: '' });
      expect([journal(), cordons()]).toEqual([['drain worker-0', 'apply worker_0', 'apply'], ['cordoned-worker-0']]);
    });

    it('are not drained before they have a node', async () => {
      resize('worker_0');
      put('nodes', 'worker-1');
      expect(await run()).toEqual({ code: 0, said: '' });
      expect(journal()).toEqual(['apply worker_0', 'apply']);
    });

    it('keep running, uncordoned, if their drain fails', async () => {
      resize('worker_0', 'worker_1');
      put('blocked-worker-0');
      expect((await run()).said).toContain('worker-0 cannot be drained, so its machine was not stopped');
      expect([journal(), cordons()]).toEqual([['drain worker-0', 'uncordon worker-0'], []]);
    });

    it('are not back while their status is Ready but their lease is old', async () => {
      resize('worker_0', 'worker_1');
      put('silent-worker-0');
      expect((await run()).said).toContain('timed out after 5 s waiting for worker-0');
      expect(journal()).toEqual(['drain worker-0', 'apply worker_0']);
    });

    describe('after the cloud has rejected a change, and left the machine stopped', () => {
      const putWorkers = (file: string, status: string): void =>
        put(`workers/${file}`, renderPriorState([machineOf('worker-0'), machineOf('worker-1', { status })]));

      beforeEach(async () => {
        resize('worker_1');
        putWorkers('after', 'stopped');
        put('workers/fails');
        expect((await run()).said).toContain(`${START} id-worker-1`);
        for (const file of ['workers/after', 'workers/fails', 'journal']) rmSync(at(file));
      });

      it('a run without changes uncordons the node, once the machine runs', async () => {
        put('workers/unchanged');
        expect(await run()).toEqual({ code: 1, said: expect.stringContaining(`${START} id-worker-1`) as string });
        expect(journal()).toEqual([]);
        putWorkers('cloud', 'running');
        expect(await run()).toEqual({ code: 0, said: '' });
        expect([journal(), cordons()]).toEqual([['uncordon worker-1'], []]);
      });

      it('the node is uncordoned before another one is drained', async () => {
        resize('worker_0');
        putWorkers('cloud', 'running');
        expect(await run()).toEqual({ code: 0, said: '' });
        expect(journal().slice(0, 2)).toEqual(['uncordon worker-1', 'drain worker-0']);
      });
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
      put('apply.sh', renderScript(stacks));
      expect(await run()).toEqual({ code: 0, said: '' });
    });
  });

  describe('a state', () => {
    const disk = { type: 'yandex_compute_disk', name: 'logs', values: { folder_id: 'b1g', name: 'logs' } };

    it.each([
      ['another folder', { folder_id: 'b1g2' }],
      ['another cluster', { name: 'test-master-2' }],
      ['a cluster whose name ends with this one', { name: 'preprod-master-2' }],
      ['another folder, whatever its labels say', { folder_id: 'other', labels: { folder_id: 'b1g' } }],
    ])('of %s stops the run before any stack changes', async (_, values) => {
      putStack('master-2', machineOf('master-2', values));
      for (const words of [[], ['--destroy-cluster', 'prod']]) {
        const { code, said } = await apply(words);
        expect([code, journal()]).toEqual([1, []]);
        expect(said).toContain('the state of master-2 belongs to another folder or cluster');
      }
    });

    it.each([
      ['is empty', []],
      ['also has a resource with another name', [disk, machineOf('master-2')]],
      ["has only the user's resource", [{ ...disk, name: 'of_user' }]],
      ["has only the user's module", [{ ...disk, module: 'module.logs' }]],
      ['is larger than a pipe', Array(9).fill(machineOf('master-2', { metadata: { data: 'x'.repeat(100_000) } }))],
    ])('is accepted if it %s', async (_, resources: readonly Resource[]) => {
      put('apply.sh', renderScript([1, 2].map(masterStack), { ofUser: ['master-2 yandex_compute_disk.of_user'] }));
      putStack('master-2', ...resources);
      expect(await apply(['--only', 'master-2'])).toEqual({ code: 0, said: '' });
    });

    it("gives machines.txt the cluster's machines as the cloud has them, and not the user's", async () => {
      put('apply.sh', renderScript([1, 2].map(masterStack), { ofUser: ['master-1 yandex_compute_instance.vpn'] }));
      const addresses = { network_interface: [{ ip_address: '10.0.0.1', nat_ip_address: '192.0.2.1' }] };
      put('master-1/cloud', renderPriorState([machineOf('master-1', addresses), machineOf('vpn')]));
      put('master-2/cloud', renderPriorState([]));
      expect(await apply(['--refresh'])).toEqual({ code: 0, said: '' });
      expect(read('machines.txt').split('\n').slice(1)).toEqual([
        'master master-1 id-master-1 10.0.0.1 192.0.2.1 running master-1',
        '',
      ]);
      expect([journal(), plans()]).toEqual([[], []]);
    });
  });

  describe('a stopped master', () => {
    const stop = (host: string, file = 'cloud'): void =>
      put(`${host}/${file}`, renderPriorState([machineOf(host, { status: 'stopped' })]));

    it('is named after a failed apply, which ends the run', async () => {
      put('master-1/fails');
      expect((await apply([])).said).toMatch(/has not applied master-1: .* Nothing after it was changed\.$/);
      stop('master-1', 'after');
      expect(await apply([])).toEqual({ code: 1, said: expect.stringContaining(`${START} id-master-1`) as string });
      expect(isApplied('master-2')).toBe(false);
    });

    it('is told from one that has failed, which a start may not repair', async () => {
      put('master-1/unchanged');
      put('master-1/cloud', renderPriorState([machineOf('master-1', { status: 'error' })]));
      expect(await apply()).toEqual({
        code: 1,
        said: expect.stringContaining('apply.sh --replace master-1') as string,
      });
      expect(isApplied()).toBe(false);
    });

    it('is not waited for before another master changes', async () => {
      put('down-10.0.0.2');
      expect((await apply()).said).not.toContain(START);
      stop('master-2');
      const { said } = await apply();
      expect(said).toContain(`${START} id-master-2`);
      expect(said).not.toContain('was not ready');
      expect(isApplied()).toBe(false);
    });

    it('fails a run that has nothing to change, but not a plan', async () => {
      put('master-1/unchanged');
      expect(await apply()).toEqual({ code: 0, said: '' });
      stop('master-1');
      expect(await apply()).toEqual({ code: 1, said: expect.stringContaining(`${START} id-master-1`) as string });
      expect(await apply(['--plan'])).toEqual({ code: 0, said: '' });
    });
  });

  describe('the etcd disk', () => {
    const planDisk = (actions: readonly string[], after: object): void =>
      putChanges('master-1', renderChange('yandex_compute_disk.master_1_etcd', actions, { size: 10 }, after));

    it('has its filesystem grown if its size changes, and only then', async () => {
      planDisk(['update'], { labels: { team: 'shop' }, size: 10 });
      expect([(await apply()).code, journal()]).toEqual([0, ['apply']]);
      planDisk(['update'], { size: 20 });
      expect([(await apply()).code, journal()]).toEqual([0, ['apply', 'apply', 'grow 10.0.0.1 30']]);
      put('no-ssh');
      expect((await apply()).said).toContain('the etcd disk of master-1 cannot be grown: Connection refused');
    });

    it('is never deleted with a lost master, which needs no other master', async () => {
      for (const i of [1, 2]) put(`down-10.0.0.${i}`);
      planDisk(['delete', 'create'], { size: 5 });
      const words = ['--lost', '--replace', 'master-1'];
      expect((await apply(words)).said).toContain('would delete the etcd disk of master-1');
      planDisk(['no-op'], { size: 10 });
      expect((await apply(words.slice(1))).said).toContain('10.0.0.2:6443/readyz was not ready');
      expect(isApplied()).toBe(false);
      expect([await apply(words), isApplied()]).toEqual([{ code: 0, said: '' }, true]);
    });
  });

  it('--open-access applies only the security rules that differ', async () => {
    const rule = (name: string) => `yandex_vpc_security_group_rule.${name}`;
    putStack('master-1', { type: 'yandex_vpc_security_group_rule', name: 'api', values: {} });
    const others = [renderChange(rule('api'), ['no-op']), renderChange('yandex_vpc_subnet.a', ['delete'])];
    putChanges('master-1', ...others);
    expect([await apply(['--open-access']), journal()]).toEqual([{ code: 0, said: '' }, []]);
    putChanges('master-1', ...others, renderChange(rule('ssh'), ['update']), renderChange(rule('old'), ['delete']));
    expect([await apply(['--open-access']), journal()]).toEqual([{ code: 0, said: '' }, ['apply old']]);
    expect(read('master-1/plans').match(/-target=\S+/g)).toEqual([`-target=${rule('ssh')}`, `-target=${rule('old')}`]);
  });

  describe("a user's stack that the cluster depends on", () => {
    const named = { code: 1, said: expect.stringMatching(/Apply them first:\n.* -chdir=\S+\/base apply$/) as string };

    beforeEach(() => {
      putStack('base');
      put('apply.sh', renderScript([1, 2].map(masterStack), { requiredStacks: ['base'] }));
    });

    it('is named until it is applied', async () => {
      expect([await apply([]), journal()]).toEqual([named, []]);
      putStack('base', machineOf('vpn'));
      expect(await apply([])).toEqual({ code: 0, said: '' });
    });

    it("is named only after the cluster's first stack if it reads that", async () => {
      put('base/cdk.tf.json', '{"data": {"terraform_remote_state": {"cross-stack-reference-input-master-1": {}}}}');
      put('master-2/invalid');
      expect([await apply([]), isApplied()]).toEqual([named, true]);
    });
  });

  describe('the provider lock file', () => {
    const LOCK = '.terraform.lock.hcl';
    const stack = (i: number, file: string): string => `cdktf.out/stacks/master-${i}/${file}`;
    const pin = (version: string, name = 'yandex'): string => `provider "${name}" {\n  version = "${version}"\n}\n`;
    const refresh = async (KVORUM_STACKS = '') =>
      (await run('bash', [at('kvorum.out/prod/apply.sh'), '--refresh'], { env: { ...env(), KVORUM_STACKS } })).stderr;
    const putOld = (path: string, text: string): void => {
      put(path, text);
      utimesSync(at(path), 0, 0);
    };

    beforeEach(() => {
      mkdirSync(at('kvorum.out/prod'), { recursive: true });
      put('kvorum.out/prod/apply.sh', read('apply.sh'));
      for (const i of [1, 2]) {
        putStack(stack(i, ''));
        put(stack(i, 'newest'), pin(`0.${i}`));
      }
    });

    it('is copied to the project once, and pins all stacks', async () => {
      expect(await refresh()).toBe(`Commit ${at(LOCK)}: it pins the version of the provider.\n`);
      expect([read(LOCK), read(stack(2, LOCK))]).toEqual([pin('0.1'), pin('0.1')]);
      expect(await refresh()).toBe('');
    });

    it('of a newer commit replaces that of a stack', async () => {
      putOld(stack(1, LOCK), pin('0.1'));
      put(LOCK, pin('0.9'));
      expect([await refresh(), read(stack(1, LOCK))]).toEqual(['', pin('0.9')]);
    });

    it('follows an upgrade in a stack, unless a provider would be lost', async () => {
      put(stack(1, LOCK), pin('0.9'));
      putOld(LOCK, pin('0.1') + pin('1.0', 'random'));
      expect([await refresh(), read(LOCK)]).toEqual(['', pin('0.1') + pin('1.0', 'random')]);
      putOld(LOCK, pin('0.1'));
      await refresh();
      expect([read(LOCK), read(stack(2, LOCK))]).toEqual([pin('0.9'), pin('0.9')]);
    });

    it('is not copied from stacks outside the project', async () => {
      expect([await refresh(at('cdktf.out/stacks')), existsSync(at(LOCK))]).toEqual(['', false]);
    });
  });

  it.each([
    ['--all', 'there is no option --all'],
    ['--only', '--only needs a name'],
    ['--lost', '--lost needs --replace'],
    ['--destroy-cluster test', 'this script is for the cluster prod, not for test'],
    ['--plan --destroy-cluster prod', '--destroy-cluster is for the whole cluster'],
    ['--destroy-cluster prod --only master-1', '--destroy-cluster is for the whole cluster'],
    ['--plan --open-access', '--open-access is for the whole cluster'],
    ['--erase-configs --replace master-1', '--erase-configs cannot be combined'],
  ])('rejects %s before it runs Terraform', async (words, message) => {
    expect(await apply(words.split(' '))).toEqual({ code: 1, said: expect.stringContaining(message) as string });
    expect(existsSync(at('master-1/ready'))).toBe(false);
  });

  it('checks all other masters again after waiting for one', async () => {
    putStack('master-3', machineOf('master-3'));
    put('apply.sh', renderScript([1, 2, 3].map(masterStack)));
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
