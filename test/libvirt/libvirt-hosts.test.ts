import { ClusterApp } from 'kvorum';
import type { MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, KeepalivedEndpoint } from 'kvorum/balancer';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import { ContainerRuntime } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import type { Hypervisor } from 'kvorum/libvirt';
import { BlockDevice, DataDisk, MachineOs } from 'kvorum/machine';

import { laptop, machines } from '../../examples/kubeadm-libvirt/main';
import { ENDPOINT, hosts, kubeadm, OWN_IMAGE } from '../kubeadm/clusters';
import { cloudCluster, ON_LIBVIRT } from '../machine/cloud-clusters';
import { codeAndProperty, codesOf, refusals, sentence } from '../support/errors';
import { findingsOf } from '../support/findings';
import type { Props } from './clusters';
import { clusterOf, filesOf, hypervisors, masters, placesOf, workers } from './clusters';

const [node3, node4, node5] = [hypervisors(3)[0]!, hypervisors(3)[1]!, hypervisors(3)[2]!];
const via = (server: string, i: number): Hypervisor => ({ name: `node${i}`, uri: `qemu+ssh://${server}/system` });
const ownFindings = (cluster: MultiMasterCluster): ReturnType<typeof findingsOf> =>
  findingsOf(cluster.node.root).filter(({ code }) => code.startsWith('KV75'));

describe('hosts', () => {
  it('are spread over the hypervisors, which are their zones', () => {
    const cluster = clusterOf();
    expect(placesOf(cluster)).toBe(
      'master01@node3 master02@node4 master03@node5 worker01@node3 worker02@node4 worker03@node5',
    );
    expect(ownFindings(cluster)).toEqual([]);
  });

  it('are spread around a host that the program places explicitly', () => {
    const cluster = clusterOf({ workers: undefined, hosts: { master03: { hypervisor: 'node3' } } });
    expect(placesOf(cluster)).toBe('master01@node4 master02@node5 master03@node3');
  });

  it('have the same MAC address in their domain, their network and their interface name', () => {
    const files = filesOf(clusterOf({ hosts: { master02: { mac: '52:54:00:AB:CD:EF' } } }, { runbooks: false }));
    expect(files['libvirt/master02.xml']).toContain("<mac address='52:54:00:ab:cd:ef'/>");
    expect(files['hosts/master02/master02.bu']!.match(/MACAddress=52:54:00:ab:cd:ef/g)).toHaveLength(2);
  });

  it('have the labels, taints and kubelet settings of their role, and their own', () => {
    const taints = [{ key: 'example.org/storage', effect: 'NoSchedule' } as const];
    const cluster = clusterOf({
      ...workers({ labels: { tier: 'a' }, taints, kubelet: { maxPods: 50, podPidsLimit: 4096 } }),
      hosts: { worker02: { labels: { gpu: 'yes' }, taints: [], kubelet: { maxPods: 200 } } },
    });
    const files = filesOf(cluster);
    expect(files['hosts/worker01/kubeadm.yaml']).toMatch(/key: example.org\/storage[^]*tier=a,topology/);
    expect(files['hosts/worker02/kubeadm.yaml']).toContain('tier=a,gpu=yes');
    expect(files['hosts/worker02/worker02.bu']).toMatch(/"maxPods": 200,\s+"podPidsLimit": 4096/);
    expect(files['hosts/worker02/kubeadm.yaml']).not.toContain('storage');
    expect(files['hosts/master02/kubeadm.yaml']).not.toMatch(/storage|tier/);
  });

  it("with Flatcar get their config under Flatcar's name, and their disk where containerd needs it", () => {
    const distribution = kubeadm({ runtime: ContainerRuntime.containerd({ version: '1.7.20' }) });
    const cluster = clusterOf(
      {
        os: MachineOs.flatcar({
          release: '3815.2.0',
          contains: { ...OWN_IMAGE, containerd: true, cniPlugins: '/opt/cni/bin' },
        }),
      },
      { distribution, runbooks: false },
    );
    expect(filesOf(cluster)['libvirt/worker01.xml']).toContain("name='opt/org.flatcar-linux/config'");
    expect(cluster.machine('worker01').toButane().storage?.filesystems).toMatchObject([
      { path: '/var/lib/containerd', wipe_filesystem: true },
    ]);
  });

  it('have their container disk at the data folder of containerd', () => {
    const distribution = kubeadm({ runtime: ContainerRuntime.containerd({ version: '1.7.20' }) });
    const props = { ...workers({}), hosts: { worker02: { containerd: { dataDirectory: '/var/data' } } } };
    const cluster = clusterOf(props, { distribution, runbooks: false });
    const disks = ['worker01', 'worker02'].map((name) => cluster.machine(name).toButane().storage?.filesystems);
    expect(disks).toMatchObject([[{ path: '/var/lib/containerd' }], [{ path: '/var/data' }]]);
  });
});

