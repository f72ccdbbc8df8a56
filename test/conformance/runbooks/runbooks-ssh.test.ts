/** The SSH transport with the real client and server. ssh-network.sh describes the hosts. */
import { join } from 'node:path';

import type { ClusterLogin } from 'kvorum';
import { ClusterApp } from 'kvorum';
import { loginFileOf, Operation } from 'kvorum/operations';

import { prelude } from '../../../lib/core/output/prelude';
import LOCK_OUT from '../../../lib/kubeadm/installer/lock-out.sh';
import HOST_KEYS from '../../../lib/runbooks/script/host-keys.sh';
import { SSH_FUNCTIONS } from '../../../lib/runbooks/script/ssh';
import type { Deviation } from '../../judges/deckhouse/converge-operator';
import { operateOnTerminal } from '../../judges/deckhouse/converge-operator';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { debianCluster } from '../../kubeadm/debian-cluster';
import { planOf } from '../../runbooks/plan-of';
import { StubHosts } from '../../runbooks/scripts/stub-hosts';
import { hosts, kubeadmShape } from '../../runbooks/shapes';
import { stderrOf } from '../../support/stderr';

const NETWORK = join(__dirname, 'ssh-network.sh');
const OPS = { user: 'ops', keyFile: '~/my key' };
const PROBE = `probe() {
  local code=0
  run_ssh "$1" 'echo data' 2> errors || code=$?
  reachability "$code" "$(< errors)" "$1"
  if [ "$code" != 0 ]; then ssh_reason "$code" "$(< errors)" "$1" | tee reason; fi
}`;
const REACHED = 'data\nreachable\n';
const DEFAULT_KEY = 'cp ~/"my key" ~/.ssh/id_ed25519';

