/** What all scripts have in common, seen by their operator. The hosts are those of the test. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { Operation, runbooksOf } from 'kvorum/operations';
import type { ClusterShape, Step } from 'kvorum/operations';

import type { ScriptInput } from '../../../lib/runbooks/script/script';
import { renderScript } from '../../../lib/runbooks/script/script';
import { entriesOf, freshFolder, pathsBelow } from '../../support/folders';
import { scriptsOf, SHAPES } from '../every-plan';
import { planOf } from '../plan-of';
import { clusterOf, etcdShape, hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const THREE = kubeadmShape(3);
let world: StubHosts;
beforeEach(() => (world = new StubHosts(hosts(3))));
afterEach(() => world.end());

/** A step that does something by itself. */
function step(id: string, change: Partial<Step>): Step {
  const text = { en: id, ru: id };
  return {
    ...{ id, kind: id.replace(/-/g, '_'), title: text, expect: text, back: text, hosts: ['workstation'] },
    ...{ commands: [], question: 'echo yes', seconds: 2, effects: [], ...change },
  };
}

/** A script with these steps. */
function script(steps: readonly Step[], more: Partial<ScriptInput> = {}): string {
  const purpose = 'Tries something.';
  const none = { options: [], opening: '', variables: [], newHosts: [], runsEtcd: false, usesKubectl: true };
  return renderScript({
    ...none,
    cluster: clusterOf(THREE),
    operation: 'runbook',
    purpose,
    steps,
    hash: '0123',
    ...more,
  });
}

describe('--help', () => {
  const folder = freshFolder();

  test.each(Object.entries(SHAPES))('%s: each script prints its usage, and contacts no host', (_, shape) => {
    const path = join(folder(), 'runbook.sh');
    for (const [i, text] of scriptsOf(shape).entries()) {
      writeFileSync(path, text);
      // Neither ssh nor kubectl is there.
      const env = {
        PATH: '/usr/bin:/bin',
        HOME: folder(),
        TMPDIR: folder(),
        KVORUM_SSH: 'none',
        KVORUM_KUBECTL: 'none',
      };
      const words = i === 0 ? [['--help'], ['-h'], ['--check', '--help']] : [['--help']];
      const outcomes = words.map((args) => spawnSync('bash', [path, ...args], { env, encoding: 'utf8' }));
      for (const { status, stdout, stderr } of outcomes) {
        expect([status, stderr]).toEqual([0, '']);
        expect(stdout).toContain('Exit codes: 0 ');
        expect(stdout).not.toMatch(/^#/m);
      }
      expect(entriesOf(folder())).toEqual(['runbook.sh']);
    }
  });
});

describe('kubectl, when the context is switched during the prompt', () => {
  const asks = step('empty', { commands: [{ on: 'workstation', run: 'kube delete node worker-1' }], confirm: 'prod' });
  const done = 'answer grep -q worker-1 "$LAB/changes" 2> /dev/null';
  const text = script([{ ...asks, question: done }]);
  const typed = { after: 'Type prod', line: 'prod', meanwhile: () => world.chooseContext('stage') };

  test('keeps using the original cluster', async () => {
    expect(await world.run(text, [], typed)).toMatchObject({ code: 0 });
    expect(world.changes).toEqual(['prod: delete node worker-1']);
  });

  test('can be a command with its own arguments', async () => {
    const env = { KVORUM_KUBECTL: 'env X=1 kubectl --request-timeout=9s' };
    expect(await world.run(text, [], typed, env)).toMatchObject({ code: 0 });
    expect(world.changes).toEqual(['prod: delete node worker-1']);
  });

  test('does not touch the other cluster if the command ignores the kubeconfig copy', async () => {
    world.keep('elsewhere', '#!/bin/bash\nexec kubectl "${@/--kubeconfig=*/--request-timeout=1s}"\n');
    const env = { KVORUM_KUBECTL: `bash ${world.path('elsewhere')}` };
    const asked = step('asked', { question: 'kube get namespace kube-system > /dev/null\necho yes' });
    const outcome = await world.run(script([asked, { ...asks, question: done }]), [], typed, env);
    expect(outcome).toMatchObject({
      code: 10,
      stderr: expect.stringContaining('kubectl now points to a different cluster'),
    });
    expect(world.changes).toEqual([]);
  });
});

test.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)('the kubeconfig copy is deleted after %s', async (signal) => {
  let kept: readonly string[] = [];
  const meanwhile = (): void => {
    kept = pathsBelow(world.path('tmp')).filter((path) => path.endsWith('/kubeconfig'));
    world.signal(signal);
  };
  const asks = step('asks', { question: 'echo no', commands: [{ on: 'workstation', run: 'true' }], confirm: 'prod' });
  const { code } = await world.run(script([asks]), [], { after: 'Type prod', line: 'prod', meanwhile });
  expect(code).not.toBe(0);
  expect(kept).toHaveLength(1);
  expect(entriesOf(world.path('tmp'))).toEqual([]);
});

