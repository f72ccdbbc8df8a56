import { ClusterApp } from 'kvorum';
import { EtcdConnection } from 'kvorum/etcd';

import { program as kubeadmInCloud } from '../../examples/kubeadm-yandex/main';
import type { Loss } from '../../lib/picture/losses';
import { kvorum } from '../cli/kvorum';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed, edit } from '../cluster/changed-programs';
import { inCloud } from '../cluster/deployed-programs';
import { byHand } from '../kubeadm/existing-clusters';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { behind, etcdIn, inRacks, withArbiter, withExternal } from './clusters';

const folder = freshFolder();
silentStderr();

function graphOf(program: Program, ...options: readonly string[]): string {
  const app = ClusterApp.forTesting();
  program(app);
  app.synth();
  return kvorum('graph', '--output', app.kvorumOutdir, ...options).out;
}

const NO_SPARE = 'serves without a spare';

it.each<readonly [string, Program, Readonly<Record<string, string>>]>([
  ['one master', inRacks('a'), { 'master-0': 'gone', 'worker-0': 'serves', 'rack-b': 'serves' }],
  ['three racks', inRacks('abc'), { 'master-0': NO_SPARE, 'rack-a': NO_SPARE, '2 etcd members at once': 'no quorum' }],
  ['two racks', inRacks('aab'), { 'rack-a': 'no quorum', 'rack-b': NO_SPARE }],
  ['one rack', inRacks('aaa'), { 'master-0': NO_SPARE, 'rack-a': 'gone' }],
  [
    'five masters',
    inRacks('aabbc'),
    { 'master-0': 'serves', 'rack-a': NO_SPARE, 'rack-c': 'serves', '3 etcd members at once': 'no quorum' },
  ],
  ['an arbiter', withArbiter, { 'master-0': NO_SPARE, 'arbiter-0': NO_SPARE }],
  ['masters that dhctl makes', inCloud(), { 'prod-master-0': NO_SPARE, 'ru-central1-d': NO_SPARE }],
  ['a cloud balancer', kubeadmInCloud, { 'cloud load balancer': 'serves its nodes only' }],
  ['an external etcd', behind('lb-0', 'lb-1'), { 'master-0': 'serves', '10.0.0.41': NO_SPARE, 'lb-0': NO_SPARE }],
  ['its only balancer on a hypervisor', behind('rack-a'), { 'rack-a': 'unreachable' }],
  ['balancers on three hypervisors', behind('rack-a', 'rack-b', 'rack-c'), { 'balancer on rack-a': 'serves' }],
  ['an external etcd in three racks', withExternal(etcdIn('abc')), { 'rack-a': NO_SPARE, 'rack-c': NO_SPARE }],
  ['an external etcd in two racks', withExternal(etcdIn('dde')), { 'rack-c': 'serves', 'rack-d': 'no quorum' }],
  [
    'an external etcd behind a balancer',
    withExternal(etcdIn('abc', 'etcd.example.org')),
    { '10.0.0.41': NO_SPARE, 'etcd.example.org': 'unreachable' },
  ],
  [
    'the URL of only one member',
    withExternal(
      new EtcdConnection({
        endpoints: ['https://[fd00::1]:2379'],
        members: [1, 2, 3].map((i) => ({ address: `fd00::${i}` })),
      }),
    ),
    { 'fd00::1': 'unreachable', 'fd00::2': NO_SPARE },
  ],
  [
    'both balancers in one rack',
    withExternal(
      etcdIn('abc'),
      ['lb-0', 'lb-1'].map((name) => ({ name, zone: 'rack-a' })),
    ),
    { 'lb-0': NO_SPARE, 'rack-a': 'unreachable', 'rack-b': NO_SPARE },
  ],
  [
    'a master as its endpoint',
    byHand({ controlPlaneEndpoint: '10.0.0.10' }),
    { 'cp0.example.org': 'unreachable', 'cp1.example.org': NO_SPARE },
  ],
])('a cluster with %s after a loss', (_, program, outcomes) => {
  const [{ losses }] = JSON.parse(graphOf(program, '--json')) as [{ readonly losses: readonly Loss[] }];
  expect(Object.fromEntries(losses.map(({ name, outcome }) => [name, outcome]))).toMatchObject(outcomes);
});

it("makes no claims about zones while a host's zone is unknown", () => {
  expect(graphOf(behind('lb-0', 'lb-1'))).not.toContain('zone rack-');
  expect(graphOf(byHand())).toContain('no zone is known: cp0.example.org');
  expect(graphOf(inRacks('abc'))).not.toContain('no zone is known');
});

it('fault tolerance is in the plan if a change affects it', () => {
  const lock = adopted(behind('lb-0', 'lb-1'), folder());
  expect(changed(behind('lb-0'), lock).text).toContain(
    `prod after the loss of one balancer: ${NO_SPARE} -> unreachable\n`,
  );
  expect(changed(behind('lb-0', 'lb-2'), lock)).toMatchObject({
    code: 2,
    text: expect.not.stringContaining('after the loss'),
  });
});

it('keeps the zones of an external etcd in the lock', () => {
  const lock = adopted(withExternal(etcdIn('abc')), folder());
  expect(changed(withExternal(etcdIn('aab'), [{ name: 'lb-0', zone: 'rack-b' }]), lock).text).toContain(
    `prod after the loss of one zone: ${NO_SPARE} -> no quorum\n`,
  );
});

describe.each<readonly [string, Program, Program, string, string]>([
  [
    'an external member',
    withExternal(etcdIn('abc')),
    withExternal(etcdIn('abb')),
    'etcd member 10.0.0.43 zone rack-c -> rack-b',
    'no quorum',
  ],
  [
    'a balancer host',
    withExternal(etcdIn('abc'), balancersIn('rack-a', 'rack-b')),
    withExternal(etcdIn('abc'), balancersIn('rack-a', 'rack-a')),
    'balancer lb-1 zone rack-b -> rack-a',
    'unreachable',
  ],
  ['a master', inRacks('abc'), inRacks('abb'), 'master master-2 zone rack-c -> rack-b', 'no quorum'],
])('changing only the zone of %s', (_, before, after, row, outcome) => {
  it.each([[[]], [['--ordinary']]])('is in the plan until it is accepted %j', (options) => {
    const lock = adopted(before, folder());
    const { code, text, app } = changed(after, lock);
    expect(code).toBe(2);
    expect(text.replace(/ +/g, ' ')).toContain(`~ ${row}`);
    expect(text).toContain(`prod after the loss of one zone: ${NO_SPARE} -> ${outcome}\n`);
    expect(kvorum('accept', ...options, '--lock', lock, '--output', app.kvorumOutdir).out).toContain(row);
    expect(changed(after, lock).code).toBe(0);
    expect(changed(before, lock).text).toContain(`one zone: ${outcome} -> ${NO_SPARE}\n`);
  });

  it('is accepted while another change stays pending', () => {
    const lock = adopted(before, folder());
    // A file that the lock has, and whose removal somebody has to look at.
    edit(lock, (text) => text.replace('"objects": {', '"objects": {"file/prod/files/haproxy.cfg": "000000000000",'));
    kvorum('accept', '--ordinary', '--lock', lock, '--output', changed(after, lock).app.kvorumOutdir);
    const { text } = changed(after, lock);
    expect(text).toContain('haproxy.cfg');
    expect(text).not.toContain('zone');
  });
});

function balancersIn(...zones: readonly string[]): readonly { readonly name: string; readonly zone: string }[] {
  return zones.map((zone, i) => ({ name: `lb-${i}`, zone }));
}
