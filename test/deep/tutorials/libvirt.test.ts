/** The laptop tutorial on a real libvirt daemon, as far as running domains: their image has nothing to boot. Each test continues the one before. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { imageOf } from '../../conformance/libvirt/libvirt-site';
import { edit, Reader } from '../../docs/tutorial';
import { Hypervisors, LIBVIRT_JUDGES } from '../../judges/hypervisors';
import { describeConformance } from '../../judges/shared';
import { SSH_KEY } from '../../machine/cloud-clusters';
import { NO_ANSWER } from '../infrastructures/kubeadm-program';

const PAGE = 'start/libvirt.md';

describeConformance('the libvirt tutorial', { judges: [...LIBVIRT_JUDGES, 'xorrisofs'] }, () => {
  let lab: Hypervisors;
  let reader: Reader;

  beforeAll(async () => {
    lab = await Hypervisors.start();
    // The hypervisor node3 is the laptop.
    reader = new Reader(lab.folder, (script) => {
      writeFileSync(join(lab.folder, 'typed'), script);
      return lab.must(`${lab.ssh('node3')} bash ${lab.folder}/typed 2>&1`);
    });
    mkdirSync(join(lab.folder, '.ssh'));
    writeFileSync(join(lab.folder, '.ssh/id_ed25519.pub'), SSH_KEY);
    writeFileSync(join(lab.folder, 'bin/no-answer'), NO_ANSWER, { mode: 0o755 });
    await lab.must('qemu-img create -q -f qcow2 blank.qcow2 64M');
  });
  afterAll(() => lab.stop());

  test('its edits fit the program of kvorum init, and libvirt gets a pool and a network', async () => {
    await reader.follow(PAGE, 'Create the program');
    // This machine has no KVM, dnsmasq or Internet access, and the etcd disks are really allocated.
    const image = JSON.stringify(imageOf(join(lab.folder, 'blank.qcow2')));
    edit(
      reader.program,
      [/image: \{[^}]*\}/, `domainType: 'qemu', image: ${image}`],
      ["dns: ['10.0.0.1']", "dns: ['10.0.0.53']"],
      ['memory: 3072,', 'memory: 3072, etcdDiskSize: 1,'],
    );
    await reader.follow(PAGE, 'Prepare libvirt', (commands) => commands.replace('sudo ', ''));
    expect(await lab.virsh('node3', 'net-list --name')).toContain('kvorum-prod0');
  });

  test('kvorum apply starts the machines, and waits for them', async () => {
    const output = await reader.follow(PAGE, 'Install', (commands) =>
      commands.replace('npx kvorum apply', '! KVORUM_SSH=no-answer KVORUM_KUBECTL=false $& --yes --wait 1'),
    );
    expect(output).toContain('the cluster is created only if every master answers');
    expect((await lab.domains('node3', '--state-running')).toSorted()).toEqual(
      ['master01', 'master02', 'master03', 'worker01'].map((host) => `prod-${host}`),
    );
  });

  test('kvorum destroy clears that creation, and leaves the network and the volumes of others', async () => {
    await lab.virsh('node3', 'vol-create-as default prod-test-master01.qcow2 1M');
    await reader.follow('how-to/delete.md', 'kubeadm on existing hosts or libvirt', (commands) =>
      commands.replace(
        'npx kvorum destroy',
        'KVORUM_SSH=no-answer KVORUM_KUBECTL=false $& --confirm prod --without-backup',
      ),
    );
    expect(await lab.domains('node3')).toEqual([]);
    expect(lab.volumes('node3').filter((name) => name.startsWith('prod-'))).toEqual(['prod-test-master01.qcow2']);
    expect(await lab.virsh('node3', 'net-list --name')).toContain('kvorum-prod0');
  });
});
