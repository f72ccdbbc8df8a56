import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import type { MultiMasterCluster } from 'kvorum';
import { LibvirtHosts } from 'kvorum/libvirt';

import type { WrittenPlan } from '../../lib/changes/written-plan';
import { changeMachines } from '../../lib/libvirt/runbooks/change-machines';
import { KubeadmRunbooks } from '../../lib/kubeadm/runbooks/kubeadm-runbooks';
import { EtcdVersion } from '../../lib/etcd/version';
import { isRefusal } from '../../lib/runbooks/refusal';
import { MASTERS, WORKERS } from '../kubeadm/clusters';
import { cloudCluster, ON_LIBVIRT } from '../machine/cloud-clusters';
import { codesOf, errorOf } from '../support/errors';
import { freshFolder } from '../support/folders';
import type { Props } from './clusters';
import { clusterOf, filesOf, hypervisors, masters, placesOf, workers } from './clusters';

const folder = freshFolder();
const BASE: Props = { hypervisors: hypervisors(4) };
const lockOf = (changes: Props): string =>
  filesOf(clusterOf({ ...BASE, ...changes }, { runbooks: false }))['shape.json']!;
const LOCK = lockOf({});

function changed(changes: Props, text = LOCK): MultiMasterCluster {
  const lock = join(folder(), 'kvorum.lock.json');
  writeFileSync(lock, text);
  return clusterOf({ ...BASE, ...changes }, {}, ClusterApp.forTesting({ lock }));
}

/** The rows of the plan. Each runbook that they name has a script. */
function rowsOf(files: Readonly<Record<string, string>>): readonly string[] {
  const { changes, runbooks } = JSON.parse(files['plan.json']!) as WrittenPlan;
  for (const [name, hash] of Object.entries(runbooks)) expect(files[`runbooks/${name}.sh`]).toContain(`plan=${hash}`);
  return changes.map(({ subject, property = '-', effect, runbook }) => `${subject} ${property}: ${runbook ?? effect}`);
}

const each = (role: string, row: string): string[] => [1, 2, 3].map((i) => `machine ${role}0${i} ${row}`);
// The config of a host has the label of its zone.
const ZONES = ['machine master02 -: new machines only', 'machine worker02 -: new machines only'];
const withNode4 = (state: 'leaving' | 'lost'): Props => ({
  hypervisors: hypervisors(4).map((one) => (one.name === 'node4' ? { ...one, state } : one)),
});

it.each<[string, Props, readonly string[]]>([
  [
    'the order of the hypervisors',
    { hypervisors: hypervisors(5).toReversed() },
    ['lab/libvirt/apply.sh -: in place', 'lab/libvirt/prepare-hypervisor.sh -: in place'],
  ],
  ['memory', masters({ memory: 6144 }), each('master', 'memory: change-machines')],
  ['a larger disk', workers({ rootDiskSize: 40 }), each('worker', 'rootDiskSize: change-machines')],
  ['another disk', workers({ extraDisks: { data: 5 } }), each('worker', 'extraDisks.data: change-machines')],
  ['the image', { image: { file: 'new.qcow2', sha256: 'a'.repeat(64) } }, ['libvirt image: new machines only']],
  ['replacing', { replacing: 'worker01' }, ['libvirt replacing: replaces nodes']],
  ['retired', { retired: ['worker04'] }, ['libvirt retired: adds or removes nodes']],
  [
    'a hypervisor that leaves',
    withNode4('leaving'),
    ['machine master02 hypervisor: change-machines', 'machine worker02 hypervisor: change-machines', ...ZONES],
  ],
  [
    'a lost hypervisor',
    withNode4('lost'),
    ['machine master02 hypervisor: replace-master', 'machine worker02 hypervisor: replaces nodes', ...ZONES],
  ],
])('the plan shows the effect of %s, and nothing once it is accepted', (_, changes, rows) => {
  const files = filesOf(changed(changes));
  expect(rowsOf(files)).toEqual(rows);
  const accepted = filesOf(changed(changes, files['shape.json']));
  expect([rowsOf(accepted), accepted['runbooks/change-machines.sh']]).toEqual([[], undefined]);
});

