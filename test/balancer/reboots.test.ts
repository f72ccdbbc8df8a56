/** Machines outside a cluster that back each other up have no runbook, and reboot on different days. */
import { ClusterApp } from 'kvorum';
import { BalancerPrograms, KeepalivedEndpoint, KeepalivedService, VirtualAddress } from 'kvorum/balancer';
import { EtcdVersion, ExternalEtcd, MemberForm } from 'kvorum/etcd';
import { MachineConfig, MachineOs, UpdateReboots } from 'kvorum/machine';
import type { IMachine, MachineConfigProps } from 'kvorum/machine';

import { toYaml } from '../../lib/core/output/yaml';
import { ENDPOINT, hosts, kubeadm, lab } from '../kubeadm/clusters';
import { rebootsOf } from '../machine/reboots';

const FEDORA = MachineOs.fedoraCoreOs({ ignition: '2.20.0' });
const FLATCAR = MachineOs.flatcar({ release: '4230.2.0' });
const programs = BalancerPrograms.container('registry.example.com/balancer:2.8.5');
const machines = (count: number) =>
  Array.from({ length: count }, (_, i) => ({ name: `m${i}`, address: `10.0.0.2${i}` }));

/** Each machine is in an app of its own, so none can know the windows of the others. */
function balancers(count: number, props: MachineConfigProps): readonly MachineConfig[] {
  const virtual = new VirtualAddress({ cluster: 'lab', address: '10.0.0.100', hosts: machines(count) });
  return machines(count).map(({ name }) => {
    const parts = [...(props.parts ?? []), new KeepalivedService({ keepalived: virtual.keepalived(name), programs })];
    return new MachineConfig(ClusterApp.forTesting(), name, { ...props, parts });
  });
}

describe('the hosts of a virtual address', () => {
  test.each<MachineConfigProps>([{ os: FEDORA }, { os: FLATCAR }])('take turns on $os.name', (props) => {
    expect(balancers(3, props).map(rebootsOf)).toEqual(['Mon 01:00', 'Tue 01:00', 'Wed 01:00']);
  });

  test('have the window in the base of a layered config', () => {
    expect(balancers(2, { os: FEDORA, form: 'layered' }).map(rebootsOf)).toEqual(['Mon 01:00', 'Tue 01:00']);
  });

  test.each(['never', 'always'] as const)('can reboot %s', (window) => {
    expect(balancers(2, { os: FEDORA, parts: [new UpdateReboots({ window })] }).map(rebootsOf)).toEqual([
      window,
      window,
    ]);
  });

  test('need no window if there is only one', () => {
    expect(balancers(1, { os: FEDORA }).map(rebootsOf)).toEqual(['always']);
  });

  test('reboot only in runbooks if they are masters', () => {
    const endpoint = new KeepalivedEndpoint({ ...ENDPOINT, on: 'masters', virtualIp: '10.150.0.160', programs });
    const made = lab(ClusterApp.forTesting(), kubeadm(), { infrastructure: hosts({ os: FEDORA }), endpoint });
    expect(new Set(made.machines.map(rebootsOf))).toEqual(new Set(['never']));
  });
});

describe('the members of an external etcd', () => {
  const image = 'registry.k8s.io/etcd:3.6.6-0';
  const membersOf = (count: number) =>
    new ExternalEtcd({
      version: EtcdVersion.V3_6,
      token: 'lab-etcd',
      members: machines(count),
      form: MemberForm.staticPod({ image }),
    }).members;
  const rebootsWith = (bind: (machine: IMachine) => void): string =>
    rebootsOf(new MachineConfig(ClusterApp.forTesting(), 'm', { os: FLATCAR, parts: [{ name: 'etcd', bind }] }));

  test('take turns, as units or as static Pods', () => {
    const members = membersOf(3);
    const asUnits = members.map((member) =>
      rebootsWith((machine) =>
        machine.addButane({
          systemd: { units: [{ name: 'etcd.service', contents: member.systemdUnit('/opt/bin/etcd') }] },
        }),
      ),
    );
    const asPods = members.map((member) =>
      rebootsWith((machine) =>
        machine.addFile({ path: '/etc/kubernetes/manifests/etcd.yaml', contents: toYaml(member.staticPod(image)) }),
      ),
    );
    expect(asUnits).toEqual(['Mon 01:00', 'Tue 01:00', 'Wed 01:00']);
    expect(asPods).toEqual(asUnits);
  });

  test('are the only other machines that get a window', () => {
    expect(rebootsWith((machine) => machine.addFile({ path: '/etc/etcd.yaml', contents: 'name: a\n' }))).toBe('always');
  });
});