describe('after a prompt', () => {
  const isThere = 'if [ -e "$HOME/there" ]; then echo yes; else echo "no: somebody has taken it away"; fi';
  const steps = [
    step('there', { question: isThere }),
    step('work', {
      question: 'answer test -e "$HOME/done"',
      commands: [{ on: 'workstation', run: 'touch "$HOME/done"' }],
      confirm: 'prod',
    }),
  ];
  const run = (meanwhile: () => void): ReturnType<StubHosts['run']> => {
    world.keep('home/there', '');
    return world.run(script(steps), [], { after: 'Type prod', line: 'prod', meanwhile });
  };

  test('earlier checks are repeated', async () => {
    const outcome = await run(() => world.remove('home/there'));
    expect(outcome).toMatchObject({ code: 10, stderr: expect.stringContaining('somebody has taken it away') });
    expect(world.find('home/done')).toBeUndefined();
  });

  test('a run continues if nothing has changed, and prints each step once', async () => {
    const { code, stdout } = await run(() => undefined);
    expect(code).toBe(0);
    expect(stdout.split('\n')).toEqual([
      ...[
        'ok    there: there',
        '      work: starting. Goal: work',
        '      This cannot be undone. Type prod to continue: ',
      ],
      ...['ok    work: work', 'Done.', ''],
    ]);
    expect(world.find('home/done')).toBe('');
  });
});

