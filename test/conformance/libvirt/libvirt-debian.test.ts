/** Debian machines on real libvirt daemons. Nothing boots here: see test/deep/on-demand/libvirt.test.ts. Each test continues the one before. */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';

import { LIBVIRT_JUDGES } from '../../judges/hypervisors';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { ON_LIBVIRT } from '../../machine/cloud-clusters';
import { APPLY, LibvirtSite, refusal } from './libvirt-site';

const judges = [...LIBVIRT_JUDGES, 'virt-xml-validate', 'xmllint', 'shellcheck', 'xorrisofs'] as const;
const VOLUMES = ['lab-worker01-containers.qcow2', 'lab-worker01-root.qcow2', 'lab-worker01.iso'];

describeConformance('Debian machines on libvirt', { judges }, () => {
  let site: LibvirtSite;
  const output = (name: string): string => site.path(`kvorum.out/lab/libvirt/${name}`);

  beforeAll(async () => {
    site = await LibvirtSite.start();
    await site.prepareAll();
  });
  afterAll(() => site.lab.stop());

  it("libvirt's schema and shellcheck accept the files", async () => {
    site.synthDebian();
    await must(judge('shellcheck'), [output('apply.sh')]);
    await must(judge('virt-xml-validate'), [output('master01.xml'), 'domain']);
  });

  it("verifies the image against the publisher's checksum list", async () => {
    const server =
      "http.createServer((q, r) => r.end(fs.readFileSync('.' + q.url))).listen(80, '127.0.0.1', console.log)";
    const apply = (sums: string, args = '') => {
      writeFileSync(site.path('SUMS'), sums);
      const served = `read -r < <(exec node -e "${server}" 2>&1); trap "kill $!; wait $!" EXIT`;
      return site.lab.shell(`${served}; ${APPLY} --only worker01 ${args}`);
    };
    const digest = (name: string, data: Buffer | string = readFileSync(site.path('blank.qcow2'))) =>
      createHash(name).update(data).digest('hex');
    site.synthDebian({ image: { url: 'http://127.0.0.1/blank.qcow2', checksumsUrl: 'http://127.0.0.1/SUMS' } });
    const other = `${digest('sha512')}  other-blank.qcow2\n`;
    expect(await apply(other)).toEqual(refusal('has no SHA-256 or SHA-512 digest of blank.qcow2'));
    expect(await apply('../../etc/passwd  blank.qcow2\n')).toEqual(refusal('has no SHA-256 or SHA-512 digest'));
    expect(await apply(`${other}${digest('sha512', 'x')}  blank.qcow2\n`)).toEqual(refusal('/SUMS expects'));
    // Ubuntu's form, then Debian's.
    expect(await apply(`${digest('sha256')} *blank.qcow2\n`, '--check --image blank.qcow2')).toMatchObject({ code: 0 });
    expect(site.lab.volumes('node3')).toEqual([]);
    const { code, stdout } = await apply(`${other}${digest('sha512')}  blank.qcow2\n`);
    expect([code, stdout]).toEqual([0, expect.stringMatching(/start worker01\nNext, .*hosts\/apply\.sh\n$/)]);
  });

  it('the machine runs with a seed that has the three files, and there is no config to erase', async () => {
    site.synthDebian();
    expect(await site.lab.domains('node3', '--state-running')).toEqual(['lab-worker01']);
    expect(site.lab.volumes('node3')).toEqual(VOLUMES);
    const seed = site.lab.volume('node3', 'lab-worker01.iso');
    expect(await site.lab.must(`blkid -p -o value -s LABEL -s TYPE ${seed}`)).toBe('cidata\niso9660');
    await site.lab.must(`osirrox -indev ${seed} -extract / seed && diff -r seed ${output('worker01')}`);
    expect(await site.lab.virsh('node3', 'domblkinfo lab-worker01 vda')).toContain(`${20 * 2 ** 30}`);
    expect(await site.applied('--erase-configs --only worker01')).toBe('Nothing to do.');
    expect(await site.applied('--only worker01')).toMatch(/runs on node3\nNothing to do.$/);
  });

  it('moves with its seed, and gets another disk', async () => {
    const seed = readFileSync(site.lab.volume('node3', 'lab-worker01.iso'));
    const workers = { ...ON_LIBVIRT.workers!, extraDisks: { data: 1 } };
    site.synthDebian({ workers, hosts: { worker01: { hypervisor: 'node4' } } });
    site.beforeVirsh();
    await site.applied('--update worker01');
    expect([site.lab.volumes('node3'), await site.lab.domains('node4', '--state-running')]).toEqual([
      [],
      ['lab-worker01'],
    ]);
    expect(readFileSync(site.lab.volume('node4', 'lab-worker01.iso')).equals(seed)).toBe(true);
    expect(await site.applied('--update worker01')).toBe('Nothing to do.');
  });

  it('a machine with the other kind of OS is not changed in place, but can be replaced', async () => {
    site.synth();
    expect(await site.apply('--update worker01')).toEqual(refusal('lab-worker01.iso, which is not in the program'));
    await site.applied('--replace worker01', 'worker01');
    site.synthDebian();
    expect(await site.applied('--only worker01')).toContain('--erase-configs');
    await site.applied('--replace worker01', 'worker01');
    expect([site.lab.volumes('node3'), site.lab.volumes('node4')]).toEqual([VOLUMES, []]);
  });
});
