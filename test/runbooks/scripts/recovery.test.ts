/** What happens before a second cluster is made of what is left of the first. The hosts are those of the test. */
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const PEER = 'etc/kubernetes/pki/etcd/peer.crt';
const script = planOf(Operation.recoverQuorum(), kubeadmShape(3)).script();
const TO_THE_FENCE = ['--until', 'fence'];
let world: StubHosts;

beforeEach(() => {
  world = new StubHosts(hosts(3));
  for (const address of ['10.0.0.2', '10.0.0.3']) world.power(address, false);
});
afterEach(() => world.end());

const answerAt = (meanwhile: () => void): ReturnType<StubHosts['run']> =>
  world.run(script, TO_THE_FENCE, { after: 'Type prod', line: 'prod', meanwhile });

test('the recovery continues if quorum is still lost', async () => {
  const outcome = await answerAt(() => undefined);
  expect(outcome.code).toBe(0);
  expect(outcome.stdout).toContain('ok    lost: Quorum is still lost\nok    fence:');
});

test('nothing is changed if quorum returns during the prompt', async () => {
  const outcome = await answerAt(() => ['10.0.0.2', '10.0.0.3'].forEach((address) => world.power(address, true)));
  expect(outcome).toMatchObject({ code: 10, stderr: expect.stringContaining('etcd has quorum again') });
  expect([world.changes, world.read('10.0.0.1', 'var/lib/kvorum/recovery')]).toEqual([[], undefined]);
});

test('nothing is changed if a master that had to stay powered off comes back', async () => {
  world.remove('disks/10.0.0.2/etcd');
  const outcome = await answerAt(() => world.power('10.0.0.2', true));
  expect(outcome).toMatchObject({ code: 10, stderr: expect.stringContaining('it is reachable again') });
  expect(world.changes).toEqual([]);
});

describe('masters that are unreachable because of their certificates', () => {
  const ended = (): void => {
    world.addCertificates();
    for (const address of world.addresses) {
      world.power(address, true);
      world.write(address, PEER, 'ended');
      world.write(address, 'certificates-have-ended');
    }
  };

  test.each([[[]], [['--survivor', 'master-1']]])('are left alone with the options %j', async (args) => {
    ended();
    const outcome = await world.run(script, [...args, ...TO_THE_FENCE], { after: 'Type prod', line: 'prod' });
    expect(outcome.code).toBe(10);
    expect(outcome.stderr).toMatch(
      /a certificate on master-1 has expired.*peer\.crt\. \.\/renew-certificates\.sh renews them/,
    );
    expect(world.changes).toEqual([]);
  });

  test('get new ones from the suggested runbook, and etcd responds again', async () => {
    ended();
    const renewal = planOf(Operation.renewCertificates(), kubeadmShape(3)).script();
    const renewed = (): readonly string[] => world.changes.filter((line) => line.includes('certificates')).sort();
    expect((await world.run(renewal, ['--until', 'members'])).code).toBe(0);
    expect(renewed()).toEqual(world.addresses.map((address) => `${address}: new certificates`));
    // Once is enough.
    expect((await world.run(renewal, ['--until', 'members'])).code).toBe(0);
    expect(renewed()).toHaveLength(3);
  });

  test('are distinguished from lost quorum with valid certificates', async () => {
    world.write('10.0.0.1', PEER, 'good');
    expect((await answerAt(() => undefined)).code).toBe(0);
  });
});

describe('replace-master', () => {
  const replace = planOf(Operation.replaceMaster(), kubeadmShape(3)).script();
  const DEAD = ['--dead', 'master-3'];
  const NOTHING = 'master-3 works: there is nothing to replace.\n';

  test('leaves a working master alone', async () => {
    world.power('10.0.0.2', true);
    world.power('10.0.0.3', true);
    expect(await world.run(replace, DEAD)).toMatchObject({ code: 0, stdout: NOTHING, stderr: '' });
    expect(world.changes).toEqual([]);
  });

  test.each([
    ['has not ended', '', false],
    ['has ended', 'END 0123\n', true],
  ])('continues with the new machine when an earlier run %s', async (_, end, isLeft) => {
    world.power('10.0.0.2', true);
    world.power('10.0.0.3', true);
    world.keep(
      'runbook.journal',
      `format 1\n2026-03-01T10:00:00Z replace-master 0123\n2026-03-01T10:00:00Z begins join\n${end}`,
    );
    const { stdout } = await world.run(replace, [...DEAD, '--until', 'others']);
    expect(stdout === NOTHING).toBe(isLeft);
  });

  test("names the newer kubeconfig if the operator's has expired", async () => {
    world.power('10.0.0.2', true);
    world.keep('home/.kvorum/prod.conf', 'current-context: prod\n');
    world.keep(
      'old',
      '#!/bin/bash\ncase " $* " in *" get "*) echo "You must be logged in" >&2 && exit 1 ;; esac\nexec kubectl "$@"\n',
    );
    const script = replace.replace('right_kubectl 120 ', 'right_kubectl 1 ');
    const { stderr } = await world.run(script, [...DEAD, '--until', 'kubectl'], undefined, {
      KVORUM_KUBECTL: `bash ${world.path('old')}`,
    });
    expect(stderr).toMatch(
      /You must be logged in\. If your kubeconfig has expired, run: export KUBECONFIG=.*prod\.conf/,
    );
  });

  test('does not continue with a failed disk', async () => {
    world.power('10.0.0.2', true);
    world.write('10.0.0.3', 'var/lib/etcd/.read-only');
    world.remove('disks/10.0.0.3/etcd');
    world.power('10.0.0.3', true);
    const { stdout } = await world.run(replace, [...DEAD, '--check']);
    expect(stdout).toMatch(
      /todo {2}machine: .*\/var\/lib\/etcd is read-only because its disk has failed\. Replace the disk or the machine/,
    );
  });

  test('checks which cluster kubectl uses before removing the member', async () => {
    world.power('10.0.0.2', true);
    world.chooseContext('stage');
    const { stdout } = await world.run(replace, [...DEAD, '--check']);
    expect(stdout).toMatch(/kubectl: [^]*remove: /);
  });
});
