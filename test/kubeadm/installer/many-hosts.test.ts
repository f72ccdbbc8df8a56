/** How apply.sh spreads its work over hosts and time, with a mock of ssh that plays 103 hosts. */
import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { ClusterSecrets } from 'kvorum/kubeadm';

import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { skipWithout } from '../../judges/shared';
import { freshFolder, newFolder, removeFolder } from '../../support/folders';
import { debianCluster } from '../debian-cluster';

skipWithout({ linux: true });

jest.setTimeout(600_000);

const MASTERS = { m1: '10.77.0.11', m2: '10.77.0.12', m3: '10.77.0.13' };
const WORKERS = Array.from({ length: 100 }, (_, i) => ({ name: `w${i + 1}`, address: `10.77.0.${i + 101}` }));
const ADDRESSES: Record<string, string> = {
  ...MASTERS,
  ...Object.fromEntries(WORKERS.map((w) => [w.name, w.address])),
};
const MEMBER = ['kubeadm v1.34.3', 'kubelet v1.34.3', 'kubectl works', 'apiserver v1.34.3', 'api ready'];
const workers = (count: number) => WORKERS.slice(0, count).map(({ name }) => name);

const hosts = freshFolder();
const output = newFolder();
let ca: string;

function synth(folder: string, props: object, hostsOfWorkers: typeof WORKERS): void {
  const app = new ClusterApp({ outdir: join(folder, 'dist'), kvorumOutdir: join(folder, 'out'), lock: false });
  const secrets = ClusterSecrets.fromDirectory(join(output, 'secrets'));
  debianCluster(app, { phase: undefined, secrets, ...props }, { workers: hostsOfWorkers });
  app.synth();
}

beforeAll(() => {
  initSecrets(join(output, 'secrets'), 'ECDSA-P256');
  synth(output, { maxUnavailable: 3 }, WORKERS);
  const certificate = readFileSync(join(output, 'out/lab/ca.crt'), 'utf8');
  ca = btoa(certificate);
});
afterAll(() => removeFolder(output));
beforeEach(() => put('coredns', 'm1\nm2'));

const put = (name: string, text: string) => writeFileSync(join(hosts(), name), `${text}\n`);

function read(name: string): readonly string[] {
  const text = existsSync(join(hosts(), name)) ? readFileSync(join(hosts(), name), 'utf8') : '';
  const names = new Map(Object.entries(ADDRESSES).map(([host, address]) => [address, host]));
  return text
    .replace(/10\.77\.0\.\d+/g, (address) => names.get(address)!)
    .split('\n')
    .slice(0, -1);
}

function setState(state: 'empty' | 'member', names: readonly string[]): void {
  const facts = [`state ${state}`, `ca ${ca}`, ...(state === 'member' ? MEMBER : [])];
  for (const name of names) put(ADDRESSES[name]!, facts.join('\n'));
}

