/** The scripts for libvirt on real daemons: killed at each step, with hypervisors that are lost, and on unprepared servers. And a Debian machine that boots. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterSecrets } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import type { LibvirtHostsProps } from 'kvorum/libvirt';
import { HostNetwork, LoginUser, NetworkDevice } from 'kvorum/machine';

import { laptop, machines, servers } from '../../../examples/kubeadm-libvirt/main';
import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { APPLY, imageOf, LibvirtSite, MASTERS, refusal } from '../../conformance/libvirt/libvirt-site';
import type { HypervisorName } from '../../judges/hypervisors';
import { LIBVIRT_JUDGES } from '../../judges/hypervisors';
import { until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { kubeadm, lab } from '../../kubeadm/clusters';
import { basicParts, ON_LIBVIRT, SSH_KEY } from '../../machine/cloud-clusters';
import { modeOf } from '../../support/folders';

jest.setTimeout(3_000_000);

const VOLUMES = ['lab-worker01-containers.qcow2', 'lab-worker01-root.qcow2', 'lab-worker01.ign'];

describeConformance('the libvirt scripts', { judges: [...LIBVIRT_JUDGES, 'iptables'] }, () => {
  let site: LibvirtSite;

  beforeEach(async () => {
    site = await LibvirtSite.start();
    await site.prepareAll();
  });
  afterEach(() => site.lab.stop());

  /** Kills apply.sh at its nth call of virsh that changes something; an upload is cut off. False if there are fewer calls. */
  async function isKilledAt(n: number, args: string): Promise<boolean> {
    writeFileSync(site.path('calls'), '');
    site.beforeVirsh(`case $4 in *list | *dumpxml | *info | *refresh | *download | domstate) ;; *)
      echo "$4" >> calls
      if [ "$(wc -l < calls)" = ${n} ]; then
        if [ "$4" = vol-upload ]; then head -c 1000 | PATH=\${PATH#*:} virsh "$@"; fi
        kill -KILL -- "-$(cat group)"
      fi ;; esac`);
    const { code, stderr } = await site.lab.shell(`set -m; ${APPLY} ${args} <<< worker01 & echo $! > group; wait $!`);
    site.beforeVirsh();
    if (code !== 0 && code !== 137) throw new Error(stderr);
    return code === 137;
  }

  async function expectWorkerOn(name: HypervisorName): Promise<void> {
    const other = name === 'node3' ? 'node4' : 'node3';
    expect(await site.lab.domains(name, '--state-running --autostart')).toEqual(['lab-worker01']);
    expect([site.lab.volumes(name), site.lab.volumes(other), await site.lab.domains(other)]).toEqual([VOLUMES, [], []]);
    expect(readFileSync(site.lab.volume(name, VOLUMES[1]!)).equals(readFileSync(site.path('blank.qcow2')))).toBe(true);
    expect(JSON.parse(readFileSync(site.lab.volume(name, VOLUMES[2]!), 'utf8'))).toHaveProperty('storage');
  }

  it('a plain run finishes destroying and creating a machine after a kill at any step', async () => {
    await site.applied('--only worker01');
    let step = 1;
    for (; await isKilledAt(step, '--replace worker01'); step++) {
      await site.applied('--only worker01');
      await expectWorkerOn('node3');
    }
    expect(step).toBeGreaterThan(15);
  });

  it('a machine keeps its data after a kill at any step of moving and resizing it', async () => {
    await site.applied('--only worker01');
    await site.lab.virsh('node3', 'destroy lab-worker01');
    await site.lab.must(`qemu-io -c 'write -P 7 0 64k' ${site.lab.volume('node3', VOLUMES[0]!)}`);
    let step = 0;
    for (let isKilled = true; isKilled;) {
      const hypervisor = ++step % 2 === 1 ? 'node4' : 'node3';
      const workers = { ...machines.workers!, containerDiskSize: 30 + step };
      site.synth({ workers, hosts: { worker01: { hypervisor } } });
      isKilled = await isKilledAt(step, '--update worker01');
      await site.applied(step === 1 ? '--update worker01' : '--resume');
      await expectWorkerOn(hypervisor);
      const read = `qemu-io -r -U -c 'read -q -P 7 0 64k' -c length ${site.lab.volume(hypervisor, VOLUMES[0]!)}`;
      expect(await site.lab.must(read)).toBe(`${30 + step} GiB`);
    }
    expect(step).toBeGreaterThan(20);
  });

  it('never cuts the power of a machine that does not shut down', async () => {
    await site.applied('--only worker01');
    site.synth({ workers: { ...machines.workers!, memory: 1024 } });
    const outcome = await site.apply('--update worker01 --timeout 1');
    expect(outcome).toMatchObject({ code: 20, stderr: expect.stringContaining('has not shut down') });
    await expectWorkerOn('node3');
    expect(await site.apply()).toEqual(refusal('a change of worker01 was interrupted'));
  });

  it('replaces the machine of a lost hypervisor, and finds the old one when the hypervisor is back', async () => {
    await site.applied('--only worker01');
    const hosts = { worker01: { hypervisor: 'node4' } };
    site.synth({ hosts, hypervisors: servers });
    expect(await site.applied('--only worker01')).toContain('hypervisor node3 -> node4');
    expect(await site.apply('--prune worker01', 'worker01')).toEqual(refusal('the old one is still needed'));
    await site.lab.without('node3', async () => {
      expect(await site.apply()).toEqual(refusal('node3 does not answer'));
      site.synth({ hosts, hypervisors: servers.with(0, { ...servers[0]!, state: 'lost' }) });
      await site.applied('--only worker01');
    });
    site.synth({ hosts });
    expect(await site.apply()).toEqual(refusal('--prune worker01'));
    await site.applied('--prune worker01', 'worker01');
    await expectWorkerOn('node4');
  });

  it("keeps a removed host's machine until it is retired, and the etcd disk even then", async () => {
    const synthSingle = (retired: readonly string[]): void => {
      const masters = { ...MASTERS, addresses: ['10.150.0.161'] };
      const infrastructure = new LibvirtHosts(site.props({ masters, workers: undefined, retired }));
      const distribution = kubeadm({ secrets: ClusterSecrets.fromDirectory(site.path('secrets')) });
      site.write((app) => lab(app, distribution, { replicas: 1, infrastructure }));
    };
    await site.applied('--only master03');
    site.answering('161');
    synthSingle([]);
    expect(await site.applied()).toContain('master03 on node5 is not in the program');
    synthSingle(['master03']);
    await site.applied('', 'master03');
    expect([await site.lab.domains('node5'), site.lab.volumes('node5')]).toEqual([[], ['lab-master03-etcd.qcow2']]);
    expect(await site.applied()).toContain('Nothing to do.');
  });

  it('does not take over the machines of another cluster with the same name', async () => {
    await site.applied('--only worker01');
    initSecrets(site.path('others'), 'ECDSA-P256');
    site.synth({}, 'others');
    expect(await site.apply('--replace worker01 --force', 'worker01')).toEqual(refusal('not created for this cluster'));
  });

  it('downloads a compressed image once, and keeps no download with another digest', async () => {
    await site.lab.must('gzip --keep blank.qcow2');
    const { sha256 } = imageOf(site.path('blank.qcow2.gz'));
    const server =
      "http.createServer((q, r) => r.end(fs.readFileSync('.' + q.url))).listen(80, '127.0.0.1', console.log)";
    const served = `read -r < <(exec node -e "${server}" 2>&1); trap "kill $!; wait $!" EXIT; ${APPLY} --only worker01`;
    site.synth({ image: { url: 'http://127.0.0.1/blank.qcow2', sha256 } });
    expect(await site.lab.shell(served)).toEqual(refusal('but the program expects'));
    site.synth({ image: { url: 'http://127.0.0.1/blank.qcow2.gz', sha256 } });
    await site.lab.must(served);
    await site.applied('--replace worker01', 'worker01');
    await expectWorkerOn('node3');
  });

  it('runs the whole example on a laptop', async () => {
    const onLaptop = site.lab.ssh('node3');
    // With the gateway as name server, libvirt would need dnsmasq.
    site.synth({ hypervisors: laptop, dns: ['192.0.2.53'] });
    expect(await site.prepare('node3', 'laptop --bridge-filter keep')).toEqual(refusal('br0 is in use'));
    await site.lab.must(`${onLaptop} ip link delete br0`);
    expect(await site.prepare('node3', 'laptop --bridge-filter keep')).toMatchObject({ code: 0, stderr: '' });
    expect((await site.prepare('node3', 'laptop --bridge-filter keep')).stdout).toContain('Nothing to do.');
    await site.lab.must(`${onLaptop} ${site.path(APPLY)}`);
    expect(await site.lab.domains('node3', '--state-running')).toHaveLength(6);
    expect(await site.lab.must(`${onLaptop} ip -brief address show br0`)).toContain('10.150.0.1/24');
  });

  it('writes the configuration of a missing bridge only when asked, and does not start it', async () => {
    site.synth({ bridge: 'br1', hypervisors: servers });
    const args = 'node4 --bridge-filter keep';
    expect(await site.prepare('node4', args)).toEqual(refusal('there is no bridge br1'));
    for (const [service, mode] of Object.entries({ 'systemd-networkd': '0644', NetworkManager: '0600' })) {
      const { code, stdout } = await site.prepare('node4', `${args} --write-bridge ${service}`);
      const files = [...stdout.matchAll(/write (\S+)/g)].map(([, path]) => site.lab.pathOn('node4', path!));
      expect([code, ...new Set(files.map(modeOf))]).toEqual([20, mode]);
      expect(files.map((file) => readFileSync(file, 'utf8')).join('')).toMatch(/^(?=[^]*=eno1)[^]*=10\.150\.0\.4\/24/);
    }
  });

  describe('with br_netfilter', () => {
    if (!existsSync('/proc/sys/net/bridge'))
      it.skip('missing: no br_netfilter: run modprobe br_netfilter', () => undefined);

    it('explains a loaded br_netfilter, and turns it off only when told to', async () => {
      const value = (): Promise<string> =>
        site.lab.must(`${site.lab.ssh('node3')} sysctl -n net.bridge.bridge-nf-call-iptables`);
      expect((await site.prepare('node3', 'node3')).stderr).not.toContain('Docker');
      await site.lab.must(`${site.lab.ssh('node3')} ip link add docker0 type bridge`);
      expect(await site.prepare('node3', 'node3')).toEqual(
        refusal(/br_netfilter is loaded[^]*Docker is on this machine/),
      );
      expect(await value()).toBe('1');
      expect((await site.prepare('node3', 'node3 --bridge-filter off')).stdout).toMatch(/modules-load[^]*sysctl\.d/);
      expect(await value()).toBe('0');
      expect((await site.prepare('node3', 'node3')).stdout).toContain('Nothing to do.');
    });
  });
});

