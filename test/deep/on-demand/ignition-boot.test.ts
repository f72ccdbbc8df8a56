/** apply.sh creates a master of the example on a real libvirtd, Ignition boots it, and its disks are compared with its config. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';

import { LibvirtHosts } from 'kvorum/libvirt';
import type { LibvirtHostsProps } from 'kvorum/libvirt';
import { LoginUser } from 'kvorum/machine';

import { machines } from '../../../examples/kubeadm-libvirt/main';
import { imageOf, LibvirtSite, MASTERS } from '../../conformance/libvirt/libvirt-site';
import { LIBVIRT_JUDGES } from '../../judges/hypervisors';
import { until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';

interface Resource {
  readonly source: string;
  readonly compression?: string;
}

interface Node {
  readonly path: string;
  readonly mode?: number;
  readonly user?: { readonly name: string };
  readonly contents?: Resource;
  readonly append?: readonly Resource[];
}

interface Unit {
  readonly name: string;
  readonly enabled?: boolean;
  readonly contents?: string;
  readonly dropins?: readonly Unit[];
}

interface Config {
  readonly storage: {
    readonly files: readonly Node[];
    readonly directories: readonly Node[];
    readonly disks: readonly { readonly device: string; readonly partitions: readonly { readonly label: string }[] }[];
    readonly filesystems: readonly { readonly path: string; readonly format: string; readonly label: string }[];
  };
  readonly systemd: { readonly units: readonly Unit[] };
  readonly passwd: {
    readonly users: readonly { name: string; groups?: readonly string[]; sshAuthorizedKeys?: readonly string[] }[];
  };
}

/** A command for the machine, and what it has to print. */
type Item = readonly [command: string, output: string];

const LIMIT = 1_500_000;
jest.setTimeout(LIMIT + 300_000);

async function textOf({ source, compression }: Resource): Promise<string> {
  const bytes = Buffer.from(await (await fetch(source)).arrayBuffer());
  return (compression === 'gzip' ? gunzipSync(bytes) : bytes).toString();
}

async function itemsOf({ storage, systemd, passwd }: Config): Promise<readonly Item[]> {
  const items: Item[] = [];
  const owned = ({ path, mode, user }: Node, otherwise: number): Item => [
    `stat -c '%a %U' ${path}`,
    `${(mode ?? otherwise).toString(8)} ${user?.name ?? 'root'}\n`,
  ];
  for (const file of storage.files) {
    const text = (await Promise.all([file.contents ?? [], file.append ?? []].flat().map(textOf))).join('');
    const read = file.contents === undefined ? `tail -c ${Buffer.byteLength(text)}` : 'cat';
    items.push([`${read} ${file.path}`, text], owned(file, 0o644));
  }
  items.push(...storage.directories.map((directory) => owned(directory, 0o755)));
  for (const { device, partitions } of storage.disks) {
    items.push([`lsblk -no PARTLABEL ${device}-part1`, `${partitions[0]!.label}\n`]);
  }
  for (const { path, format, label } of storage.filesystems) {
    items.push([`findmnt -rno FSTYPE,LABEL ${path}`, `${format} ${label}\n`]);
  }
  for (const { name, contents, enabled, dropins = [] } of systemd.units) {
    const path = `/etc/systemd/system/${name}`;
    if (contents !== undefined) items.push([`cat '${path}'`, contents]);
    items.push(...dropins.map((dropin): Item => [`cat '${path}.d/${dropin.name}'`, dropin.contents!]));
    if (enabled !== true) continue;
    // The image has no kubelet and no container runtime, so their units only have a preset.
    if (contents !== undefined) items.push([`systemctl is-enabled '${name}'`, 'enabled\n']);
    else items.push([`grep -cxF 'enable ${name}' /etc/systemd/system-preset/20-ignition.preset`, '1\n']);
  }
  for (const { name, groups = [], sshAuthorizedKeys = [] } of passwd.users) {
    items.push([`id -nG ${name}`, `${[name, ...groups].join(' ')}\n`]);
    for (const key of sshAuthorizedKeys) items.push([`grep -rhxF '${key}' ~${name}/.ssh`, `${key}\n`]);
  }
  return items;
}

