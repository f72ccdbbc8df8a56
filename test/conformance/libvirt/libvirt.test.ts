/** The files of the example kubeadm-libvirt, on three real libvirt daemons. Each test continues where the one before ended. */
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';

import { laptop, servers } from '../../../examples/kubeadm-libvirt/main';
import { HYPERVISORS, LIBVIRT_JUDGES } from '../../judges/hypervisors';
import { must, run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { modeOf } from '../../support/folders';
import { imageOf, LibvirtSite, MASTERS, refusal } from './libvirt-site';

const judges = [...LIBVIRT_JUDGES, 'virt-xml-validate', 'xmllint', 'shellcheck'] as const;

describeConformance('machines on libvirt', { judges }, () => {
  let site: LibvirtSite;
  const output = (name: string): string => site.path(`kvorum.out/lab/libvirt/${name}`);

  beforeAll(async () => {
    site = await LibvirtSite.start();
  });
  beforeEach(() => site.synth());
  afterAll(() => site.lab.stop());

  it.each([
    ['the defaults', { domainType: 'kvm', hypervisors: servers }],
    ['other props', { hypervisors: laptop, cpu: 'Skylake-Server', masters: { ...MASTERS, extraDisks: { data: 1 } } }],
  ] as const)("libvirt's schema and shellcheck accept the files, with %s", async (_, changes) => {
    site.synth(changes);
    await must(judge('shellcheck'), [output('apply.sh'), output('prepare-hypervisor.sh')]);
    const validate = async (name: string): Promise<boolean> =>
      (await run(judge('virt-xml-validate'), [output(name), 'domain'])).code === 0;
    writeFileSync(output('misspelt.xml'), readFileSync(output('master01.xml'), 'utf8').replaceAll('vcpu', 'cpus'));
    expect(await Promise.all(['master01.xml', 'worker03.xml', 'misspelt.xml'].map(validate))).toEqual([
      true,
      true,
      false,
    ]);
  });

  it('requires the hypervisors to be prepared once', async () => {
    expect((await site.prepare('node3', 'node3 --check --bridge-filter keep')).stdout).toContain(
      'todo  define the pool',
    );
    expect(await site.apply()).toEqual(refusal('the pool default is not ready on node3'));
    await site.prepareAll();
    expect(await site.lab.virsh('node5', 'pool-list --autostart --name')).toBe('default');
    expect((await site.prepare('node3', 'node3 --bridge-filter keep')).stdout).toContain('Nothing to do.');
  });

  it('enables the network daemon too, if libvirt has several daemons and the bridge is behind NAT', async () => {
    const systemd = site.lab.pathOn('node3', '/run/systemd/system');
    mkdirSync(systemd, { recursive: true });
    writeFileSync(site.path('bin/systemctl'), '#!/bin/sh\n[ "$*" = "--quiet is-active virtqemud.service" ]\n', {
      mode: 0o755,
    });
    const enabled = async (name: string) =>
      (await site.prepare('node3', `${name} --check --bridge-filter keep`)).stdout.match(/\w+(?=\.service at boot)/g);
    expect(await enabled('node3')).toEqual(['virtqemud']);
    site.synth({ hypervisors: laptop, bridge: 'nat0' });
    expect(await enabled('laptop')).toEqual(['virtqemud', 'virtnetworkd']);
    for (const path of [systemd, site.path('bin/systemctl')]) rmSync(path, { recursive: true });
  });

  it('rejects domains and volumes that it does not own, all at once, and creates nothing', async () => {
    await site.lab.virsh('node4', `define ${output('master02.xml')}`);
    await site.lab.virsh('node5', 'vol-create-as default lab-worker03-root.qcow2 1M');
    expect(await site.apply()).toEqual(
      refusal(/domain lab-master02 on node4[^]*volume lab-worker03-root.qcow2 on node5/),
    );
    expect(HYPERVISORS.flatMap((name) => site.lab.volumes(name))).toEqual(['lab-worker03-root.qcow2']);
    await site.lab.virsh('node4', 'undefine lab-master02');
    await site.lab.virsh('node5', 'vol-delete --pool default lab-worker03-root.qcow2');
  });

  it('rejects an image with another digest, and a file that is not an image', async () => {
    writeFileSync(site.path("it's raw"), 'raw');
    expect(await site.apply('--only master01 --image "it\'s raw"')).toEqual(refusal("the digest of it's raw is"));
    site.synth({ image: imageOf(site.path("it's raw")) });
    expect(await site.apply('--only master01')).toEqual(refusal('is not a qcow2 image'));
  });

  it('prints what it would do, and then starts a master and a worker on each hypervisor', async () => {
    expect((await site.applied('--check')).match(/^todo {2}create/gm)).toHaveLength(6);
    expect(await site.lab.domains('node3')).toEqual([]);
    site.synth({ hypervisors: servers });
    expect(await site.applied()).toContain('--erase-configs');
    for (const [i, name] of HYPERVISORS.entries()) {
      const hosts = [`master0${i + 1}`, `worker0${i + 1}`];
      expect(await site.lab.domains(name, '--state-running --autostart')).toEqual(hosts.map((host) => `lab-${host}`));
      expect(site.lab.volumes(name).map((file) => modeOf(site.lab.volume(name, file)))).toEqual(Array(7).fill('0600'));
      for (const host of hosts) {
        const config = readFileSync(site.path(`kvorum.out/lab/hosts/${host}/${host}.ign`), 'utf8');
        expect(readFileSync(site.lab.volume(name, `lab-${host}.ign`), 'utf8')).toBe(config);
      }
    }
    expect(statSync(site.lab.volume('node3', 'lab-master01-etcd.qcow2')).blocks * 512).toBeGreaterThanOrEqual(2 ** 30);
    // BOOT.md sends the operator of ALT Container OS there.
    await site.lab.virsh('node3', `screenshot lab-master01 ${site.path('screen')}`);
  });

  it('changes nothing on a second run, even if a machine is off or the program has changed', async () => {
    await site.lab.virsh('node5', 'destroy lab-worker03');
    site.synth({ masters: { ...MASTERS, memory: 6144 } });
    site.beforeVirsh('echo "$4" >> calls');
    const said = await site.applied();
    expect(said).toContain('master01 waits for the runbook change-machines: memory 4096 -> 6144 MiB');
    expect(said).toMatch(/worker03 is off[^]*Nothing to do/);
    const calls = new Set(readFileSync(site.path('calls'), 'utf8').trim().split('\n'));
    expect([...calls].filter((call) => !/(?:list|dumpxml|info|refresh|download)$/.test(call))).toEqual([]);
  });

  it('erases a config only after its host has joined', async () => {
    const config = (): unknown => JSON.parse(readFileSync(site.lab.volume('node3', 'lab-master01.ign'), 'utf8'));
    site.answering();
    expect(await site.apply('--erase-configs --only master01 --timeout 1')).toMatchObject({ code: 20 });
    expect(config()).toHaveProperty('storage');
    site.answering('161');
    await site.applied('--erase-configs --only master01');
    expect(config()).toEqual({ ignition: { version: '3.2.0' } });
    expect(await site.applied('--only master01')).not.toContain('--erase-configs');
  });

  it('changes memory, cores and disks of a master in place', async () => {
    const inode = (): number => statSync(site.lab.volume('node3', 'lab-master01-etcd.qcow2')).ino;
    const before = inode();
    site.synth({ masters: { ...MASTERS, memory: 6144, cores: 3, etcdDiskSize: 2, extraDisks: { data: 1 } } });
    await site.applied('--update master01');
    expect(await site.lab.virsh('node3', 'dominfo lab-master01')).toMatch(/running[^]*CPU\(s\): +3[^]*6291456 KiB/);
    expect(await site.lab.virsh('node3', 'domblkinfo lab-master01 --all')).toMatch(
      /vdb +2147483648[^]*vdd +1073741824/,
    );
    expect(inode()).toBe(before);
    expect(await site.applied('--update master01')).toBe('Nothing to do.');
  });

  it('removes no disk, and shuts down no master while another is off', async () => {
    await site.lab.virsh('node5', 'destroy lab-master03');
    expect(await site.apply('--update master01')).toEqual(
      refusal(/data.qcow2, which is not in[^]*master03 is not running/),
    );
  });

  it('replaces a master only if the cluster can spare it, and only after its name is typed', async () => {
    site.answering();
    expect(await site.apply('--replace master03', 'master03')).toEqual(refusal('may have the last copy'));
    site.answering('161', '162');
    expect(await site.apply('--replace master02', 'master02')).toEqual(refusal('may need master02 for its majority'));
    expect(await site.apply('--replace master03', 'yes')).toMatchObject({ code: 30 });
    site.synth({ replacing: 'master03' });
    expect(await site.applied('--only master03', 'master03')).toMatch(/^ +destroy master03 on node5/m);
    expect(await site.lab.domains('node5', '--state-running')).toEqual(['lab-master03']);
    site.answering('161', '162', '163');
    expect(await site.apply('--only master03', 'master03')).toEqual(refusal('master03 is a working master'));
  });
});
