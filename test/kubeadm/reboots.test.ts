/** When the hosts of a cluster reboot for updates of their system. */
import { ClusterApp } from 'kvorum';
import type { ExistingHostsProps, MultiMasterCluster } from 'kvorum';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { MachineOs, SystemdUnit, UpdateReboots } from 'kvorum/machine';
import type { IMachinePart } from 'kvorum/machine';

import { OutputFile } from '../../lib/core/output/output-file';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed } from '../cluster/changed-programs';
import { rebootsOf } from '../machine/reboots';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { hosts, kubeadm, lab, MASTERS, OWN_IMAGE, WORKERS } from './clusters';

const folder = freshFolder();
silentStderr();

const contains = { ...OWN_IMAGE, crio: true, cniPlugins: '/usr/libexec/cni' };
const FLATCAR = MachineOs.flatcar({ release: '4230.2.0', contains });
const FEDORA = MachineOs.fedoraCoreOs({ ignition: '2.20.0', contains });
const ALT = MachineOs.altContainer({ contains: OWN_IMAGE });
const SATURDAY = { day: 'Sat', start: '23:30' } as const;

const cluster = (machines: Partial<ExistingHostsProps>, props: Partial<KubeadmProps> = {}): MultiMasterCluster =>
  lab(ClusterApp.forTesting(), kubeadm(props), { infrastructure: hosts(machines) });
const reboots = ({ machines }: MultiMasterCluster): readonly string[] => machines.map(rebootsOf);

function runbookFile(made: MultiMasterCluster, name: string): string | undefined {
  const file = made.node.tryFindChild('runbooks')!.node.tryFindChild(name);
  return OutputFile.isOutputFile(file) ? String(file._produce()) : undefined;
}

const rebootingHosts = (made: MultiMasterCluster): readonly string[] =>
  runbookFile(made, 'rebooting-hosts.txt')!.match(/^\w+$/gm) ?? [];

describe.each([FLATCAR, FEDORA])('on $name', (os) => {
  test('no host reboots automatically, and the runbooks update them', () => {
    const made = cluster({ os });
    expect(reboots(made)).toEqual(['never', 'never', 'never', 'never']);
    expect(rebootingHosts(made)).toEqual([]);
    expect(runbookFile(made, 'update-hosts.sh')).toMatch(/^step reboots .*worker01 master01 master02 master03/m);
    expect(runbookFile(made, 'status.sh')).toContain('os-update-pending');
    expect(runbookFile(made, 'update-masters.sh')).toBeDefined();
  });

  test('masters with a window are a day apart', () => {
    const made = cluster({ os }, { masterReboots: SATURDAY });
    expect(reboots(made)).toEqual(['Sat 23:30', 'Sun 23:30', 'Mon 23:30', 'never']);
    expect(rebootingHosts(made)).toEqual(['master01', 'master02', 'master03']);
  });

  test('a part overrides the default, also if it is added after the config was read', () => {
    const made = cluster({ os, workers: [{ ...WORKERS[0]!, parts: [new UpdateReboots({ window: 'always' })] }] });
    expect(reboots(made)).toEqual(['never', 'never', 'never', 'always']);
    made.machine('master02').add(new UpdateReboots({ window: SATURDAY }));
    expect(reboots(made)).toEqual(['never', 'Sat 23:30', 'never', 'always']);
    expect(rebootingHosts(made)).toEqual(['master02', 'worker01']);
  });
});

const file = (path: string, contents: string): IMachinePart => ({
  name: 'own',
  bind: (machine) => machine.addFile({ path, contents, overwrite: true }),
});
const enabled = (name: string): IMachinePart => ({
  name: 'own',
  bind: (machine) => machine.addUnit(new SystemdUnit({ name, enabled: true })),
});

test.each<[string, MachineOs, IMachinePart, boolean]>([
  ['a lock in etcd', FLATCAR, file('/etc/flatcar/update.conf', 'REBOOT_STRATEGY=etcd-lock\n'), true],
  ['an enabled locksmithd', FLATCAR, enabled('locksmithd.service'), true],
  ['a lock service', FEDORA, file('/etc/zincati/config.d/55.toml', '[updates]\nstrategy = "fleet_lock"\n'), true],
  ['only a channel', FLATCAR, file('/etc/flatcar/update.conf', 'GROUP=lts\n'), false],
  ['only an enabled download', FLATCAR, enabled('update-engine.service'), false],
  ['only a wariness', FEDORA, file('/etc/zincati/config.d/51.toml', '[identity]\nrollout_wariness = 0.5\n'), false],
])('the default gives way to a strategy of the program: %s', (_, os, part, isOwn) => {
  const made = cluster({ os, workers: [{ ...WORKERS[0]!, parts: [part] }] });
  expect(rebootsOf(made.machine('worker01'))).toBe(isOwn ? 'always' : 'never');
  expect(rebootingHosts(made)).toEqual(isOwn ? ['worker01'] : []);
});

test('ALT Container OS gets a setting only on request', () => {
  expect(reboots(cluster({ os: ALT }))).toEqual(['always', 'always', 'always', 'always']);
  expect(reboots(cluster({ os: ALT }, { masterReboots: 'runbook' }))).toEqual(['never', 'never', 'never', 'always']);
});

test('hosts take turns in a cluster that no runbook can update', () => {
  const made = cluster({ os: ALT, masters: MASTERS.map((host) => ({ ...host, os: FLATCAR })) });
  expect(reboots(made)).toEqual(['Mon 01:00', 'Tue 01:00', 'Wed 01:00', 'always']);
  expect(runbookFile(made, 'update-hosts.sh')).toBeUndefined();
});

test('the plan of a cluster whose hosts reboot at any time names the runbook that ends it', () => {
  const program =
    (...parts: readonly IMachinePart[]): Program =>
    (app) =>
      lab(app, kubeadm({ phase: 'steady' }), { infrastructure: hosts({ os: FLATCAR, parts }) });
  const { text } = changed(program(), adopted(program(new UpdateReboots({ window: 'always' })), folder()));
  expect(text.replace(/\s+/g, ' ')).toContain('update-hosts turns automatic reboots off');
  expect(text).not.toContain('needs a runbook');
});
