/** KVORUM_SLOW_ETCD_MS sets when status.sh reports etcd as slow. */
import { kubeadmShape } from '../../shapes';
import { StoredHosts } from './stored-hosts';

const SHAPE = kubeadmShape(1);
let world: StoredHosts;
beforeEach(() => (world = new StoredHosts(SHAPE)));
afterEach(() => world.end());

test.each([
  ['', 'took', '299.9ms', false],
  ['', 'took', '300.1ms', true],
  ['5000', 'took', '1.734s', false],
  ['1500', 'took', '1.734s', true],
  ['50', 'took', '50.2ms', true],
  ['5000', 'seconds-per-write', '0.45', false],
  ['50', 'seconds-per-write', '0.125', true],
])('with the threshold %j and %s %s, etcd is slow: %s', async (threshold, file, duration, isSlow) => {
  world.keep(file, `${duration}\n`);
  const { code, stdout } = await world.look([], { KVORUM_SLOW_ETCD_MS: threshold });
  expect([code, stdout.match(/^!.*/gm)]).toEqual(isSlow ? [4, [expect.stringContaining('etcd takes')]] : [0, null]);
});

test.each(['0', '-1', '5001', '0300', '1.5', '300ms', ' 300', '99999999999999999999'])(
  '%j is rejected before any host is contacted',
  async (value) => {
    world.isLive = true;
    expect(await world.look([], { KVORUM_SLOW_ETCD_MS: value })).toEqual({
      code: 5,
      stdout: '',
      stderr: `KVORUM_SLOW_ETCD_MS is "${value}". Set it to a whole number of milliseconds from 1 to 5000, without a unit\n`,
    });
    expect(world.isAsked).toBe(false);
  },
);