it.each<[string, Props]>([
  ['KV7503 masters.memory', masters({ memory: 2047 })],
  ['KV7503 masters.cores', masters({ cores: 1 })],
  ['KV7504 workers.addresses[0]', workers({ addresses: ['10.150.1.5'] })],
  ['KV7504 workers.addresses[0]', workers({ addresses: ['10.150.0.255'] })],
  ['KV7504 gateway', { gateway: '10.0.0.1' }],
  ['KV7505 workers.addresses[0]', workers({ addresses: ['10.150.0.4'] })],
  ['KV7505 workers.addresses[0]', workers({ addresses: ['10.150.0.161'] })],
  [
    'KV7505 infrastructure.hosts.worker01.mac',
    { hosts: { master01: { mac: '52:54:00:00:00:0a' }, worker01: { mac: '52:54:00:00:00:0A' } } },
  ],
  ['KV7506 hypervisors[1].name', { hypervisors: [node3, { ...node4, name: 'node3' }] }],
  ['KV7506 hypervisors[1].uri', { hypervisors: ['ops@kvm:22', 'root@KVM'].map(via) }],
  ['KV7506 hypervisors[0].nat', { hypervisors: [...laptop, node3] }],
  ['KV7506 hypervisors[0].uplink', { hypervisors: [{ ...node3, uplink: 'br0' }] }],
  ['KV7506 hypervisors', { hypervisors: [{ ...node3, state: 'lost' }] }],
  ['KV7507 hosts.master01.hypervisor', { hosts: { master01: { hypervisor: 'node9' } } }],
  ['KV7507 infrastructure.hosts', { hosts: { 'master-1': {} } }],
  ['KV7507 infrastructure.replacing', { replacing: 'master04' }],
  ['KV7508 infrastructure.retired', { retired: ['worker01'] }],
  ['KV2002 infrastructure.masters', masters({ addresses: ['10.150.0.161'] })],
])('rejects props with %s', (expected, changes) => {
  expect(refusals(() => clusterOf(changes))).toEqual([expected]);
});

it.each<[string, Props]>([
  ['subnet', { subnet: '10.150.0.7/24' }],
  ['image', { image: { file: 'a.qcow2' } }],
  ['image.sha256', { image: { file: 'a.qcow2', sha256: 'abc' } }],
  ['image.url', { image: { url: 'https://user:password@example.org/a.qcow2', sha256: machines.image.sha256 } }],
  ['pool.path', { pool: { name: 'fast', path: '/srv/a,b' } }],
  ['hypervisors[0].uri', { hypervisors: [{ ...node3, uri: 'qemu:///session' }] }],
  ['masters.memory', masters({ memory: 8 })],
  ['masters.extraDisks', masters({ extraDisks: { etcd: 5 } })],
  ['cpu', { cpu: "a'/><b" }],
])('rejects a malformed %s', (property, changes) => {
  expect(refusals(() => clusterOf(changes))).toEqual([expect.stringContaining(` ${property}`)]);
});

it.each<[string, Props]>([
  ['the smallest master', masters({ memory: 2048 })],
  ['a small worker', workers({ memory: 1024, cores: 1, addresses: ['10.150.0.254'] })],
  ['a hypervisor that is the gateway', { gateway: '10.150.0.3' }],
  [
    'a hypervisor in another network',
    { hypervisors: [{ ...node3, uri: 'qemu+ssh://ops@10.140.0.161:22/system' }, node4, node5] },
  ],
  ['hypervisors behind tunnels', { hypervisors: ['gate:2201', 'gate:2202', 'gate'].map(via) }],
  ['hosts to replace and to retire', { replacing: 'worker02', retired: ['worker04'] }],
])('accepts %s', (_, changes) => {
  expect(ownFindings(clusterOf(changes))).toEqual([]);
});

it('BOOT.md explains how to inspect each host, and does not mention libvirt for other hosts', () => {
  expect(filesOf(clusterOf())['BOOT.md']).toContain(
    "virsh -c 'qemu+ssh://root@10.150.0.4/system' screenshot lab-worker02",
  );
  expect(filesOf(clusterOf({}, { infrastructure: hosts() }))['BOOT.md']).not.toContain('libvirt');
});