describeConformance(
  'Debian with cloud-init',
  { judges: [...LIBVIRT_JUDGES, 'xorrisofs', 'ssh', 'cloud-image'] },
  () => {
    let site: LibvirtSite;

    beforeAll(async () => {
      site = await LibvirtSite.start();
    });
    afterAll(() => site.lab.stop());

    it('cloud-init and netplan accept the seed, and reject a misspelt one', async () => {
      const bond = NetworkDevice.bond({ name: 'bond0', ports: ['52:54:00:12:34:56', 'eth5'], mode: '802.3ad' });
      const device = NetworkDevice.bridge({ name: 'br1', ports: [NetworkDevice.vlan({ id: 7, parent: bond })] });
      const routes = [{ to: '10.9.0.0/16' }, { to: '10.8.0.0/16', via: '10.1.0.1', metric: 5 }];
      const ipv6 = { addresses: ['10.1.0.2/24', 'fd00::2/64'], ipv6Gateway: 'fd00::1', acceptRa: false };
      const user = { uid: 2000, primaryGroup: 'users', noUserGroup: true, homeDir: '/srv/no', groups: ['adm'] };
      const parts = [
        ...basicParts(),
        new HostNetwork({ name: 'all', device, routes, ...ipv6, searchDomains: ['example.org'], mtu: 1400 }),
        new LoginUser({ name: 'no', sshAuthorizedKeys: [`${SSH_KEY}: {{ x }} # 'y'`], ...user }),
      ];
      site.synthDebian({ parts });
      const root = join(judge('cloud-image'), 'root');
      const mounts = `for f in run tmp var/log etc/netplan; do mount -t tmpfs tmpfs ${root}/$f; done; mount --bind /dev ${root}/dev`;
      const inImage = (line: string) =>
        site.lab.shell(
          `unshare --mount --net sh -ec "$1" sh "$2"`,
          `${mounts}; cp kvorum.out/lab/libvirt/master01/* ${root}/tmp; chroot ${root} env -i -C /tmp PATH=/usr/sbin:/usr/bin sh -ec "$1"`,
          line,
        );
      const validations = ['cloud-init schema -c user-data', 'cloud-init schema -t network-config -c network-config'];
      for (const command of validations) {
        expect(await inImage(command)).toMatchObject({
          code: 0,
          stdout: expect.stringMatching(/^Valid schema \S+\n$/) as string,
        });
        expect((await inImage(`sed -i 's/shell:/shel:/; s/set-name:/setname:/' *; ${command}`)).code).toBe(1);
      }
      // net-convert ignores its directory, and writes to /etc/netplan.
      const { code, stdout, stderr } = await inImage(
        `cloud-init devel net-convert -p network-config -k yaml -d out -D debian -O netplan
      cp -r --parents /etc/netplan out; /usr/libexec/netplan/generate --root-dir /tmp/out; cat out/run/systemd/network/*`,
      );
      expect([code, code === 0 ? '' : stderr]).toEqual([0, '']);
      const lines = [
        'Name=lan0',
        'Mode=802.3ad',
        'Bond=bond0',
        'VLAN=vlan7',
        'Bridge=br1',
        'Gateway=fd00::1',
        'Scope=link',
        'Metric=5',
      ];
      expect(stdout.split('\n')).toEqual(expect.arrayContaining(lines));
    });

    it('a master boots, gets its disks from the installer, and keeps everything after a move with larger disks', async () => {
      const options =
        '-F none -i key -o BatchMode=yes -o ConnectTimeout=120 -o StrictHostKeyChecking=accept-new -o UserKnownHostsFile=known';
      const ssh = `${judge('ssh')} ${options} ops@10.150.0.161 sudo -n`;
      const guest = (command: string) => site.lab.must(`${ssh} bash <<< "$1"`, command);
      const booted = async (): Promise<void> => {
        await until(
          'master01 answers',
          async () => (await site.lab.shell(`sleep 5; ${ssh} true`)).code === 0,
          1_500_000,
        );
        expect(await guest('cloud-init status --wait; systemctl is-system-running --wait')).toMatch(
          /status: done\nrunning$/,
        );
      };
      // There is no mirror, so the image has nothing of Kubernetes afterwards.
      const skipped = [
        'package *',
        '*/bin/kube*',
        'unit containerd*',
        'unit kubelet*',
        'unit haproxy*',
        'unit kvorum-[!g]*',
      ];
      const installer = (mode: string) =>
        site.lab.must(
          `${ssh} bash -s ${mode} "$1" < kvorum.out/lab/hosts/master01/install.sh`,
          skipped.map((item) => `'--skip=${item}'`).join(' '),
        );
      const sizes = async () =>
        (await guest('df --output=size --block-size=1G / /var/lib/etcd /var/lib/containerd'))
          .split('\n')
          .slice(1)
          .map(Number);

      const key = await site.lab.must("ssh-keygen -q -t ed25519 -N '' -C operator -f key && cat key.pub");
      const device = NetworkDevice.vlan({ id: 7, parent: LibvirtHosts.INTERFACE });
      const props: Partial<LibvirtHostsProps> = {
        image: imageOf(join(judge('cloud-image'), 'image.qcow2')),
        // The simplest CPU is the fastest to emulate.
        cpu: 'qemu64',
        parts: [...basicParts(key), new HostNetwork({ name: 'storage', device, addresses: ['10.7.0.1/24'] })],
      };
      site.synthDebian(props);
      await site.prepareAll();
      await site.applied('--only master01');
      await booted();
      const network =
        /^master01\nlan0 +UP +10\.150\.0\.161\/24 *\nvlan7@lan0 +UP +10\.7\.0\.1\/24 *\ndefault via 10\.150\.0\.1 dev lan0/;
      const showNetwork = 'uname -n; ip -4 -brief address show scope global; ip route show default';
      expect(await guest(showNetwork)).toMatch(network);

      expect((await installer('install')).match(/^formatting /gm)).toHaveLength(2);
      expect(await installer('diff')).toBe('');
      expect(await sizes()).toEqual([20, 1, 30]);
      await guest('echo kept > /var/lib/etcd/data');

      const masters = { ...ON_LIBVIRT.masters, rootDiskSize: 24, etcdDiskSize: 2, containerDiskSize: 40 };
      site.synthDebian({ ...props, masters, hosts: { master01: { hypervisor: 'node4' } } });
      await site.applied('--update master01 --force --timeout 900');
      await booted();
      expect(await guest(showNetwork)).toMatch(network);
      expect(await guest('cat /var/lib/etcd/data')).toBe('kept');
      expect(await sizes()).toEqual([24, 2, 40]);
    });
  },
);
