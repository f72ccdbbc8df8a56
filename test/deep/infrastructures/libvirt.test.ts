/** `kvorum apply` on real libvirt daemons, as far as running domains. Their image has nothing to boot. Each test continues the one before. */
import { existsSync, writeFileSync } from 'node:fs';

import { LibvirtSite } from '../../conformance/libvirt/libvirt-site';
import { HYPERVISORS, LIBVIRT_JUDGES } from '../../judges/hypervisors';
import { describeConformance } from '../../judges/shared';
import { ON_LIBVIRT } from '../../machine/cloud-clusters';
import { NO_ANSWER, writeKubeadmProgram } from './kubeadm-program';
import { KVORUM, Project } from './project';

const NOT_CREATED = 'the cluster is created only if every master answers';

describeConformance('kvorum apply on libvirt', { judges: [...LIBVIRT_JUDGES, 'xorrisofs'] }, () => {
  let site: LibvirtSite;
  let project: Project;

  beforeAll(async () => {
    site = await LibvirtSite.start();
    project = new Project(site.path('project'));
    writeFileSync(site.path('bin/no-answer'), NO_ANSWER, { mode: 0o755 });
    await site.lab.must(`cd project && ${KVORUM.join(' ')} secrets init secrets`);
    writeProgram();
  });
  afterAll(() => site.lab.stop());

  function writeProgram(changes: object = {}): void {
    const { hypervisors, domainType, image } = site.props();
    const masters = { ...ON_LIBVIRT.masters, etcdDiskSize: 1 };
    const props = { ...ON_LIBVIRT, hypervisors, domainType, image, masters, os: undefined, parts: undefined };
    writeKubeadmProgram(project, 'debian', 'LibvirtHosts', { ...props, ...changes });
  }

  /** The output of a run, which cannot succeed here. */
  async function apply(): Promise<string> {
    const line = `cd project && KVORUM_SSH=no-answer KVORUM_KUBECTL=false ${KVORUM.join(' ')} apply --yes --wait 1`;
    const { code, stdout, stderr } = await site.lab.shell(line);
    expect([code, existsSync(project.path('kvorum.lock.json'))]).toEqual([1, false]);
    return `${stdout}${stderr}`;
  }
  const domains = async (): Promise<readonly string[]> =>
    (await Promise.all(HYPERVISORS.map((name) => site.lab.domains(name, '--state-running')))).flat().sort();

  test('a hypervisor that does not answer is reported before the first step', async () => {
    const [, ...others] = site.props().hypervisors;
    writeProgram({
      hypervisors: [{ name: 'node3', uri: `qemu+unix:///system?socket=${site.path('none')}` }, ...others],
    });
    const output = await apply();
    writeProgram();
    expect(output).toMatch(/node3 does not answer[^]*nothing was changed, because:\n- the check of the step prepare-/);
  });

  test('it waits for a person to prepare the hypervisors', async () => {
    expect(await apply()).toMatch(/prepare-hypervisor\.sh\n[^]*still not true that the hypervisors are prepared/);
    expect(await domains()).toEqual([]);
  });

  test('on prepared hypervisors it creates the domains with their seeds, and no cluster while they do not answer', async () => {
    await site.lab.must('ln -sfn project/kvorum.out kvorum.out');
    await site.prepareAll();
    expect(await apply()).toContain(NOT_CREATED);
    expect(await domains()).toEqual(['lab-master01', 'lab-master02', 'lab-master03', 'lab-worker01']);
    for (const [i, name] of HYPERVISORS.entries()) {
      const host = `master0${i + 1}`;
      const seed = site.lab.volume(name, `lab-${host}.iso`);
      expect(await site.lab.virsh(name, `domblklist lab-${host}`)).toContain(`lab-${host}.iso`);
      await site.lab.must(
        `osirrox -indev ${seed} -extract / ${host} && diff -r ${host} kvorum.out/lab/libvirt/${host}`,
      );
    }
  });

  test('the next run leaves the machines as they are', async () => {
    expect(await apply()).toMatch(new RegExp(`Nothing to do\\.[^]*${NOT_CREATED}`));
  });
});
