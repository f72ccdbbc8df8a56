/** The scripts for libvirt on real daemons: killed at each step, with hypervisors that are lost, and on unprepared servers. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';

import { ClusterSecrets } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';

import { laptop, machines, servers } from '../../examples/kubeadm-libvirt/main';
import { initSecrets } from '../../lib/cli/secrets-init';
import { APPLY, imageOf, LibvirtSite, MASTERS, refusal } from '../conformance/libvirt-site';
import { LIBVIRT_JUDGES } from '../judges/hypervisors';
import type { HypervisorName } from '../judges/hypervisors';
import { describeConformance } from '../judges/shared';
import { kubeadm, lab } from '../kubeadm/clusters';
import { modeOf } from '../support/folders';

jest.setTimeout(3_000_000);

const VOLUMES = ['lab-worker01-containers.qcow2', 'lab-worker01-root.qcow2', 'lab-worker01.ign'];

describeConformance('the scripts for libvirt', { judges: [...LIBVIRT_JUDGES, 'iptables'] }, () => {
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

  it('killed at each step of destroying and creating a machine, a plain run finishes it', async () => {
    await site.applied('--only worker01');
    let step = 1;
    for (; await isKilledAt(step, '--replace worker01'); step++) {
      await site.applied('--only worker01');
      await expectWorkerOn('node3');
    }
    expect(step).toBeGreaterThan(15);
  });

  it('killed at each step of moving and resizing a machine, it keeps its data', async () => {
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

  it('replaces the machine on a lost hypervisor, and finds the old one when that is back', async () => {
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

  it('keeps the machine of a host that has left until it is retired, and the etcd disk even then', async () => {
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

  it('does not take the machines of another cluster with the same name', async () => {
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

  const withFilter = existsSync('/proc/sys/net/bridge') ? it : it.skip;
  withFilter('explains a loaded br_netfilter, and turns it off only when told to', async () => {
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
