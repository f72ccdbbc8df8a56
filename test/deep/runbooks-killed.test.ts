/** Twelve runs of runbooks on real etcds, killed at random moments. The chain of the conformance suite kills them between steps. */
import { Operation } from 'kvorum/operations';

import { Mulberry } from '../conformance/mulberry';
import { expectWhole, scriptOf } from '../conformance/runbooks/runbooks-on-etcd';
import { EtcdHosts, HOSTS } from '../judges/etcd/etcd-hosts';
import { SEED } from '../support/seed';

const THREE = HOSTS.slice(0, 3);
const NAMES = THREE.map(({ name }) => name);

/** The longest time until a run is killed, in ms. Undisturbed ones take 5 to 50 s. */
const LONGEST = 12_000;
const KILLS = 3;

/** Kills a run several times, lets it finish, and runs it once more, which changes nothing. Returns the number of kills. */
async function operate(
  hosts: EtcdHosts,
  random: Mulberry,
  operation: Operation,
  masters: number,
  lost = '',
): Promise<number> {
  const path = hosts.write(operation.name, scriptOf(operation, hosts.shape(masters)));
  const args = lost === '' ? [] : ['--dead', lost];
  let kills = 0;
  for (; kills < KILLS; kills += 1) {
    let killing: Promise<void> | undefined;
    const timer = setTimeout(() => (killing = hosts.killRun(path)), random.below(LONGEST));
    const { code, stdout, stderr } = await hosts.operate(path, args, lost).finally(() => clearTimeout(timer));
    // A late kill must not hit the next run.
    await killing;
    if (code === 0) break;
    // A run that was killed has no exit code of its own.
    if (code !== null && code < 128) throw new Error(`${operation.name}: ${code}\n${stdout}${stderr}`);
  }
  expect(await hosts.operate(path, args, lost)).toMatchObject({ code: 0 });
  const { code, stdout } = await hosts.operate(path, args, lost);
  const summary =
    lost === '' ? 'Nothing in the cluster had to be changed.' : `${lost} works: there is nothing to replace.`;
  expect([code, stdout]).toEqual([0, expect.stringContaining(summary)]);
  return kills;
}

async function live(hosts: EtcdHosts, random: Mulberry): Promise<void> {
  const newMachine = async (name: string): Promise<void> => {
    await hosts.install(name);
    await hosts.boot(name);
  };
  await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
  for (const name of NAMES.slice(1)) await newMachine(name);
  let kills = await operate(hosts, random, Operation.scaleMasters({ to: THREE }), 1);
  await expectWhole(hosts, NAMES);

  const lost = random.pick(NAMES);
  await hosts.powerOff(lost, true);
  await newMachine(lost);
  kills += await operate(hosts, random, Operation.replaceMaster(), 3, lost);
  await expectWhole(hosts, NAMES);

  kills += await operate(hosts, random, Operation.scaleMasters({ to: ['etcd-1'] }), 3);
  await expectWhole(hosts, ['etcd-1']);
  expect(kills).toBeGreaterThan(0);
}

// They wait most of the time.
test.concurrent.each([1, 2, 3, 4])(
  `etcd number %i of KVORUM_SEED=${SEED}`,
  async (number) => {
    const hosts = await EtcdHosts.start('3.6', 1);
    try {
      await live(hosts, new Mulberry(SEED + number));
    } finally {
      await hosts.stop();
    }
  },
  900_000,
);
