/** Several masters of five are lost. The hosts are those of the test. */
import { Operation, Plan } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const script = planOf(Operation.replaceMaster(), kubeadmShape(5)).script();
let world: StubHosts;
beforeEach(() => {
  world = new StubHosts(hosts(5));
  for (const address of ['10.0.0.4', '10.0.0.5']) world.power(address, false);
});
afterEach(() => world.end());

const until = (step: string, ...args: readonly string[]): ReturnType<StubHosts['run']> =>
  world.run(script, ['--dead', 'master-4', ...args, '--until', step]);

test('a second, unnamed lost master stops the replacement, and the message explains how to name it', async () => {
  const hint =
    'the member at 10.0.0.5 does not answer. If its master is lost permanently, too, add --lost with its name';
  expect(await until('others')).toMatchObject({ code: 10, stderr: expect.stringContaining(hint) });
});

test('the replacement begins once both lost masters are named', async () => {
  expect(await until('backup', '--lost', 'master-5')).toMatchObject({ code: 0, stderr: '' });
});

test.each([
  ['master-4', '--lost: master-4 is in --dead already'],
  ['master-5,master-9', '--lost: master-9 is not one of master-1 master-2'],
])('--lost %s is rejected', async (lost, reason) => {
  expect(await until('others', '--lost', lost)).toMatchObject({ code: 10, stderr: expect.stringContaining(reason) });
});

test('a working master is not removed from etcd', async () => {
  world.power('10.0.0.5', true);
  const outcome = await world.run(script.replace(' 120 "$lost"', ' 1 "$lost"'), [
    ...['--dead', 'master-4', '--lost', 'master-5', '--until', 'remove-others'],
  ]);
  expect(outcome).toMatchObject({
    code: 10,
    stderr: expect.stringContaining('master-5 is healthy. Rerun this script'),
  });
});

test.each([
  ['master-4', ['master-4', 'master-5'], false],
  ['master-4', ['master-4', 'master-5', 'master-3'], true],
])('replace-master of %s while %j are lost: refused %s', (dead, lost, isRefused) => {
  const plan = Operation.replaceMaster({ dead }).plan(kubeadmShape(5), { dead: lost });
  expect(Plan.isRefusal(plan)).toBe(isRefused);
});

test('with three masters, no second one may be lost', () => {
  expect(planOf(Operation.replaceMaster(), kubeadmShape(3)).script()).not.toContain('--lost');
});