it('a hardware change does not hide a config change', () => {
  const rows = rowsOf(filesOf(changed({ ...masters({ cores: 4 }), dns: ['10.150.0.2'] })));
  expect(rows.filter((row) => row.includes('master01'))).toEqual([
    'machine master01 cores: change-machines',
    'machine master01 -: new machines only',
  ]);
});

it.each<[string, Props, Props]>([
  ['etcdDiskSize', {}, masters({ etcdDiskSize: 9 })],
  ['extraDisks.data', workers({ extraDisks: { data: 5 } }), {}],
  ['prefix', {}, { prefix: 'other' }],
  ['pool', {}, { pool: { name: 'fast', path: '/srv/fast' } }],
  ['mac', {}, { hosts: { master01: { mac: '52:54:00:00:00:01' } } }],
])('a running cluster refuses the change of %s', (property, before, after) => {
  expect(errorOf(() => filesOf(changed(after, lockOf(before)))).all.map((error) => error.property)).toContain(property);
});

it('hosts keep their names and hypervisors when an earlier host leaves, which is retired only afterwards', () => {
  const fewer = workers({ addresses: ['10.150.0.172', '10.150.0.173'] });
  const cluster = changed(fewer);
  expect(placesOf(cluster)).toMatch(/master03@node5 worker02@node4 worker03@node5$/);
  const files = filesOf(cluster);
  expect(rowsOf(files)).toContain('host worker01 -: remove-nodes');
  expect(codesOf(() => changed({ ...fewer, retired: ['worker01'] }))).toEqual(['KV7508']);
  expect(placesOf(changed({ retired: ['worker01'] }, files['shape.json']))).toContain('worker04@node3');
});

it('a hypervisor can be removed from the program only if the lock has no host on it', () => {
  expect(codesOf(() => changed({ hypervisors: hypervisors(4).slice(1) }))).toEqual(['KV7509', 'KV7509']);
  expect(codesOf(() => changed({ hypervisors: hypervisors(3) }))).toEqual([]);
});

it('the journal of one change does not count for another', () => {
  const [first, second] = [6144, 8192].map((memory) => filesOf(changed(masters({ memory })))['plan.json']!);
  expect((JSON.parse(first!) as WrittenPlan).runbooks).not.toEqual((JSON.parse(second!) as WrittenPlan).runbooks);
});

describe('the runbook change-machines', () => {
  const cluster = {
    kubernetes: '1.34',
    etcd: EtcdVersion.V3_6,
    endpoint: 'api:8443',
    masters: MASTERS,
    workers: WORKERS,
  };
  const hosts = [...MASTERS, ...WORKERS].map(({ name }) => name);
  const machines = {
    hosts,
    moves: new Map([
      ['master01', 'kvm-1'],
      ['worker01', 'kvm-2'],
    ]),
    table: '',
  };

  it.each([
    ['three masters', {}],
    ['one master', { masters: MASTERS.slice(0, 1) }],
    ['an external etcd', { externalEtcd: ['https://10.0.0.20:2379'] }],
  ])('is proven for %s', (_, more) => {
    const runbooks = new KubeadmRunbooks({ ...cluster, ...more });
    expect(runbooks._plan(changeMachines(runbooks._cluster, machines))).toHaveProperty('operation', 'change-machines');
  });

  it.each(['backup', 'works-master01', 'works-master03', 'uncordon-worker01'])(
    'is refused without the step %s',
    (id) => {
      const runbooks = new KubeadmRunbooks(cluster);
      const procedure = changeMachines(runbooks._cluster, machines);
      expect(isRefusal(runbooks._plan({ ...procedure, steps: procedure.steps.filter((step) => step.id !== id) }))).toBe(
        true,
      );
    },
  );
});

it('on Debian, the network is recorded although no machine config file contains it', () => {
  const debian = (changes: Props, app: ClusterApp) =>
    filesOf(cloudCluster(app, new LibvirtHosts({ ...ON_LIBVIRT, ...changes })));
  const lock = join(folder(), 'kvorum.lock.json');
  writeFileSync(lock, debian({}, ClusterApp.forTesting())['shape.json']!);
  expect(rowsOf(debian({ dns: ['10.150.0.2'] }, ClusterApp.forTesting({ lock })))).toEqual([
    ...each('master', 'network: new machines only'),
    'machine worker01 network: new machines only',
  ]);
});
