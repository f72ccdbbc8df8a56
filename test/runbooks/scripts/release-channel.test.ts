import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { deckhouseShape, hosts } from '../shapes';
import { StubHosts } from './stub-hosts';

const SCRIPT = planOf(Operation.upgradeDeckhouse({ to: '1.77' }), deckhouseShape(1, { release: '1.76' })).script();
let world: StubHosts;
beforeEach(() => (world = new StubHosts(hosts(1))));
afterEach(() => world.end());

function upgrade(channel: string, release: string): ReturnType<StubHosts['run']> {
  world.override(
    'kubectl',
    `*'get moduleconfig deckhouse '*) printf '${channel}' ;;
*'get deckhousereleases -o name') echo deckhouserelease.deckhouse.io/${release} ;;`,
  );
  return world.run(SCRIPT, ['--until', 'members']);
}

test('without a release channel, the upgrade stops before its first step, and says how to set one', async () => {
  expect(await upgrade('', 'v1.76.3')).toEqual({
    code: 10,
    stdout: '',
    stderr: expect.stringMatching(/has no release channel.*deckhouse: \{ releaseChannel: 'Stable' \}/),
  });
});

test.each([
  ['a release channel', 'Stable', 'v1.76.3'],
  ['a release that was created by hand', '', 'v1.77.1'],
])('with %s, the upgrade starts', async (_, channel, release) => {
  expect(await upgrade(channel, release)).toMatchObject({ code: 0, stdout: expect.stringContaining('ok    members') });
});