describe('another cluster at the same addresses', () => {
  const others = hosts(3).map(({ address }, i) => ({ name: `stage-${i + 1}`, address }));
  const refusal = {
    code: 10,
    stderr: expect.stringContaining(
      'master-1, at 10.0.0.1: the host at this address is stage-1, which belongs to another cluster',
    ),
  };
  const scripts = (shape: ClusterShape): readonly (readonly [string, string])[] =>
    runbooksOf(shape).flatMap(({ name, text }) => (name.endsWith('.sh') ? [[name, text()] as const] : []));

  test.each([
    ['back-up', Operation.backUp()],
    ['restart-masters', Operation.restartMasters()],
    ['recover-quorum', Operation.recoverQuorum()],
  ])('%s does nothing there', async (_, operation) => {
    world.knowMembers(others);
    expect(await world.run(planOf(operation, THREE).script())).toMatchObject(refusal);
    expect([world.changes, entriesOf(world.path('home/.kvorum/backups/prod'))]).toEqual([[], []]);
  });

  test("the operator can declare that the hosts never had the plan's names", async () => {
    world.knowMembers(others);
    const script = planOf(Operation.backUp(), THREE).script();
    expect((await world.run(script)).stderr).toContain('If it is the right host, set KVORUM_NAMES=differ');
    expect(await world.run(script, [], undefined, { KVORUM_NAMES: 'differ' })).toMatchObject({ code: 0, stderr: '' });
  });

  test("without quorum, a host's name is read from its manifest", async () => {
    for (const { name, address } of others) {
      world.write(address, 'etc/kubernetes/stopped/etcd.yaml', `    - etcd\n    - --name=${name}\n`);
      world.remove(`disks/${address}/etcd`);
    }
    expect(await world.run(planOf(Operation.recoverQuorum(), THREE).script())).toMatchObject(refusal);
  });

  test.each([
    ['whose members have the names of the plan', () => undefined],
    [
      'whose members have names with a domain',
      () => world.knowMembers(hosts(3).map((host) => ({ ...host, name: `${host.name}.example.org` }))),
    ],
    [
      'with a manifest of etcd',
      () => world.write('10.0.0.1', 'etc/kubernetes/manifests/etcd.yaml', '    - --name=master-1\n'),
    ],
    ['with a lost master', () => world.power('10.0.0.2', false)],
    ['with a new machine in the place of a lost one', () => world.remove('disks/10.0.0.2/etcd')],
  ])('is not wrongly detected %s', async (_, prepare) => {
    prepare();
    const outcome = await world.run(planOf(Operation.backUp(), THREE).script());
    expect([outcome.stderr, outcome.code]).toEqual(['', 0]);
    expect(pathsBelow(world.path('home/.kvorum/backups/prod')).map((path) => path.split('/')[1])).toEqual([
      ...['etcd.db', 'format', 'kubernetes.tar'],
    ]);
  });

  test('an etcd is not mistaken for another one because its container has a name', async () => {
    const unit = 'ExecStart=/usr/bin/docker run --name etcd quay.io/coreos/etcd:v3.6.4\n';
    for (const address of world.addresses) world.write(address, 'etc/systemd/system/etcd.service', unit);
    expect(await world.run(planOf(Operation.backUp(), etcdShape(3, EtcdVersion.V3_6)).script())).toMatchObject({
      code: 0,
    });
  });

  test('status.sh reports it', async () => {
    world.knowMembers(others);
    const [, status] = scripts(THREE).find(([name]) => name === 'status.sh')!;
    expect(await world.run(status)).toMatchObject({
      ...{
        code: 5,
        stdout: expect.stringContaining(
          '! master-1: the host at this address is stage-1, which belongs to another cluster',
        ),
      },
    });
  });
});

describe('a step that keeps failing', () => {
  const failing = (run: string) =>
    world.run(script([step('join', { question: 'echo no', commands: [{ on: 'workstation', run }], seconds: 50 })]));

  test('shows its cause, twice a minute', async () => {
    const { code, stdout } = await failing('echo the disk is full; echo "process $BASHPID has gone"; false');
    expect(code).toBe(20);
    expect(stdout.match(/it failed, retrying/g)).toHaveLength(1);
    expect(stdout.match(/in the same way.*\n +the disk is full\n/g)).toHaveLength(2);
  });

  test('is not called the same failure if it changes', async () => {
    const { stdout } = await failing('printf x >> "$work/tries"; cat "$work/tries"; echo; false');
    expect(stdout).toContain('retrying: xxx\n');
    expect(stdout).not.toContain('in the same way');
  });

  test("names a host's last line, even if SSH delivers errors before output", async () => {
    const ssh = world.environment.KVORUM_SSH;
    world.keep('late-output', `output=$(${ssh} "$@"); code=$?; echo "$output"; exit "$code"`);
    const run = `ssh=(bash ${world.path('late-output')}); on master-1 <<< 'echo copying; echo the disk is full >&2; exit 1'`;
    expect((await failing(run)).stdout).toContain('retrying: the disk is full\n');
  });

  test('does not blame an earlier line of the log', async () => {
    world.keep('runbook.log', 'all is well\n');
    expect((await failing('false')).stdout).toContain('retrying: a command failed without a message');
  });
});

