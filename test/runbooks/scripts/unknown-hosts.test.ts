/** A master that ssh cannot check may still be running. */
import { loginFileOf, Operation, runbooksOf } from 'kvorum/operations';

import { operateOnTerminal } from '../../judges/deckhouse/converge-operator';
import { planOf } from '../plan-of';
import { deckhouseShape, etcdShape, hosts, kubeadmShape } from '../shapes';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const REFUSED = 'ssh: connect to host 10.0.0.2 port 22: Connection refused';
const CHANGED_KEY =
  'Host key for [10.0.0.2]:2222 has changed and you have requested strict checking.\r\nHost key verification failed.';
const SSH = `#!/bin/bash
echo "\${*:1:$#-1}" >> "$LAB/logins"
if [[ \${*: -2:1} = 10.0.0.2 && -e $LAB/error ]]; then cat "$LAB/error" >&2 && exit "$(< "$LAB/code")"; fi
exec "$LAB/programs/enter" "\${@: -2}"
`;
const RECOVERY = planOf(Operation.recoverQuorum(), kubeadmShape(3)).script();
let world: StubHosts;

beforeEach(() => {
  world = new StubHosts(hosts(3));
  world.keep('programs/enter', world.find('programs/ssh')!, 0o755);
  world.keep('programs/ssh', SSH);
  for (const address of ['10.0.0.2', '10.0.0.3']) world.power(address, false);
});
afterEach(() => world.end());

function failWith(error: string, code = 255): void {
  world.keep('error', `${error}\n`);
  world.keep('code', `${code}`);
}
const run = (script: string, ...args: readonly string[]) =>
  world.run(script, args, { after: 'Type ', line: 'prod' }, { KVORUM_SSH: '' });

test.each([
  [REFUSED, 255, REFUSED],
  ['', 124, 'it hangs'],
])('after %j and exit code %i, a recovery needs --powered-off', async (error, code, reason) => {
  failWith(error, code);
  const refusal = expect.stringContaining(`add --powered-off master-2\nmaster-2: ${reason}`);
  expect(await run(RECOVERY, '--survivor', 'master-1')).toMatchObject({ code: 10, stderr: refusal });
  expect(world.changes).toEqual([]);
  expect(await run(RECOVERY, '--powered-off', 'master-2', '--until', 'fence')).toMatchObject({ code: 0, stderr: '' });
});

test("so do Deckhouse's restore, and the recovery of an external etcd", async () => {
  failWith(REFUSED);
  world.keep('etcd.db', 'data');
  const refusal = { code: 10, stderr: expect.stringContaining('add --powered-off ') };
  const restore = planOf(Operation.restoreCluster(), deckhouseShape(3)).script();
  expect(await run(restore, '--snapshot', world.path('etcd.db'))).toMatchObject(refusal);
  expect(await run(planOf(Operation.recoverQuorum(), etcdShape(3)).script())).toMatchObject(refusal);
});

test.each([
  ['master-1', 'master-1 is in --powered-off, but it answers'],
  ['master-2', 'master-2 is reachable, but the check failed'],
  ['master-9', 'master-9 is not one of'],
])('--powered-off %s is rejected: %s', async (host, message) => {
  failWith('sudo: a password is required', 1);
  expect(await run(RECOVERY, '--powered-off', host)).toMatchObject({
    code: 10,
    stderr: expect.stringContaining(message),
  });
});

test('a renewal skips such a master only with --powered-off', async () => {
  failWith(REFUSED);
  world.addCertificates();
  const plan = planOf(Operation.renewCertificates(), kubeadmShape(3));
  const until = ['--until', plan.steps.find(({ question }) => question.includes('skip_if_lost'))!.id];
  expect((await run(plan.script(), ...until, '--check')).stdout).toContain('add --powered-off master-2');
  expect((await run(plan.script(), ...until, '--powered-off', 'master-2')).code).toBe(0);
});

describe('a changed host key', () => {
  const replacement = planOf(Operation.replaceMaster(), kubeadmShape(3)).script();
  const options = ['--dead', 'master-2'];

  function operate(step: RegExp, answer: string) {
    world.keep('replace.sh', onlySteps(replacement, step).replace(/^(step \S+ \S+) \d+/gm, '$1 5'));
    const env = { ...world.environment, KVORUM_SSH: '' };
    return operateOnTerminal(['bash', world.path('replace.sh'), ...options], env, [
      /Type yes to continue: $/,
      `${answer}\n`,
    ]);
  }

  beforeEach(() => {
    for (const address of ['10.0.0.2', '10.0.0.3']) world.power(address, true);
    failWith(CHANGED_KEY);
    world.keep('programs/ssh-keygen', '#!/bin/sh\n[ "$*" = "-R [10.0.0.2]:2222" ] && rm "$LAB/error"', 0o755);
  });

  test('of a new machine is removed only if the operator agrees', async () => {
    expect(await operate(/^machine/, 'no')).toMatchObject({ code: 30 });
    expect(world.find('error')).toBeDefined();
    expect(await operate(/^machine/, 'yes')).toMatchObject({
      code: 0,
      shown: expect.stringContaining('ok    machine'),
    });
  });

  test('stays in a step that expects no new machine', async () => {
    expect(await operate(/^clear/, 'yes')).toMatchObject({ code: 10, shown: expect.not.stringContaining('Type yes') });
  });

  test('stays without a terminal', async () => {
    const script = onlySteps(replacement, /^machine/).replace(' 7200 ', ' 5 ');
    expect(await run(script, ...options)).toMatchObject({ code: 10, stdout: expect.not.stringContaining('Type yes') });
  });
});

test('replace-master names the command for a changed key while it waits for the machine', async () => {
  world.power('10.0.0.3', true);
  failWith(CHANGED_KEY);
  const { stdout } = await run(
    planOf(Operation.replaceMaster(), kubeadmShape(3)).script(),
    '--dead',
    'master-2',
    '--check',
  );
  expect(stdout).toMatch(/The machine is up and reachable .*ssh-keygen -R '\[10\.0\.0\.2\]:2222'/);
});

test("status.sh tells it from a lost one, and prints commands with the program's login", async () => {
  failWith(REFUSED);
  world.keep('login.txt', loginFileOf({ user: 'ops', hosts: { 'master-2': { port: 2222 } } }).text());
  world.power('10.0.0.1', false);
  const { stdout } = await run(
    runbooksOf(kubeadmShape(3))
      .find(({ name }) => name === 'status.sh')!
      .text(),
  );
  expect(stdout).toMatch(/master-2 could not be checked: Connection refused.*ssh -l ops -p 2222 10\.0\.0\.2 /);
  expect(stdout).toContain('! master-1, master-3: the host does not answer');
  expect(world.find('logins')).toMatch(/^-l ops -p 2222 .*BatchMode=yes.*ConnectTimeout=5 10\.0\.0\.2$/m);
});

test('a command that is not ssh gets neither options nor the login', async () => {
  world.keep('login.txt', loginFileOf({ user: 'ops' }).text());
  world.keep('programs/tunnel', SSH, 0o755);
  await world.run(RECOVERY, ['--accept-host-keys'], undefined, { KVORUM_SSH: 'tunnel --quiet' });
  expect(world.find('logins')).toMatch(/^(--quiet [\d.]+\n)+$/);
});