describeConformance('a master that Ignition boots', { judges: [...LIBVIRT_JUDGES, 'ignition-image'] }, () => {
  const options =
    '-F none -i key -o BatchMode=yes -o ConnectTimeout=120 -o StrictHostKeyChecking=no -o UserKnownHostsFile=known';
  const ssh = `/usr/bin/ssh ${options} altcos@10.150.0.161 sudo -n bash <<< "$1"`;
  let site: LibvirtSite;
  let props: Partial<LibvirtHostsProps>;

  const guest = (command: string): Promise<string> => site.lab.must(ssh, command);
  const booted = async (): Promise<void> => {
    const isUp = async (): Promise<boolean> => {
      const { stdout } = await site.lab.shell(`sleep 5; ${ssh}`, 'systemctl is-active kvorum-grow-disks');
      return /^(?:active|failed)$/m.test(stdout);
    };
    await until('master01 has booted', isUp, LIMIT);
  };
  const sizes = async (): Promise<readonly number[]> => {
    const table = await guest('df --output=size --block-size=1G / /var/lib/etcd /var/lib/containers');
    return table.split('\n').slice(1).map(Number);
  };

  beforeAll(async () => {
    site = await LibvirtSite.start();
    const key = await site.lab.must("ssh-keygen -q -t ed25519 -N '' -C operator -f key && cat key.pub");
    const user = new LoginUser({ name: 'altcos', admin: true, sshAuthorizedKeys: [key] });
    const image = imageOf(join(judge('ignition-image'), 'image.qcow2'));
    // The simplest CPU is the fastest to emulate.
    props = { image, cpu: 'qemu64', parts: [user, ...machines.parts!.slice(1)] };
    site.synth(props);
    await site.prepareAll();
    await site.applied('--only master01');
    await booted();
  });

  afterAll(() => site.lab.stop());

  it('has every item of its config', async () => {
    const config = JSON.parse(readFileSync(site.path('kvorum.out/lab/hosts/master01/master01.ign'), 'utf8')) as Config;
    expect(Object.keys(config).sort()).toEqual(['ignition', 'passwd', 'storage', 'systemd']);
    expect(Object.keys(config.storage).sort()).toEqual(['directories', 'disks', 'files', 'filesystems']);
    const items = await itemsOf(config);
    const outputs = (
      await guest(items.map(([command]) => `printf '\\0'; ${command} 2>&1`).join('\n') + "\nprintf '\\0'")
    ).split('\0');
    expect(items.map(([command], i) => [command, outputs[i + 1]])).toEqual(items);
    process.stdout.write(`${items.length} items compared\n`);
  });

  it('has its name, its address on the interface that programs can name, and no failed unit', async () => {
    expect(await guest('uname -n')).toBe('master01');
    const address = await guest(`ip -4 -brief address show ${LibvirtHosts.INTERFACE}`);
    expect(address).toMatch(/^lan0 +UP +10\.150\.0\.161\/24$/);
    expect(await guest('ip route show default')).toContain('via 10.150.0.1 dev lan0');
    expect(await guest('systemctl --failed --no-legend --plain')).toBe('');
  });

  it('shuts down, and comes back with its data on another hypervisor: larger, and with an erased config', async () => {
    expect(await sizes()).toEqual([1, 1, 30]);
    await guest('echo kept > /var/lib/etcd/data');
    await site.applied('--erase-configs --only master01 --force');
    const larger = { memory: 5120, rootDiskSize: 3, etcdDiskSize: 2, containerDiskSize: 40 };
    site.synth({ ...props, masters: { ...MASTERS, ...larger }, hosts: { master01: { hypervisor: 'node4' } } });
    await site.applied('--update master01 --force --timeout 900');
    await booted();
    expect([site.lab.volumes('node3'), await site.lab.domains('node4')]).toEqual([[], ['lab-master01']]);
    expect(await guest('cat /var/lib/etcd/data; systemctl --failed --no-legend')).toBe('kept');
    expect(Number(await guest("free --mebi | awk '/^Mem/ { print $2 }'"))).toBeGreaterThan(4096);
    expect(await sizes()).toEqual([3, 2, 40]);
  });
});
