import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { HostNetwork, MachineOs, NetworkDevice } from 'kvorum/machine';
import type { IMachinePart } from 'kvorum/machine';

import { inNamespaces } from '../../judges/balancer';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { configWith } from '../../machine/machines';
import { newFolder, removeFolder } from '../../support/folders';

const MAC = '52:54:00:96:00:a1';
const bond = NetworkDevice.bond({ name: 'bond0', ports: ['eth1', 'eth2'] });
const lan = new HostNetwork({
  ...{ name: 'lan', mac: MAC, addresses: ['10.0.0.5/24', 'fd00::5/64'], acceptRa: false, mtu: 1400 },
  ...{ gateway: '10.0.0.1', ipv6Gateway: 'fe80::1', dns: ['10.0.0.1', 'fd00::1'], searchDomains: ['example.org'] },
  routes: [
    { to: '10.20.0.0/16', via: '10.0.0.2', metric: 50 },
    { to: 'fd20::/48', via: 'fd00::2' },
    { to: '10.30.0.0/16' },
  ],
});

/** Networks, and what the kernel has then: addresses by interface, and other lines of `ip`. */
const CASES: Readonly<Record<string, readonly [parts: readonly IMachinePart[], has: readonly string[]]>> = {
  'addresses and routes': [
    [lan],
    [
      ...['eth0 10.0.0.5/24', 'eth0 fd00::5/64', 'default via 10.0.0.1 dev eth0', 'default via fe80::1 dev eth0'],
      ...[
        '10.20.0.0/16 via 10.0.0.2 dev eth0 proto static metric 50',
        'fd20::/48 via fd00::2 dev eth0',
        'eth0 mtu 1400',
      ],
      '10.30.0.0/16 dev eth0',
    ],
  ],
  'a bridge for virtual machines': [
    [
      new HostNetwork({
        device: NetworkDevice.bridge({ name: 'br0', ports: [MAC, 'eth1'] }),
        ...{ addresses: ['10.150.0.4/24'], gateway: '10.150.0.1' },
      }),
    ],
    [
      'br0 10.150.0.4/24',
      'eth0 master br0',
      'eth1 master br0',
      'default via 10.150.0.1 dev br0',
      'br0 bridge stp_state 0',
    ],
  ],
  'a VLAN beside the network of its interface': [
    [
      lan,
      new HostNetwork({
        name: 'storage',
        device: NetworkDevice.vlan({ id: 20, parent: lan }),
        addresses: ['10.2.0.5/24'],
      }),
    ],
    ['eth0 10.0.0.5/24', 'vlan20 10.2.0.5/24', 'vlan20 vlan id 20 on eth0'],
  ],
  'two VLANs on a bond, one of them in a bridge': [
    [
      new HostNetwork({ name: 'a', device: NetworkDevice.vlan({ id: 20, parent: bond }), addresses: ['10.2.0.5/24'] }),
      new HostNetwork({
        ...{ name: 'b', addresses: ['10.3.0.5/24'] },
        device: NetworkDevice.bridge({
          name: 'br0',
          ports: ['eth0', NetworkDevice.vlan({ id: 30, parent: bond })],
        }),
      }),
    ],
    [
      ...['vlan20 10.2.0.5/24', 'br0 10.3.0.5/24', 'vlan20 vlan id 20 on bond0', 'vlan30 vlan id 30 on bond0'],
      ...[
        'vlan30 master br0',
        'eth1 master bond0',
        'eth2 master bond0',
        'bond0 bond mode active-backup',
        'br0 bridge stp_state 0',
      ],
    ],
  ],
};

// Without udev networkd takes interfaces at once, which it knows by /sys being read-only.
const NETWORKD = `
set -e
folder=$1
mount -t tmpfs none /run
mount --bind "$folder/etc/systemd/network" /etc/systemd/network
mount -t sysfs -o ro none /sys
install -d -m 755 -o systemd-network /run/systemd/netif /run/systemd/netif/links /run/systemd/netif/leases /run/systemd/netif/lldp
ip link set lo up
for i in 0 1 2; do
  ip link add "eth$i" type veth peer name "peer$i"
  ip link set "peer$i" up
done
ip link set eth0 address ${MAC}
SYSTEMD_LOG_LEVEL=info SYSTEMD_LOG_TARGET=console /lib/systemd/systemd-networkd > "$folder/log" 2>&1 &
networkd=$!
trap 'kill $networkd' EXIT
tries=0
until "$folder/state" > "$folder/found" && [ -z "$(grep -vxFf "$folder/found" "$folder/expected")" ]; do
  tries=$((tries + 1))
  [ $tries -lt 100 ] || break
  sleep 0.1
done
cat "$folder/found"
`;

