/** A runbook does not take its own jump host down. The real ssh reads the configuration, and connects to nothing. */
import type { ClusterShape } from 'kvorum/operations';
import { loginFileOf, Operation } from 'kvorum/operations';

import type { Outcome } from '../../judges/run';
import { judge, skipWithout } from '../../judges/shared';
import { planOf } from '../plan-of';
import { deckhouseShape, hosts, kubeadmShape } from '../shapes';
import { onlySteps } from './only-steps';
import { StubCloud } from './stub-cloud';
import { StubHosts } from './stub-hosts';

skipWithout({ judges: ['ssh'] });

const IN_CLOUD = deckhouseShape(3, { machines: 'cloud' });
const SHRINK = Operation.scaleMasters({ to: hosts(1) });
const workers = [{ name: 'worker-1', address: '10.0.0.4' }];

let world: StubHosts;
beforeEach(() => {
  world = new StubHosts(hosts(5));
  world.keep('ssh-config', 'Host door\n  HostName 192.0.2.3\n');
  const settings = `if [[ $* = *' -G '* ]]; then exec '${judge('ssh')}' -F "$LAB/ssh-config" "$@"; fi`;
  world.keep('bin/ssh', `#!/bin/bash\n${settings}\nexec "$LAB/programs/ssh" "\${@: -2}"\n`, 0o755);
  world.override('getent', `'ahosts m3.example.org') echo '192.0.2.3 STREAM m3' ;;\nahosts*) exit 2 ;;`);
});
afterEach(() => world.end());

/** Runs a script up to its first step. */
function begin(
  operation: Operation,
  shape: ClusterShape,
  env: Record<string, string>,
  ...args: string[]
): Promise<Outcome> {
  const PATH = `${world.path('bin')}:${world.environment.PATH}`;
  return world.run(onlySteps(planOf(operation, shape).script(), /^$/), args, undefined, { PATH, ...env });
}

describe('three masters to one in a cloud', () => {
  beforeEach(() => {
    new StubCloud(world, 3, 'v1.77.4');
    world.keep('login.txt', loginFileOf({ user: 'ops', keyFile: '~/key', jumpHost: 'ops@192.0.2.3:22' }).text());
  });

  test.each<[string, Record<string, string>]>([
    ['a public address in the program', { KVORUM_SSH: '' }],
    ['an internal address', { KVORUM_SSH: 'ssh -J ops@10.0.0.3:2222' }],
    ['a DNS name', { KVORUM_SSH: 'ssh -J m3.example.org' }],
    ['an alias, as the first of two', { KVORUM_SSH: 'ssh -J door,other.example.org' }],
    ['a ProxyCommand', { KVORUM_SSH: 'ssh -o ProxyCommand=connect', SSH_CONNECTION: '10.0.0.3 4000 10.0.0.1 22' }],
  ])('stops, and names the master that stays: %s', async (_, env) => {
    const { code, stderr } = await begin(SHRINK, IN_CLOUD, env);
    expect(stderr).toMatch(/master-3 is the jump host .*\n.* to master-1 \(192\.0\.2\.1\), which stays up/);
    expect([code, world.find('runbook.journal')]).toEqual([10, undefined]);
  });

  test.each(['ssh', 'ssh -J 192.0.2.1', 'ssh -J 192.0.2.30'])('starts with %s', async (KVORUM_SSH) => {
    expect(await begin(SHRINK, IN_CLOUD, { KVORUM_SSH })).toMatchObject({ code: 0, stderr: '' });
  });
});

test('a master that has its new machine can be the jump host for the others', async () => {
  const rebuild = (): Promise<Outcome> =>
    begin(Operation.rebuildMasters(), kubeadmShape(3), { KVORUM_SSH: 'ssh -J 10.0.0.1' }, '--since', '1000');
  world.override('kubectl', `*'get poddisruptionbudgets '*) ;;`);
  world.override('stat', `'-c %Y /etc/machine-id') echo 0 ;;`);
  expect((await rebuild()).stderr).toMatch(/master-1 is the jump host[^]*outside the cluster[^]*master-3 .* --until /);
  world.override('stat', `'-c %Y /etc/machine-id') echo 2000 ;;`);
  expect(await rebuild()).toMatchObject({ code: 0, stderr: '' });
});

test('a static worker is not wiped while it is the jump host', async () => {
  world.override('kubectl', `*'get staticinstance worker-1 '* | *'get node worker-1 '*) echo Running ;;`);
  const { code, stderr } = await begin(
    Operation.removeNodes(),
    deckhouseShape(3, { workers }),
    { KVORUM_SSH: 'ssh -J 10.0.0.4' },
    '--node',
    'worker-1',
  );
  expect([code, stderr]).toEqual([
    10,
    expect.stringMatching(/worker-1 is the jump host .*\n.*master-1 \(10\.0\.0\.1,/),
  ]);
});

test('a reboot, which the script can wait for, gets a warning', async () => {
  world.override('ps', `'-o etimes= -p 1') echo 999999 ;;`);
  const { code, stdout } = await begin(Operation.restartMasters(), kubeadmShape(3), { KVORUM_SSH: 'ssh -J 10.0.0.2' });
  expect([code, stdout]).toEqual([0, expect.stringContaining('warning: master-2 is the jump host')]);
});
