/** What status.sh says when the etcd members disagree. It gives up a member only with evidence. */
import { readFileSync } from 'node:fs';

import { kubeadmShape } from '../../shapes';
import { MANIFESTS } from './status-hosts';
import { StoredHosts } from './stored-hosts';

const [FIRST, SECOND, THIRD] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const SHAPE = kubeadmShape(3);
let world: StoredHosts;
beforeEach(() => (world = new StoredHosts(SHAPE)));
afterEach(() => world.end());

const member = (n: number): string =>
  `a${n}, started, master-${n}, https://10.0.0.${n}:2380, https://10.0.0.${n}:2379, false\n`;
const ALL = member(1) + member(2) + member(3);

/** The first master is a cluster of its own. The other two have the cluster ID 42 and the revision 4530. */
function split(id: number, revision: number): void {
  world.keep(`members-${FIRST}`, member(1));
  world.keep('members', member(2) + member(3));
  world.write(FIRST, 'fields', `"ClusterID" : ${id}\n"Revision" : ${revision}\n`);
}

async function findings(): Promise<readonly string[]> {
  return (await world.look()).stdout.match(/^! .*/gm) ?? [];
}

describe('with two clusters', () => {
  test('it shows both, and names the empty one', async () => {
    split(42, 370);
    world.write(FIRST, 'is-empty');
    const [only, ...others] = await findings();
    expect(only).toMatch(/master-1: 1 members, revision 370, 190 keys, kube-system UID 2{8}-\S+; /);
    expect(only).toMatch(/master-2 master-3: 2 members, revision 4530, 640 keys, kube-system UID 1{8}-/);
    expect(only).toMatch(/Keep master-2 master-3: .* empty directory.* Power off master-1 without erasing/);
    expect([others, only!.includes('recover-quorum')]).toEqual([[], false]);
  });

  test('it keeps the side that recover-quorum has made, although the other is larger', async () => {
    split(7, 100);
    world.write(FIRST, 'var/lib/kvorum/recovered', '7\n');
    expect(await findings()).toEqual([
      expect.stringMatching(/Keep master-1: recover-quorum has kept this side\. Power off master-2 master-3 /),
    ]);
  });

  test('it keeps the majority if that is also ahead', async () => {
    split(42, 4000);
    expect(await findings()).toEqual([expect.stringMatching(/Keep master-2 master-3: .* Power off master-1 /)]);
  });

  test.each([
    ['the minority is ahead', 42, 9000],
    ['one side was restored by hand, and an older recovery has left its mark', 7, 100],
  ])('it advises nothing destructive if %s', async (_, id, revision) => {
    split(id, revision);
    world.write(FIRST, 'var/lib/kvorum/recovered', '6\n');
    const lines = await findings();
    expect(lines).toEqual([expect.stringMatching(/so remove nothing\. .* > master-1\.db; .* > master-2\.db$/)]);
    expect(lines[0]).not.toMatch(/Power off|replace-master/);
  });
});

test('no master is given up on the word of an empty cluster', async () => {
  split(42, 370);
  world.write(FIRST, 'is-empty');
  for (const address of [SECOND, THIRD]) world.power(address, false);
  const lines = await findings();
  expect(lines[0]).toMatch(/^! etcd on master-1 has started a new, empty cluster\. Your data can only be on master-2 /);
  expect(lines.join('\n')).not.toMatch(/replace-master|recover-quorum|no longer an etcd member/);
});

test('the advice to replace a master shows where the data is', async () => {
  world.power(THIRD, false);
  expect(await findings()).toEqual([expect.stringContaining('The data is safe on master-1 master-2 (revision 4530).')]);
});

