/** The routes into a cloud, with the real client and server of ssh-network.sh. The private addresses are on the loopback. */
import { join } from 'node:path';

import type { ClusterLogin } from 'kvorum';
import { loginFileOf } from 'kvorum/operations';

import { withValues } from '../../../lib/core/output/bash-source';
import { SSH_FUNCTIONS } from '../../../lib/runbooks/script/ssh';
import ROUTES from '../../../lib/terraform/scripts/routes.sh';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { StubHosts } from '../../runbooks/scripts/stub-hosts';
import { hosts } from '../../runbooks/shapes';

const [OPEN, ALSO_OPEN, DEAD] = ['10.0.0.1', '10.0.0.4', '10.0.0.3'];
const [M0, M1, WORKER] = ['127.0.0.10', '127.0.0.11', '127.0.0.20'];
const IDS = 'id-0 id-1 id-w';

const FUNCTIONS = `
know() { for name; do echo "$name $(< /run/host-key.pub)"; done > ~/.ssh/known_hosts; }
visit() {
  local code=0 at
  at=$(run_ssh "$1" 'set -- $SSH_CONNECTION; echo $3' 2> errors) || code=$?
  if [ "$code" != 0 ]; then ssh_reason "$code" "$(< errors)" "$1" && return; fi
  grep warning errors || true
  find_login "$1"
  echo "$at\${jump_target:+ through $jump_target}"
}`;

const machines = (first: string, second: string, [m0, m1] = [M0, M1]): string =>
  [
    `master m0 id-0 ${m0} ${first} ${first === '-' ? 'stopped' : 'running'} stack-0`,
    `master m1 id-1 ${m1} ${second} running stack-1`,
    `worker w0 id-w ${WORKER} - running stack-w\n`,
  ].join('\n');

describeConformance('the routes into a cloud', { judges: ['ssh', 'sshd'] }, () => {
  let world: StubHosts;
  beforeEach(() => {
    world = new StubHosts(hosts(3));
    world.keep('routes.sh', withValues(ROUTES, { start: 'cloud start' }));
    world.keep('apply.sh', '#!/bin/sh\necho "$*" >> refreshes\ncp current.txt machines.txt\n');
  });
  afterEach(() => world.end());

  /** Runs commands with a list of machines that is an hour old. The last line says how often it was refreshed. */
  async function lines(list: string, commands: string, login: ClusterLogin = {}, KVORUM_SSH = ''): Promise<string[]> {
    world.keep('login.txt', loginFileOf({ user: 'ops', keyFile: '~/my key', ...login }).text());
    world.keep('machines.txt', list);
    const prepare = `chmod +x apply.sh; touch -d '1 hour ago' machines.txt; touch refreshes; know ${IDS}; read_logins .`;
    const script = ['set -euo pipefail', SSH_FUNCTIONS, FUNCTIONS, prepare, commands, 'wc -l < refreshes'].join('\n');
    const options = { cwd: world.path(''), env: { HOME: world.path('home'), KVORUM_SSH } };
    const network = [join(__dirname, 'ssh-network.sh'), judge('sshd')];
    const { code, stdout, stderr } = await run('bash', [...network, 'bash', '-c', script], options);
    expect([code, stderr]).toEqual([0, '']);
    return stdout.trimEnd().split('\n');
  }
  const ALL = `visit ${M0}; visit ${M1}; visit ${WORKER}`;

  test.each([
    [OPEN, ALSO_OPEN],
    [ALSO_OPEN, OPEN],
  ])('reach masters at %s and %s with the same known keys, and a worker through the first', async (first, second) => {
    expect(await lines(machines(first, second), ALL)).toEqual([first, second, `${WORKER} through ${M0}`, '0']);
  });

  test('go through another master if one has lost its public address', async () => {
    const expected = [`${M0} through ${M1}`, OPEN, `${WORKER} through ${M1}`, '0'];
    expect(await lines(machines(DEAD, OPEN), ALL)).toEqual(expected);
  });

  test('do not go through a stranger who now has the public address', async () => {
    const otherKey = 'know id-1 id-w; echo "id-0 $(< ~/"my key.pub")" >> ~/.ssh/known_hosts';
    const expected = [`${WORKER} through ${M1}`, '0'];
    expect(await lines(machines(OPEN, ALSO_OPEN), `${otherKey}; visit ${WORKER}`)).toEqual(expected);
  });

  test('find another master when theirs fails during a run', async () => {
    const commands = `visit ${WORKER}; ip address delete ${ALSO_OPEN}/24 dev near; visit ${WORKER} > /dev/null; visit ${WORKER}`;
    const expected = [`${WORKER} through ${M0}`, `${WORKER} through ${M1}`, '0'];
    expect(await lines(machines(ALSO_OPEN, OPEN), commands)).toEqual(expected);
  });

  test('keep using keys that were confirmed under the private addresses', async () => {
    const commands = `know ${M0} ${M1} ${WORKER}; ${ALL}`;
    const expected = [OPEN, ALSO_OPEN, `${WORKER} through ${M0}`, '0'];
    expect(await lines(machines(OPEN, ALSO_OPEN), commands)).toEqual(expected);
  });

  test('accept no unknown key', async () => {
    const [reason] = await lines(machines(OPEN, ALSO_OPEN), `know nobody; visit ${M0}`);
    expect(reason).toMatch(/not known yet.*HostKeyAlias=id-0/);
  });

  test('use the private addresses if only those work, as over a VPN', async () => {
    expect(await lines(machines(DEAD, DEAD), `know ${M0} ${M1} ${WORKER}; ${ALL}`)).toEqual([M0, M1, WORKER, '0']);
  });

  describe('if no master answers', () => {
    const outdated = machines(DEAD, DEAD, ['10.0.0.30', '10.0.0.31']);

    test('refresh the addresses once', async () => {
      world.keep('current.txt', machines(DEAD, OPEN));
      const expected = `${WORKER} through ${M1}`;
      expect(await lines(outdated, `visit ${WORKER}; visit ${WORKER}`)).toEqual([expected, expected, '1']);
    });

    test('only warn if the refresh fails, and name the rule that may be closed', async () => {
      expect(await lines(outdated, 'visit 10.0.0.30; grep -c "could not be refreshed" errors')).toEqual([
        expect.stringMatching(/No route to host.*check that sshClients has yours/),
        ...['1', '1'],
      ]);
    });
  });

  test('give the command that starts a stopped machine', async () => {
    const [reason] = await lines(machines('-', OPEN, [DEAD, M1]), `visit ${DEAD}`);
    expect(reason).toMatch(/last seen stopped. To start it, run: cloud start id-0$/);
  });

  test.each<readonly [string, string, ClusterLogin, string, string]>([
    ["the program's jump host", ':', { jumpHost: `ops@${ALSO_OPEN}` }, '', `${M0} through ssh://ops@${ALSO_OPEN}`],
    ['KVORUM_SSH', 'cp ~/"my key" ~/.ssh/id_ed25519', {}, 'ssh -l ops', M0],
    [
      'a jump host in the SSH configuration',
      `printf 'IdentityFile "~/my key"\\nHost 127.*\\nProxyJump ops@${ALSO_OPEN}\\n' > ~/.ssh/config`,
      {},
      '',
      M0,
    ],
  ])('give way to %s', async (_, prepare, login, variable, expected) => {
    const commands = `know ${IDS} ${M0} ${ALSO_OPEN}; ${prepare}; visit ${M0}`;
    expect(await lines(machines(OPEN, OPEN), commands, login, variable)).toEqual([expected, '0']);
  });
});