test.each([
  ['prod', 0],
  ['stage', 30],
])('with the name %s confirmed to kvorum restore, a prompt for prod ends with %d', async (name, code) => {
  const commands = [{ on: 'workstation', run: 'touch "$work/done"' } as const];
  const stop = step('stop', { question: 'answer test -e "$work/done"', commands, confirm: 'prod' });
  expect(await world.run(script([stop]), [], undefined, { KVORUM_CONFIRMED: name })).toMatchObject({ code });
});

test('a hanging host is tried for a limited time, and the others do the work', async () => {
  world.keep('hangs-10.0.0.1', '');
  // Only the connection that hangs gets a short limit: the others may take as long as they need.
  const timeout = 'if [[ $* = *"ssh 10.0.0.1 "* ]]; then set -- 0.1 "${@:2}"; fi\nexec /usr/bin/timeout "$@"';
  world.keep('programs/timeout', `#!/bin/bash\n${timeout}\n`, 0o755);
  expect((await world.run(planOf(Operation.backUp(), THREE).script())).code).toBe(0);
  const status = runbooksOf(THREE).find(({ name }) => name === 'status.sh')!;
  expect(await world.run(status.text())).toMatchObject({
    ...{ code: 5, stdout: expect.stringContaining('! master-1 does not answer') },
  });
});

describe('a host that prints a banner at each connection', () => {
  const BANNER = 'yes, this is production\n--- be careful ---\nno: really';
  const backUp = planOf(Operation.backUp(), THREE).script();

  test('works, and its files are transferred intact', async () => {
    world.keep('banner', BANNER);
    expect(await world.run(backUp)).toMatchObject({ code: 0, stderr: '' });
    const [name = ''] = entriesOf(world.path('home/.kvorum/backups/prod'));
    expect(world.find(`home/.kvorum/backups/prod/${name}/etcd.db`)).toBe(world.find('members'));
  });

  test('is still locked against other runs', async () => {
    world.keep('banner', BANNER);
    const asks = step('asks', { question: 'echo no', commands: [{ on: 'workstation', run: 'true' }], confirm: 'prod' });
    let others: readonly (number | null)[] = [];
    const meanwhile = (): void => {
      const locks = world.addresses.map((address) => world.path(`disks/${address}/run/kvorum.lock`));
      others = locks.map((lock) => spawnSync('flock', ['-n', lock, 'true']).status);
    };
    await world.run(script([asks]), [], { after: 'Type prod', line: 'no', meanwhile });
    expect(others).toEqual([1, 1, 1]);
  });
});

test.each(['node/master-1', 'yesterday', 'no\nyes'])('the check result %j is invalid', async (answer) => {
  const question = `printf '%s\\n' '${answer}'`;
  const commands = [{ on: 'workstation', run: 'touch "$HOME/done"' }] as const;
  expect(await world.run(script([step('asked', { question, commands, seconds: 1 })]))).toMatchObject({ code: 10 });
  expect(world.find('home/done')).toBeUndefined();
});

describe("a script uses the operator's language", () => {
  const replace = planOf(Operation.replaceMaster(), THREE).script();
  const TITLE = { en: 'Every other etcd member answers', ru: 'Все остальные участники etcd отвечают' };
  const until = ['--dead', 'master-3', '--until', 'others'];

  test.each([
    ['a Russian shell', [], { LANG: 'ru_RU.UTF-8' }, TITLE.ru],
    ['--lang ru', ['--lang', 'ru'], {}, TITLE.ru],
    ['--lang en in a Russian shell', ['--lang', 'en'], { LANG: 'ru_RU.UTF-8' }, TITLE.en],
    ['another shell', [], { LANG: 'de_DE.UTF-8' }, TITLE.en],
  ])('%s', async (_, args, env, title) => {
    world.power('10.0.0.3', false);
    const { code, stdout } = await world.run(replace, [...until, ...args], undefined, env);
    expect([code, stdout]).toEqual([0, expect.stringContaining(`ok    others: ${title}`)]);
  });

  test('also for an irreversible step', async () => {
    const asks = step('asks', { question: 'echo no', commands: [{ on: 'workstation', run: 'true' }], confirm: 'prod' });
    const typed = { after: 'Чтобы продолжить, введите prod:', line: 'no' };
    const outcome = await world.run(script([asks]), [], typed, { LANG: 'ru_RU.UTF-8' });
    expect(outcome).toMatchObject({ code: 30, stderr: expect.stringContaining('Нет подтверждения.') });
  });
});