describe('with different data', () => {
  test('the member that differs from the majority is replaced', async () => {
    world.write(SECOND, 'hash', '555');
    await world.expectVerdict(4, [
      [
        'master-2: its etcd data differs from that of the majority',
        "/etc/kubernetes/'. Then replace it. The data is safe on master-1 master-3 (revision 4530). ./replace-master.sh --dead master-2",
      ],
    ]);
  });

  test('none is replaced if all differ', async () => {
    world.write(SECOND, 'hash', '555');
    world.write(THIRD, 'hash', '666');
    await world.expectVerdict(4, [['the etcd members have different data at revision 4530', './status.sh --report']]);
  });

  test('an alarm names its master', async () => {
    world.keep('alarms', 'memberID:13 alarm:CORRUPT \n');
    await world.expectVerdict(4, [
      ['master-3: etcd has found the data of this member corrupt', './replace-master.sh --dead master-3'],
    ]);
  });
});

describe('a learner that nobody has planned', () => {
  const LEARNER = 'f00d, unstarted, , https://10.0.0.9:2380, , true\n';
  beforeEach(() => world.keep('members', ALL + LEARNER));

  test('is removed by its ID, also while etcd is slow', async () => {
    world.keep('took', '400ms\n');
    expect((await findings())[0]).toMatch(
      /^! etcd member f00d at 10\.0\.0\.9 .* a learner that has never started.* \.\/remove-etcd-member\.sh --id f00d --fixes etcd-member-unplanned:f00d$/,
    );
  });

  test('is left to a runbook that has not finished', async () => {
    world.keep('scale-masters.journal', '2026-12-22T00:00:00Z begins add-master-4\n');
    await world.expectVerdict(4, [
      ['scale-masters was started', './scale-masters.sh'],
      ['etcd member f00d at 10.0.0.9 is a learner', 'let it finish, or run it again'],
    ]);
  });
});

test('a cut between two masters is named, with its ports, and no recovery is promised', async () => {
  for (const port of [2379, 2380]) world.write(FIRST, `blocked-${THIRD}:${port}`, '28');
  await world.expectVerdict(4, [
    ['master-1 cannot connect to master-3 on port 2379, 2380 (timed out)', "ip -br link'"],
  ]);
});

test.each([
  ['TLS errors that stop are not reported', 3, 0, []],
  ['those that go on are', 4, 4, [['master-1 cannot connect to master-3 on port 2380 (TLS error)', "ip -br link'"]]],
] as const)('%s', async (_name, failures, code, findings) => {
  world.write(FIRST, `flaky-${THIRD}:2380`, '35\n'.repeat(failures));
  await world.expectVerdict(code, findings);
});

describe('SSH connections', () => {
  const connections = (): readonly string[] =>
    readFileSync(world.path('calls'), 'utf8')
      .match(/^ssh .*/gm)!
      .sort();

  test('a healthy cluster needs one to each host', async () => {
    world.isLive = true;
    await world.expectVerdict(0, []);
    expect(connections()).toEqual([FIRST, SECOND, THIRD].map((address) => `ssh ${address}`));
  });

  test('without the first API server, the next master is asked about the objects', async () => {
    world.stop(FIRST, 'kube-apiserver');
    world.keep('list-daemonsets', 'daemon-set kube-system kube-proxy 3 1\ndaemon-set kube-flannel flannel 3 3\n');
    expect((await world.look()).stdout).toContain('--addon kube-proxy --master master-2');
  });
});

test('a port on which nothing listens is not blamed on the network', async () => {
  for (const address of world.addresses) world.write(address, `blocked-${THIRD}:10250`, '7');
  await world.expectVerdict(0, []);
});

test.each([
  [
    'is a note',
    '',
    [
      [
        'master-1: if its etcd data is lost, it will start a new, empty cluster',
        "/etc/kubernetes/manifests/etcd.yaml'",
      ] as const,
    ],
  ],
  ['is gone with the flag', '    - --initial-cluster-state=existing\n', []],
])('the risk of a second cluster %s', async (_, flag, expected) => {
  world.write(FIRST, `${MANIFESTS}/etcd.yaml`, `    - --initial-cluster=master-1=https://${FIRST}:2380\n${flag}`);
  await world.expectVerdict(0, expected);
});