/** @param onOutput Gets all output so far. */
function apply(args: readonly string[], env: object = {}, onOutput?: (text: string) => unknown, folder = output) {
  const child = spawn(join(folder, 'out/lab/apply.sh'), args, {
    env: { PATH: `${__dirname}:${process.env.PATH}`, HOSTS: hosts(), KVORUM_PROGRESS_SECONDS: '3600', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let text = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (data) => {
      text += data;
      onOutput?.(text);
    });
  }
  return new Promise<{ code: number | null; text: string }>((resolve) =>
    child.on('close', (code) => resolve({ code, text })),
  );
}

it('a long step names the hosts that it waits for', async () => {
  setState('member', Object.keys(MASTERS));
  setState('empty', workers(2));
  put('install.hook', `[ "$address" != ${ADDRESSES.w2} ] || until [ -e "$HOSTS/seen" ]; do sleep 0.1; done`);
  const line = 'Waiting for the step "install" on w2 (';
  const outcome = await apply(
    workers(2),
    { KVORUM_PROGRESS_SECONDS: '1' },
    (text) => text.includes(line) && put('seen', ''),
  );
  expect(outcome).toEqual({ code: 0, text: expect.stringContaining(line) });
});

it('installs 100 workers ten at a time, and a slow one holds up no other', async () => {
  setState('member', Object.keys(MASTERS));
  setState('empty', workers(100));
  // The first ten wait for each other, and the first one also for the last.
  put(
    'install.hook',
    `echo begin >> "$HOSTS/running"
    until (($(grep -c begin "$HOSTS/running") >= 10)); do sleep 0.1; done
    [ "$address" != ${ADDRESSES.w1} ] || until grep -q 'install ${ADDRESSES.w100}' "$HOSTS/log"; do sleep 0.2; done
    echo end >> "$HOSTS/running"`,
  );
  expect(await apply(workers(100))).toMatchObject({ code: 0 });
  let running = 0;
  expect(Math.max(...read('running').map((line) => (running += line === 'begin' ? 1 : -1)))).toBe(10);
  const joins = read('log').filter((step) => step.startsWith('join '));
  expect(joins.sort()).toEqual(
    workers(100)
      .map((name) => `join ${name}`)
      .sort(),
  );
});

it.each([
  ['', []],
  ['systemd-resolved absent', ['resolver m1']],
])("before hosts with the fact %j join, the cluster's resolver path is unset by %j", async (fact, steps) => {
  setState('member', Object.keys(MASTERS));
  for (const name of workers(2)) put(ADDRESSES[name]!, `state empty\n${fact}`);
  expect(await apply(workers(2))).toMatchObject({ code: 0 });
  expect(read('log').slice(2, 3 + steps.length)).toEqual([...steps, 'token m1']);
});

it("keeps the program's own resolver path", async () => {
  const folder = join(output, 'own-resolver');
  synth(folder, { kubelet: { resolvConf: '/run/systemd/resolve/resolv.conf' } }, WORKERS.slice(0, 1));
  setState('member', Object.keys(MASTERS));
  put(ADDRESSES.w1!, 'state empty\nsystemd-resolved absent');
  expect(await apply(['w1'], {}, undefined, folder)).toMatchObject({ code: 0 });
  expect(read('log').slice(0, 2)).toEqual(['install w1', 'token m1']);
});

it('gives up on a step that fails everywhere after ten hosts', async () => {
  setState('member', Object.keys(MASTERS));
  setState('empty', workers(15));
  put('install.hook', 'exit 1');
  expect(await apply(workers(15))).toMatchObject({ code: 1, text: expect.stringContaining('"install" failed on w1 ') });
  expect(read('log')).toHaveLength(10);
});

describe('an update with maxUnavailable: 3', () => {
  /** The hosts that were updated together. The mock logs each request for the budgets, which precedes a batch. */
  async function update(names: readonly string[], run = () => apply(names)) {
    setState('member', [...Object.keys(MASTERS), ...names]);
    for (const name of names) put(`${ADDRESSES[name]}.diff`, '/etc/haproxy/haproxy.cfg');
    const { code, text } = await run();
    const batches = read('log')
      .join(' ')
      .split('budgets m1')
      .map((steps) => [...steps.matchAll(/install (\w+)/g)]);
    const hostsOf = (batch: readonly RegExpMatchArray[]) =>
      batch
        .map(([, host]) => host)
        .sort()
        .join(' ');
    return { code, text, batches: batches.map(hostsOf).filter((batch) => batch !== '') };
  }

  it('changes three workers at a time', async () => {
    put('budgets', '');
    expect(await update(workers(8))).toMatchObject({ code: 0, batches: ['w1 w2 w3', 'w4 w5 w6', 'w7 w8'] });
  });

  it('never has more Pods of a budget in a batch than it allows to be down', async () => {
    put('budgets', 'shop db 3 2 3 1 ,app=db');
    put('pods', 'w1|db-0|StatefulSet||\nw2|db-1|StatefulSet||\nw3|db-2|StatefulSet||');
    expect(await update(workers(8))).toMatchObject({ code: 0, batches: ['w1 w4 w5', 'w2 w6 w7', 'w3 w8'] });
  });

  describe('and workers that do not answer', () => {
    const folder = join(output, 'five-workers');
    const applyToAll = () => apply([], {}, undefined, folder);
    beforeAll(() => synth(folder, { maxUnavailable: 3 }, WORKERS.slice(0, 5)));

    it('counts them as unavailable', async () => {
      put('budgets', '');
      expect((await update(workers(4), applyToAll)).batches).toEqual(['w1 w2', 'w3 w4']);
    });

    it('counts their Pods against a budget', async () => {
      put('budgets', 'shop db 3 1 3 2 ,app=db');
      put('pods', 'w1|db-0|StatefulSet||\nw2|db-1|StatefulSet||\nw5|db-2|StatefulSet||');
      expect((await update(workers(4), applyToAll)).batches).toEqual(['w1 w3', 'w2 w4']);
    });

    it('still changes one at a time if they use up the limit', async () => {
      await update(workers(2), applyToAll);
      expect(read('log')).toEqual(['install w1', 'finish w1', 'install w2', 'finish w2']);
    });
  });

  it('changes one worker at a time if the budgets cannot be read', async () => {
    expect((await update(workers(2))).text).toContain('could not be read, so w1 is updated alone');
  });

  it('stops after a batch with a failure', async () => {
    put('budgets', '');
    put(`${ADDRESSES.w2}.finish-fails`, '');
    expect(await update(workers(6))).toMatchObject({ code: 1, batches: ['w1 w2 w3'] });
  });

  it('still changes masters one at a time', async () => {
    await update(['m1', 'm2']);
    expect(read('log').join(', ')).toBe('gate m1, install m1, finish m1, gate m2, install m2, finish m2');
  });
});

describe('a new cluster', () => {
  const NAMES = ['m1', 'm2', 'm3', 'w1'];
  const create = (...args: readonly string[]) => ['--create-cluster', ...args, ...NAMES];
  beforeEach(() => setState('empty', NAMES));

  it('pulls images on the other hosts while the first master starts', async () => {
    put('create.hook', 'until [ "$(cat "$HOSTS/pulls" | wc -l)" = 3 ]; do sleep 0.1; done 2> /dev/null');
    expect(await apply(create())).toMatchObject({ code: 0 });
    expect(read('pulls').toSorted()).toEqual([
      expect.stringMatching(/^m2 start_pulling_control_plane --kubernetes-version=v1\.34\.3 /),
      expect.stringMatching(/^m3 start_pulling_control_plane /),
      expect.stringMatching(/^w1 start_pulling \S+\/kube-proxy:v1\.34\.3 \S+\/pause:\S+$/),
    ]);
  });

  it("shows kubeadm's failure while the host is still trying", async () => {
    put('create.hook', 'echo "[ERROR ImagePull]"; until [ -e "$HOSTS/seen" ]; do sleep 0.1; done');
    const result = await apply(create(), {}, (text) => text.includes('m1: [ERROR ImagePull]') && put('seen', ''));
    expect(result.code).toBe(0);
  });

  it('calls a timeout one, and names --wait', async () => {
    put('create.hook', 'exit 124');
    const { code, text } = await apply(create());
    expect([code, text]).toEqual([1, expect.stringMatching(/"init" timed out on m1\. .*--wait SECONDS/)]);
  });

  it.each([
    ['2000', NAMES.map((name) => `${name} raise_kubeadm_timeouts 2000`)],
    ['20', []],
  ])("--wait %s reaches the hosts, but only raises kubeadm's limits", async (seconds, timeouts) => {
    expect(await apply(create('--wait', seconds))).toMatchObject({ code: 0 });
    expect(read('timeouts')).toEqual(timeouts);
    expect(read('log')).toEqual(expect.arrayContaining(['create m1', 'join m3', 'join w1']));
    expect(read('commands').join()).toMatch(new RegExp(`-- install [^;]*--wait=${seconds};`));
  });

  it.each([[['--wait']], [['--wait', '5m']], [['--wait', '0']]])('rejects %j', async (args) => {
    expect(await apply(args)).toMatchObject({ code: 64, text: expect.stringContaining('whole number of seconds') });
  });

  describe('under kvorum apply', () => {
    const env = () => ({ KVORUM_RUN_FOLDER: join(hosts(), 'run') });
    beforeEach(() => mkdirSync(env().KVORUM_RUN_FOLDER));

    it('says once that the checks have passed', async () => {
      const runs = [await apply(create('--check'), env()), await apply(create(), env())];
      expect(runs.map(({ text }) => /^.*To install and join/m.exec(text)?.[0])).toEqual([
        'Checks passed. To install and join',
        'To install and join',
      ]);
    });

    it('checks each host once', async () => {
      for (const args of [create('--check'), ['--check-hosts', ...NAMES], create('--check')]) {
        expect(await apply(args, env())).toMatchObject({ code: 0 });
      }
      expect(read('examined').toSorted()).toEqual(NAMES);
    });

    it('prints a warning once, and again in a run of its own', async () => {
      put(ADDRESSES.w1!, 'state empty\nwarning its disk is small');
      expect((await apply(create('--check'), env())).text).toContain('warning: w1: its disk is small');
      expect((await apply(create('--check'), env())).text).not.toContain('its disk');
      expect((await apply(create('--check'))).text).toContain('its disk');
    });

    it('checks a host again that has failed, or that was a member before', async () => {
      setState('member', ['w1']);
      await apply(['--check-hosts', 'w1'], env());
      put(ADDRESSES.w1!, 'state empty\ntime 1000');
      for (const _ of [1, 2]) expect((await apply(['--check-hosts', 'w1'], env())).text).toContain('its clock differs');
    });
  });
});
