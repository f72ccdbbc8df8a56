/** The commands for dhctl that Deckhouse runbooks in a cloud print. */
import { Operation } from 'kvorum/operations';
import type { Plan } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { deckhouseShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const SHAPE = deckhouseShape(5, { machines: 'cloud' });
const KUBECTL = `#!/bin/bash
if [ -e "$LAB/no-api" ]; then exit 1; fi
case $* in
  */edition*) printf SE-plus ;;
  */version*) printf v1.76.3 ;;
  *'node master-2 '*) printf 'Unknown 10.0.0.2' ;;
  *'node master-'*) printf 'True 10.0.0.%s' "\${3#master-}" ;;
  *) unknown_command "$@" ;;
esac
`;
const SSH = `#!/bin/bash
if [[ " $* " != *' -G '* ]]; then unknown_command "$@"; fi
echo "ssh $*" >> "$LAB/calls"
printf 'user ubuntu\\nidentityfile ~/.ssh/id_rsa\\nidentityfile ~/.ssh/my key\\n'
if [ "$1" = -J ]; then echo "proxyjump $2"; fi
`;
let world: StubHosts;

beforeEach(() => {
  world = new StubHosts([]);
  world.keep('programs/kubectl', KUBECTL);
  world.keep('programs/ssh', SSH);
  world.keep('home/.ssh/my key', '');
});
afterEach(() => world.end());

const toThree = (): Plan => planOf(Operation.scaleMasters({ to: ['master-1', 'master-2', 'master-3'] }), SHAPE);

/** Types the block of the document that prints the commands for the last master. Only the final check follows it. */
async function printed(plan: Plan, ssh: string): Promise<readonly string[]> {
  const [, block = ''] = [...plan.markdown().matchAll(/commands to type:\n\n```sh\n([^]*?)\n```/g)].at(-2) ?? [];
  const { code, stdout, stderr } = await world.run(block, [], undefined, { KVORUM_SSH: ssh });
  expect([code, stderr]).toEqual([0, '']);
  return stdout.replace(world.path('home'), '~').trim().split('\n');
}

test('the installer commands name the running release and the remaining working masters, in order', async () => {
  expect(await printed(toThree(), 'ssh')).toEqual([
    'docker run --pull=always -it -v ~/.ssh/my\\ key:/tmp/key:ro registry.deckhouse.io/deckhouse/se-plus/install:v1.76.3 bash',
    'dhctl converge --ssh-agent-private-keys=/tmp/key --ssh-user=ubuntu --ssh-host=10.0.0.1 --ssh-host=10.0.0.3',
  ]);
});

test('masters that get new machines are all named', async () => {
  const [, converge = ''] = await printed(planOf(Operation.rebuildMasters(), SHAPE), 'ssh');
  expect(converge.match(/10\.0\.0\.\d/g)).toEqual(['10.0.0.1', '10.0.0.3', '10.0.0.4', '10.0.0.5']);
});

test.each([
  ['gate.example.org', '--ssh-bastion-host=gate.example.org --ssh-bastion-port=22 --ssh-bastion-user=ubuntu'],
  ['me@gate:2222', '--ssh-bastion-host=gate --ssh-bastion-port=2222 --ssh-bastion-user=me'],
])('the bastion %s is passed on', async (bastion, flags) => {
  expect((await printed(toThree(), `ssh -J ${bastion}`))[1]).toContain(flags);
});

test('a command other than ssh is not queried for its settings', async () => {
  const lines = await printed(toThree(), world.path('programs/ssh'));
  expect(lines).toEqual([expect.stringContaining('-v KEY_FILE:'), expect.stringContaining('--ssh-user=USER ')]);
  expect(world.isAsked).toBe(false);
});

test('values that the API does not provide stay as uppercase placeholders', async () => {
  world.keep('no-api', '');
  expect(await printed(toThree(), 'ssh')).toEqual([
    expect.stringContaining('/EDITION/install:VERSION '),
    expect.stringMatching(/ --ssh-host=ADDRESS$/),
  ]);
});
