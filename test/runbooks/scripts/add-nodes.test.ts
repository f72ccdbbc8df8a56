/** Hosts that a Deckhouse cluster cannot reach become nodes by the script of their group. */
import { ClusterApp, ExistingHosts, SecretValue } from 'kvorum';
import type { ExistingHostsProps } from 'kvorum';

import { stepsOf } from '../../../lib/topology/cluster-step';
import type { Program } from '../../cluster/changed-programs';
import { adopted, changed } from '../../cluster/changed-programs';
import { onHosts } from '../../cluster/deployed-programs';
import { refusals } from '../../support/errors';
import { foundOf } from '../../support/findings';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { hosts } from '../shapes';
import { StubHosts } from './stub-hosts';

const folder = freshFolder();
silentStderr();

const AT = '10.0.7.1';
const ssh = { user: 'ops', privateKey: SecretValue.fromEnv('KEY') };
const program = (groups: ExistingHostsProps['groups'] = { edge: { joinBy: 'script' } }): Program =>
  onHosts({
    cluster: {
      infrastructure: new ExistingHosts({
        masters: hosts(3),
        workers: [{ name: 'edge-1', address: AT, group: 'edge' }],
        ssh,
        groups,
      }),
    },
  });

const app = ClusterApp.forTesting();
program()(app);
const textOf = (end: string): string => app.render().find(({ path }) => path.endsWith(end))!.text;

test('hosts that join by script get no StaticInstance, and no warning about that', () => {
  expect(textOf('prod.k8s.yaml')).toContain('name: edge\n');
  expect(textOf('prod.k8s.yaml')).not.toContain(AT);
  expect(foundOf(app, 'KV3009')).toEqual([]);
});

test('a step runs the runbook for each of them, until it is in the lock', () => {
  const commandsIn = (of: ClusterApp): readonly unknown[] =>
    stepsOf(of.node.findChild('prod')).flatMap(({ id, run }) => (id.startsWith('script-nodes') ? [run] : []));
  expect(commandsIn(app)).toEqual([[{ file: 'files/prod/runbooks/add-nodes.sh' }, '--node', 'edge-1']]);
  expect(commandsIn(changed(program(), adopted(program(), folder())).app)).toEqual([]);
});

test('joining by script is not allowed for masters, or for hosts that it would wipe', () => {
  expect(refusals(() => program({ master: { joinBy: 'script' } })(ClusterApp.forTesting()))).toContain(
    'KV2004 infrastructure.groups.master.joinBy',
  );
  expect(changed(program(), adopted(program({}), folder())).text).toMatch(
    /node edge-1 .*\n.*Deckhouse wipes a machine/,
  );
});

describe('the runbook', () => {
  const KUBECTL = `#!/bin/bash
case $* in
  *'secret manual-bootstrap-for-edge '*) echo 'touch "$LAB/joined"' ;;
  *'get node edge-1 '*) if [ -e "$LAB/joined" ]; then echo True; fi ;;
  *) exec kubectl "$@" ;;
esac
`;
  let world: StubHosts;
  const run = (): ReturnType<StubHosts['run']> =>
    world.run(textOf('add-nodes.sh').replace('free_host 5', 'free_host 1'), ['--node', 'edge-1'], undefined, {
      KVORUM_KUBECTL: world.path('programs/own-kubectl'),
    });
  const named = (name: string): void => world.keep('programs/uname', `#!/bin/sh\necho ${name}\n`, 0o755);

  beforeEach(() => {
    world = new StubHosts(hosts(3));
    world.power(AT, true);
    world.write(AT, 'run/.keep');
    named('edge-1');
    world.keep('programs/own-kubectl', KUBECTL, 0o755);
    world.override('systemctl', "'--quiet is-active kvorum-bootstrap') exit 3 ;;");
    world.override(
      'systemd-run',
      `*' --unit=kvorum-bootstrap '*) echo "$ADDRESS: script" >> "$LAB/changes"; exec "\${@: -2}" ;;`,
    );
  });
  afterEach(() => world.end());

  it('runs the script once, and removes it from the host', async () => {
    expect(await run()).toMatchObject({ code: 0, stderr: '' });
    expect(await run()).toMatchObject({ code: 0, stderr: '' });
    expect([world.changes, world.read(AT, 'var/lib/kvorum/bootstrap.sh')]).toEqual([[`${AT}: script`], undefined]);
  });

  it.each([
    ['the hostname is ubuntu', () => named('ubuntu')],
    ['a node of a cluster', () => world.write(AT, 'etc/kubernetes/kubelet.conf')],
  ])('leaves a host alone: %s', async (reason, prepare) => {
    prepare();
    expect(await run()).toMatchObject({ code: 10, stderr: expect.stringContaining(reason) });
    expect(world.changes).toEqual([]);
  });
});