it('rejects Deckhouse', () => {
  const distribution = new Deckhouse({ release: DeckhouseRelease.DEFAULT });
  expect(codesOf(() => clusterOf({}, { distribution, endpoint: undefined, etcd: undefined }))).toEqual(['KV2205']);
});

it.each([
  [3, hypervisors(2), 'KV7501', '1 of 3 masters: the API would be down'],
  [3, hypervisors(1), 'KV7501', '0 of 3 masters: only a backup'],
  [3, laptop, 'KV7502', '0 of 3 masters: only a backup'],
  [5, hypervisors(4), 'KV7502', '3 of 5 masters: no other could fail'],
  [7, hypervisors(6), 'KV7502', '5 of 7 masters: only 1 more could fail'],
] as const)(
  'reports the impact of losing a hypervisor that several of %i masters share',
  (replicas, list, code, cost) => {
    const addresses = Array.from({ length: replicas }, (_, i) => `10.150.0.${161 + i}`);
    const found = ownFindings(clusterOf({ hypervisors: list, ...masters({ addresses }) }, { replicas }));
    expect(found.map((one) => [one.code, sentence(one)])).toEqual([[code, expect.stringContaining(cost)]]);
  },
);

it.each([
  ['lan0', '10.150.0.160', []],
  ['eth0', '10.150.0.160', ['KV7511 endpoint.interface']],
  ['lan0', '10.150.0.4', ['KV7505 endpoint.virtualIp']],
  ['lan0', '10.150.1.160', ['KV7504 endpoint.virtualIp']],
])('keepalived on %s with %s: %j', (name, virtualIp, expected) => {
  const place = { on: 'masters', interface: name, virtualIp, programs: BalancerPrograms.inImage() } as const;
  const endpoint = new KeepalivedEndpoint({ ...ENDPOINT, ...place });
  expect(ownFindings(clusterOf({}, { endpoint })).map(codeAndProperty)).toEqual(expected);
});

it.each([
  ['virtio-data', []],
  ['virtio-date', ['KV7510 infrastructure.workers.extraDisks']],
  ['scsi-data', ['KV7510 infrastructure.workers.extraDisks']],
])('a DataDisk on %s that is added later: %j', (id, expected) => {
  const cluster = clusterOf(workers({ extraDisks: { data: 100 } }));
  cluster.machine('worker02').add(new DataDisk({ device: BlockDevice.byId(id), mountPoint: '/var/mnt/data' }));
  expect(ownFindings(cluster).map(codeAndProperty)).toEqual(expected);
});

it.each([
  [undefined, 4, ['KV2212 infrastructure.masters.etcdDiskSize']],
  [undefined, 5, []],
  ['8589934592', undefined, ['KV2212 infrastructure.masters.etcdDiskSize']],
  ['8589934592', 17, []],
])('an etcd quota of %s on a disk of %s GiB: %j', (quota, etcdDiskSize, expected) => {
  const distribution = kubeadm({ extraArgs: { etcd: quota === undefined ? {} : { 'quota-backend-bytes': quota } } });
  const found = findingsOf(clusterOf(masters({ etcdDiskSize }), { distribution }).node.root);
  expect(found.filter(({ code }) => code === 'KV2212').map(codeAndProperty)).toEqual(expected);
});

it.each<readonly [string, Props, RegExp]>([
  ['`fwCfgName` on Debian', { fwCfgName: 'opt/a' }, /KV5652 .*fwCfgName/],
  ['an image without a digest', { image: { file: 'a' } }, /sha256.*checksumsUrl/],
])('rejects %s', (_, changes, error) => {
  expect(() => new LibvirtHosts({ ...ON_LIBVIRT, ...changes })).toThrow(error);
});

it('only a system without a serial console, or with the boot loader of a cloud image, gets a screen', () => {
  const screenOf = (files: Readonly<Record<string, string>>) => [
    files['libvirt/master01.xml']!.includes('<video>'),
    / (console|screenshot) lab-master01/.exec(files['BOOT.md']!)?.[1],
  ];
  expect(screenOf(filesOf(clusterOf()))).toEqual([true, 'screenshot']);
  expect(
    screenOf(
      filesOf(
        clusterOf({
          os: MachineOs.flatcar({
            release: '4593.2.5',
            contains: { ...OWN_IMAGE, crio: true, cniPlugins: '/opt/cni/bin' },
          }),
        }),
      ),
    ),
  ).toEqual([false, 'console']);
  expect(screenOf(filesOf(cloudCluster(ClusterApp.forTesting(), new LibvirtHosts(ON_LIBVIRT))))).toEqual([
    true,
    'console',
  ]);
});