describe('the log that a run names at its end', () => {
  const fails = (question: string): string => script([step('asked', { question, seconds: 1 })]);

  test("contains a host's output from the last check", async () => {
    const { stderr } = await world.run(fails("on master-1 <<< 'echo the disk is full >&2; exit 1'"));
    expect(stderr).toContain(`Command output: ${world.path('runbook.log')}`);
    expect(world.find('runbook.log')).toContain('the disk is full');
  });

  test('is not named if there was no output', async () => {
    expect((await world.run(fails('echo no'))).stderr).not.toContain('Command output');
  });
});

describe('a long wait says what it waits for', () => {
  const WAIT = 'until [ -e "$HOME/seen" ]; do command sleep 0.1; done';
  const question = 'answer test -e "$HOME/seen"';
  const seconds = 1_000_000;

  test.each([
    ['its commands are running', script([step('slow', { question, commands: [{ on: 'workstation', run: WAIT }] })])],
    ['waiting for the goal: slow', script([step('slow', { question, seconds })])],
    ['checking workstation', script([step('slow', { question: `${WAIT}\necho yes` })])],
    ['reading the state of the cluster', script([step('slow', {})], { opening: WAIT })],
  ])('%s', async (after, text) => {
    const typed = { after, line: '', meanwhile: () => world.keep('home/seen', '') };
    const { code, stdout } = await world.run(text, [], typed, { KVORUM_PROGRESS_SECONDS: '1' });
    expect([code, stdout]).toEqual([0, expect.stringContaining(` s): ${after}`)]);
  });

  test('but not while it waits for the operator', async () => {
    const interactive = 'print_progress dialog 15; touch "$HOME/seen"';
    const { code, stdout } = await world.run(script([step('asks', { question, interactive })]));
    expect([code, stdout]).toEqual([0, expect.not.stringContaining('dialog')]);
  });
});

describe('the last lines', () => {
  const KVORUM_RUN = 'npx kvorum run --cluster prod';
  const underApply = { KVORUM_RUN, KVORUM_RUN_FOLDER: '/none' };

  test.each([
    [{}, /disk is full\nTo try again, run: \S+\/runbook\.sh --until full\n$/],
    [{ KVORUM_RUN }, /disk is full\nTo try again, run: npx kvorum run --cluster prod runbook --until full\n$/],
    [underApply, /disk is full\n$/],
  ])('of a failure, with %j', async (env, end) => {
    const text = script([step('full', { question: 'echo no: the disk is full', seconds: 1 })]);
    expect((await world.run(text, ['--until', 'full'], undefined, env)).stderr).toMatch(end);
  });

  test.each([
    [{}, 'Run ./status.sh.'],
    [{ KVORUM_RUN }, `Run ${KVORUM_RUN} status.`],
    [{ KVORUM_RUN: 'npx kvorum run' }, 'Run npx kvorum status.'],
    [{ KVORUM_RUN, LANG: 'ru_RU.UTF-8' }, `Запустите ${KVORUM_RUN} status.`],
    [underApply, 'Done.'],
  ])('of a success, with %j', async (env, last) => {
    const afterwards = { en: 'Run `./status.sh`.', ru: 'Запустите `./status.sh`.' };
    const text = script([step('easy', {})], { afterwards, afterApply: { en: 'Done.', ru: 'Готово.' } });
    expect((await world.run(text, [], undefined, env)).stdout.trimEnd().split('\n').at(-1)).toBe(last);
  });
});