describeConformance('the SSH transport', { judges: ['ssh', 'sshd'] }, () => {
  let world: StubHosts;
  beforeEach(() => (world = new StubHosts(hosts(3))));
  afterEach(() => world.end());

  async function output(login: ClusterLogin, commands: string, KVORUM_SSH = ''): Promise<string> {
    world.keep('login.txt', loginFileOf({ ...OPS, ...login }).text());
    const script = ['set -euo pipefail', SSH_FUNCTIONS, PROBE, 'read_logins .', commands].join('\n');
    const options = { cwd: world.path(''), env: { HOME: world.path('home'), KVORUM_SSH } };
    const { code, stdout, stderr } = await run('bash', [NETWORK, judge('sshd'), 'bash', '-c', script], options);
    expect([code, stderr]).toEqual([0, '']);
    return stdout;
  }

  test.each<ClusterLogin>([
    { port: 2222 },
    { jumpHost: 'ops@10.0.0.4:22' },
    { user: 'other', jumpHost: '10.0.0.3', hosts: { m1: { user: 'ops', jumpHost: 'none' } } },
  ])('logs in with %j, and drops the login noise', async (login) => {
    expect(await output(login, 'login_name=m1 probe 10.0.0.1')).toBe(REACHED);
  });

  describe.each<ClusterLogin>([{}, { jumpHost: 'ops@10.0.0.4' }])('with %j', (login) => {
    const AGENT = 'eval "$(ssh-agent -a /run/agent)" > /dev/null';
    const CROWD = `for i in {1..6}; do ssh-keygen -q -t ed25519 -N '' -f /run/key-$i; done; ssh-add -q /run/key-?`;
    const WRONG = { keyFile: '/run/host-key' };

    test.each<readonly [string, ClusterLogin, string]>([
      ['the key file, although the agent has six other keys', {}, `${AGENT}; ${CROWD}`],
      [
        'the key file, if only the SSH configuration names that agent',
        {},
        `${AGENT}; ${CROWD}; unset SSH_AUTH_SOCK; ln -s /run/agent ~; echo 'IdentityAgent ~/agent' > ~/.ssh/config`,
      ],
      ["the agent's key, if the key file is wrong", WRONG, `${AGENT}; ssh-add -q ~/"my key"; ${CROWD}`],
      ['RequestTTY force', {}, "echo 'RequestTTY force' > ~/.ssh/config"],
      ['a RemoteCommand', {}, "echo 'RemoteCommand tmux' > ~/.ssh/config"],
    ])('logs in with %s', async (_, key, prepare) => {
      expect(await output({ ...login, ...key }, `${prepare}; probe 10.0.0.1`)).toBe(REACHED);
    });

    test('says so if too many wrong keys were offered', async () => {
      expect(await output({ ...login, ...WRONG }, `${AGENT}; ${CROWD}; probe 10.0.0.1`)).toMatch(
        /^unknown\n.*Too many authentication failures.*login\.keyFile/,
      );
    });
  });

  test.each<readonly [what: string, keyFile: string, prepare: string, kept: string, isStopped: boolean]>([
    ['the key in use', '~/old', ':', 'new', true],
    ['another key', '~/old', ':', 'old', false],
    ['a key that only the agent has', '/run/host-key', 'ssh-add -q old', 'new', true],
    ["the agent's key, once keyFile names the new one", '~/new', 'ssh-add -q old', 'new', false],
    ['the key file of a command that tells nothing', '~/old', "is_openssh=''", 'new', true],
    ['another key, with such a command', '~/new', "is_openssh=''", 'new', false],
  ])('apply.sh checks the removal of %s', async (_, keyFile, prepare, kept, isStopped) => {
    const commands = `${LOCK_OUT}
      cd && work=. && declare -A address=([m1]=10.0.0.1)
      for key in old new; do ssh-keygen -q -t ed25519 -N '' -f $key; done
      cat old.pub new.pub > 'my key.pub'
      eval "$(ssh-agent -a /run/agent)" > /dev/null; ${prepare}
      run_installer() { { sed 's/^/login key now: /' 'my key.pub'; echo "login key afterwards: $(< ${kept}.pub) renamed"; } >&2; }
      diff_host m1 2> m1.compare
      lock_outs compare m1`;
    expect(await output({ keyFile }, commands)).toMatch(isStopped ? /would lose its SSH key. Take two steps/ : /^$/);
  });

  test('keeps the order of output and errors in one file, and keeps them apart in two', async () => {
    const call = `run_ssh 10.0.0.1 'for i in 1 2 3; do echo out; echo err >&2; done'`;
    const commands = `${call} > both 2>&1; ${call} > one 2> two; grep -hxE 'out|err' both two one | xargs`;
    expect(await output({}, commands)).toBe('out err out err out err err err err out out out\n');
  });

  test.each<readonly [string, ClusterLogin, string, RegExp]>([
    ['dropped packets', {}, 'connect_seconds=1 probe 10.0.0.2', /^unreachable\n.*Connection timed out/],
    ['no route', {}, 'probe 10.0.0.3', /^unreachable\n.*No route to host/],
    ['no route from a jump host', { jumpHost: 'ops@10.0.0.4' }, 'probe 10.0.0.3', /^unreachable\n.*No route/],
    [
      'dropped packets behind a jump host',
      { jumpHost: 'ops@10.0.0.4' },
      'connect_seconds=1 probe 10.0.0.2',
      /^unknown\n.*timed out/,
    ],
    ['a dead jump host', { jumpHost: '10.0.0.3' }, 'probe 10.0.0.1', /^unknown\n.*10\.0\.0\.3 port 22: No route/],
    ['a hung sshd', { port: 23 }, 'connect_seconds=1 probe 10.0.0.1', /^unknown\n.*during banner exchange/],
    ['a refused connection', { port: 24 }, 'probe 10.0.0.1', /^unknown\n.*Connection refused/],
    ['a refused login', { user: 'other' }, 'probe 10.0.0.1', /^unknown\n.*Permission denied/],
    ['no network on this machine', {}, 'probe 192.0.2.1', /^unknown\n.*Network is unreachable/],
  ])('classifies %s', async (_, login, commands, expected) => {
    expect(await output(login, commands)).toMatch(expected);
  });

  test.each([
    ['ssh -l ops', '10.0.0.1', REACHED],
    ['ssh -J ops@10.0.0.4', '10.0.0.3', /^unreachable/],
    ['ssh -q -J 10.0.0.3', '10.0.0.1', /^unknown/],
    ['ssh -J ops@10.0.0.4,10.0.0.3', '10.0.0.1', /^unknown/],
  ])('KVORUM_SSH=%s replaces the login, for %s', async (command, address, expected) => {
    expect(await output({ port: 24 }, `${DEFAULT_KEY}; probe ${address}`, command)).toMatch(expected);
  });

  test('the printed command forgets a changed key, and the new one needs consent', async () => {
    const commands = `echo "[10.0.0.1]:2222 $(< ~/"my key.pub")" > ~/.ssh/known_hosts
      KVORUM_ACCEPT_HOST_KEYS=1 probe 10.0.0.1
      eval "$(sed 's/.*run: //' reason)" &> /dev/null
      probe 10.0.0.1
      KVORUM_ACCEPT_HOST_KEYS=1 probe 10.0.0.1`;
    expect((await output({ port: 2222 }, commands)).split('\n')).toEqual([
      ...['unknown', expect.stringContaining("run: ssh-keygen -R '[10.0.0.1]:2222'")],
      ...['unknown', expect.stringMatching(/not known yet.*: ssh -l ops -p 2222 -i '.*my key' 10\.0\.0\.1 true$/)],
      ...REACHED.split('\n'),
    ]);
  });

  describe('a runbook that starts dhctl asks on the terminal', () => {
    const FORGET = /this runs ssh-keygen -R 10\.0\.0\.1 -f \S+known_hosts\n +Type yes to continue: $/;
    const TRUST = /fingerprint is:? SHA256:[^]*\(yes\/no.*\? $/;
    const CHANGED = `echo "10.0.0.1 $(< ~/"my key.pub")" > ~/.ssh/known_hosts`;
    const UNKNOWN = 'rm ~/.ssh/known_hosts';

    test.each<readonly [key: string, prepare: string, typed: readonly Deviation[], end: string]>([
      ['a new key', UNKNOWN, [[TRUST, 'yes\n']], REACHED],
      ['a new key, which is declined', UNKNOWN, [[TRUST, 'no\n']], 'gave up\n'],
      [
        'a changed key',
        CHANGED,
        [
          [FORGET, 'yes\n'],
          [TRUST, 'yes\n'],
        ],
        REACHED,
      ],
      [
        'a changed key, even if new keys are accepted',
        `${CHANGED}; KVORUM_ACCEPT_HOST_KEYS=1`,
        [[FORGET, '\n']],
        'gave up\n',
      ],
      ['no key that is known', ':', [], `nothing to ask\n${REACHED}`],
    ])('about %s', async (_, prepare, typed, end) => {
      world.keep('login.txt', loginFileOf(OPS).text());
      const script = `set -euo pipefail
        cd '${world.path('')}' && work=. log=log && exec 7<&0
        ${[SSH_FUNCTIONS, PROBE, prelude('ask_to_type'), HOST_KEYS, prepare].join('\n')}
        read_logins .
        remote() { run_ssh 10.0.0.1 "$2"; }
        tell() { printf "$1\\n" "\${@:2}"; }
        give_up() { echo 'gave up' && exit; }
        remote m1 true 2> check-errors-m1 || true
        confirm_host_keys m1 || echo 'nothing to ask'
        probe 10.0.0.1`;
      const command = ['bash', NETWORK, judge('sshd'), 'bash', '-c', script];
      const { shown } = await operateOnTerminal(
        command,
        { HOME: world.path('home'), PATH: process.env.PATH! },
        ...typed,
      );
      expect(shown.slice(-end.length)).toBe(end);
      for (const [prompt] of typed) expect(shown).toMatch(new RegExp(prompt.source.replace(/\$$/, '')));
    });
  });

  test('apply.sh names the command for a changed key behind a jump host, and then shows the new key', async () => {
    const app = ClusterApp.forTesting({ kvorumOutdir: world.path('out') });
    debianCluster(app);
    stderrOf(() => app.synth());
    world.keep('apply.sh', world.find('out/lab/apply.sh')!.replace('10.77.0.11', '10.0.0.1'));
    world.keep('ca.crt', 'BEGIN CERTIFICATE');
    const commands = `sed -i /10.0.0.1/d ~/.ssh/known_hosts && echo "[10.0.0.1]:2222 $(< ~/"my key.pub")" >> ~/.ssh/known_hosts
      check() { bash apply.sh --check-hosts m1 "$@" 2>&1 || true; }
      eval "$(check --accept-host-keys | sed -n 's/.*run: //p')" &> /dev/null
      check
      check --accept-host-keys`;
    // The login is rejected after the key exchange, so nothing runs on this machine.
    expect(await output({ user: 'other', port: 2222, jumpHost: 'ops@10.0.0.4' }, commands)).toMatch(
      /m1 10\.0\.0\.1 ssh-ed25519 SHA256:.*\nNothing was changed[^]*m1: cannot run commands .*Permission denied/,
    );
  });

  test('recover-quorum with KVORUM_SSH treats a master that drops packets as lost', async () => {
    for (const address of ['10.0.0.2', '10.0.0.3']) world.power(address, false);
    world.keep('recover.sh', planOf(Operation.recoverQuorum(), kubeadmShape(3)).script());
    const script = `export HOST_SHELL="env STUBS=$STUBS BASH_ENV=$BASH_ENV UNKNOWN_COMMANDS=$UNKNOWN_COMMANDS $KVORUM_SSH 10.0.0.1"
      KVORUM_SSH='${judge('ssh')} -l ops' PATH='${process.env.PATH}' KVORUM_KUBECTL=$LAB/programs/kubectl \\
        bash ${NETWORK} ${judge('sshd')} bash -c '${DEFAULT_KEY}; bash "$LAB/recover.sh"'`;
    const { stdout, stderr } = await world.run(script);
    expect(stderr).toContain('It was not confirmed');
    expect(stdout).toMatch(/The data of master-1 is kept\.\n.*: master-2 master-3\n/);
  });
});