// What there is, one fact a line, as the cases have it.
const STATE = `#!/bin/sh
ip -o addr show scope global | sed -n 's/^[0-9]*: \\([^ ]*\\) *inet6* \\([^ ]*\\) .*/\\1 \\2/p'
{ ip route; ip -6 route; } | sed 's/ *$//; s/ metric 1024.*//; s/ proto static$//; s/ proto static scope link$//; s/ proto static pref .*//'
ip -o -d link | sed -n 's/^[0-9]*: \\([^:@]*\\)[@:].* master \\([^ ]*\\) .*/\\1 master \\2/p
  s/^[0-9]*: \\([^:@]*\\)[@:].* mtu \\([0-9]*\\) .*/\\1 mtu \\2/p'
ip -o -d link | sed -n 's/^[0-9]*: \\([^:@]*\\)@\\([^:]*\\):.* vlan protocol 802.1Q id \\([0-9]*\\) .*/\\1 vlan id \\3 on \\2/p
  s/^[0-9]*: \\([^:@]*\\):.* bond mode \\([^ ]*\\) .*/\\1 bond mode \\2/p
  s/^[0-9]*: \\([^:@]*\\):.* bridge forward_delay.* \\(stp_state [01]\\) .*/\\1 bridge \\2/p'
`;

function writeFiles(folder: string, parts: readonly IMachinePart[], os: MachineOs): readonly string[] {
  return (configWith(parts, { os }).storage?.files ?? []).map(({ path, contents }) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), contents?.inline ?? '');
    return join(folder, path);
  });
}

describeConformance("a host's network configuration", { judges: ['systemd-analyze', 'nmcli'] }, () => {
  let folder: string;
  /** Types of devices that the kernel of this machine cannot make: networkd reads their files all the same. */
  let missing: readonly string[] = [];
  beforeAll(async () => {
    const make =
      'for type in bond vlan; do ip link add link lo name x type $type id 2 2> /dev/null || ip link add y type $type 2> /dev/null || echo $type; done';
    missing = (await inNamespaces(make)).stdout.split('\n').filter((type) => type !== '');
  });
  beforeEach(() => {
    folder = newFolder();
  });
  afterEach(() => removeFolder(folder));

  /** What there is once networkd has what is expected, and what it says of lines that it does not read. */
  async function configured(
    expected: readonly string[],
  ): Promise<{ found: readonly string[]; faults: readonly string[] }> {
    writeFileSync(join(folder, 'expected'), expected.map((line) => `${line}\n`).join(''));
    writeFileSync(join(folder, 'state'), STATE, { mode: 0o755 });
    const { stdout, stderr } = await inNamespaces(NETWORKD, [folder]);
    expect(stderr).toBe('');
    const log = readFileSync(join(folder, 'log'), 'utf8');
    return { found: stdout.split('\n'), faults: log.match(/^\/etc\/systemd\/network\/.*:\d+: .*$/gm) ?? [] };
  }

  it.each(Object.entries(CASES))('is applied as intended by systemd-networkd: %s', async (_what, [parts, has]) => {
    writeFiles(folder, parts, MachineOs.altContainer());
    const expected = has.filter((fact) => !missing.some((type) => fact.includes(type)));
    const { found, faults } = await configured(expected);
    expect([faults, found]).toEqual([[], expect.arrayContaining([...expected])]);
  });

  it('fails the check if systemd-networkd ignores a line', async () => {
    const [path = ''] = writeFiles(folder, [lan], MachineOs.altContainer());
    appendFileSync(path, 'Via=10.0.0.1\n');
    expect((await configured(['eth0 10.0.0.5/24'])).faults).toEqual([expect.stringContaining("Unknown key 'Via'")]);
  });

  it.each(Object.entries(CASES))('is read by NetworkManager: %s', async (_what, [parts]) => {
    const files = writeFiles(folder, parts, MachineOs.fedoraCoreOs({ ignition: '2.20.0' }));
    expect(files.length).toBeGreaterThan(0);
    for (const file of files) {
      const script = '"$0" --offline connection modify connection.autoconnect-priority 1 < "$1"';
      const { code, stdout, stderr } = await run('/bin/sh', ['-c', script, judge('nmcli'), file]);
      expect([basename(file), code, stderr]).toEqual([basename(file), 0, '']);
      // What it does not know it leaves out; and it writes gateways into addresses, and no defaults.
      const { stdout: own } = await run('grep', [
        '-v',
        '^$\\|^gateway=\\|^\\[ethernet\\]\\|^method=auto\\|^stp=true\\|^\\[ipv6\\]\\|^address1=',
        file,
      ]);
      expect(stdout.split('\n')).toEqual(expect.arrayContaining(own.split('\n').filter((line) => line !== '')));
    }
  });
});
