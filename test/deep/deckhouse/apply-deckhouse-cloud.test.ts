/** `kvorum apply` on a terminal, for Deckhouse in a cloud: real etcd and API server, and stand-ins for Deckhouse, docker and dhctl. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

import { load } from 'js-yaml';
import { Lock } from 'kvorum/operations';

import { expectWhole } from '../../conformance/runbooks/runbooks-on-etcd';
import { CLOUDS } from '../../deckhouse/clouds';
import { TestCa } from '../../judges/certificates';
import type { Deviation } from '../../judges/deckhouse/converge-operator';
import { operateOnTerminal } from '../../judges/deckhouse/converge-operator';
import { Dhctl } from '../../judges/deckhouse/dhctl';
import { DhctlCommands } from '../../judges/deckhouse/dhctl-commands';
import { provideAdminConf, startComponents } from '../../judges/deckhouse/installed-master';
import { addSshLogin, InstallerContainer } from '../../judges/deckhouse/installer-container';
import { groupsOf, PermanentMachines } from '../../judges/deckhouse/permanent-machines';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS, moveHost, useCloudNames } from '../../judges/etcd/etcd-hosts';
import { must, run } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { KVORUM, Project } from '../infrastructures/project';

useCloudNames('prod');
const NAMES = HOSTS.slice(0, 3).map(({ name }) => name);
const CONFIRM: Deviation = [/Apply this to prod\?.*$/, 'yes\n'];
/** What starts each progress line. */
const CLEAR_LINE = '\u001b[K';
/** Longer than a tick of the progress line. */
const READING_MS = 2500;

describeConformance('kvorum apply for Deckhouse in a cloud', platformNeeds, () => {
  const certificates = newFolder();
  let platform: StaticPlatform;
  let container: InstallerContainer;
  let dhctl: DhctlCommands;
  let cloud: Dhctl;
  let project: Project;
  let env: Readonly<Record<string, string>>;

  beforeAll(async () => {
    const ca = await TestCa.make(certificates);
    platform = await StaticPlatform.start(DECKHOUSE, ca.certificate);
    const { hosts } = platform;
    const equip = async (name: string): Promise<void> => {
      await provideAdminConf(platform, ca, name);
      await startComponents(platform, [name]);
    };
    cloud = new Dhctl(platform);
    await cloud.edit(3);
    await cloud.converge();
    for (const name of NAMES) await equip(name);
    // Each new machine gets another address.
    const create = cloud.create.bind(cloud);
    cloud.create = async (name, imageID) => {
      moveHost(name, `10.77.0.${NAMES.indexOf(name) + 31}`);
      await create(name, imageID);
      await equip(name);
    };
    await hosts.etcdctl('prod-master-0', 'put', 'kept', 'there');
    const version = `v${DECKHOUSE}.3`;
    const annotations = [`core.deckhouse.io/version=${version}`, 'core.deckhouse.io/edition=CE'];
    await platform.kubectl(['-n', 'd8-system', 'create', 'deployment', 'deckhouse', '--image=deckhouse']);
    await platform.kubectl(['-n', 'd8-system', 'annotate', 'deployment', 'deckhouse', ...annotations]);
    // status.sh expects the controller manager to have seen the Deployment.
    const seen = ['--subresource=status', '--type=merge', '--patch={"status":{"observedGeneration":2}}'];
    await platform.kubectl(['-n', 'd8-system', 'patch', 'deployment', 'deckhouse', ...seen]);
    const image = `registry.deckhouse.io/deckhouse/ce/install:${version}`;
    container = new InstallerContainer(join(hosts.folder, 'installer'), image);
    dhctl = new DhctlCommands(container, cloud, Number(DECKHOUSE.slice(2)));
    // The operator's kubectl really connects to the address that it is given.
    container.write('programs/kubectl', readFileSync(hosts.kubectl!, 'utf8').replace(/^ *--server=.*\n/m, ''));
    const KVORUM_SSH = addSshLogin(container, join(hosts.folder, 'ssh'));
    const cleared = { KUBECONFIG: '', KVORUM_KUBECTL: '' };
    env = { ...hosts.environment, ...cleared, KVORUM_SSH, PATH: `${container.programs}:${hosts.environment.PATH}` };
    project = new Project(join(hosts.folder, 'operator/project'));
  });
  afterEach(() => (dhctl.permanent = undefined));
  afterAll(async () => {
    await platform.stop();
    await dhctl.stop();
    removeFolder(certificates);
  });

  function writeProgram(replicas: number, imageID: string, cores = 4, nodeGroups?: readonly object[]): void {
    const sshPublicKey = readFileSync(join(container.folder, 'key.pub'), 'utf8').trim();
    const configuration = {
      ...CLOUDS.yandex,
      sshPublicKey,
      masterNodeGroup: { instanceClass: { cores, memory: 8192, imageID } },
      nodeGroups,
      nodeNetworkCIDR: '10.77.0.0/16',
      provider: { cloudID: 'c', folderID: 'f', serviceAccountJSON: '{}' },
    };
    project.writeProgram(
      ['deckhouse'],
      `Findings.of(app).acknowledge('KV3742', 'the test is about the masters');
      new MultiMasterCluster(app, 'prod', {
        replicas: ${replicas},
        distribution: new Deckhouse({ release: DeckhouseRelease.of('${DECKHOUSE}') }),
        infrastructure: new DhctlCloud({ configuration: ${JSON.stringify(configuration)} }),
      });`,
    );
  }

  /** Runs a command on a terminal, and returns what that has shown. */
  async function kvorum(words: string, wanted: number, ...deviations: readonly Deviation[]): Promise<string> {
    const command = platform.hosts.enter('env', `--chdir=${project.folder}`, ...KVORUM, ...words.split(' '));
    const { code, shown } = await operateOnTerminal(command, env, ...deviations);
    if (code !== wanted) throw new Error(`kvorum ${words}: exit code ${code}\n${shown}`);
    return shown;
  }

  /** Lets dhctl manage workers and sizes. Returns the list of what it does to them. */
  async function watchMachines(): Promise<readonly string[]> {
    const deeds: string[] = [];
    dhctl.permanent = await PermanentMachines.of({
      // The group `system` is not in the program, and has no machines here.
      groups: async () => groupsOf(load(await cloud.readConfiguration())).filter(({ name }) => name !== 'system'),
      nameOf: (group, i) => `prod-${group}-${i}`,
      act: async (action, name) => {
        deeds.push(`${action} ${name}`);
        const status = { conditions: [{ type: 'Ready', status: 'True' }] };
        const node = { apiVersion: 'v1', kind: 'Node', metadata: { name }, status };
        if (action === 'create') await platform.kubectl(['create', '--filename=-'], node);
        if (action === 'destroy') await platform.kubectl(['delete', 'node', name]);
      },
    });
    return deeds;
  }

  const converger = (): Promise<string> =>
    platform.valueOf(['moduleconfig', 'terraform-manager'], '.spec.settings.autoConvergerEnabled');
  const recordedMasters = () => Lock.read(project.path('kvorum.lock.json'))?.cluster('prod')?.masters;

  beforeAll(async () => {
    writeProgram(3, 'old');
    await must(process.execPath, ['main.cjs'], { cwd: project.folder });
    await kvorum('accept --adopt', 0);
    await platform.applyAsAdmin(project.path('dist'));
    // As after an installation: the addresses are known, and the only kubeconfig is the one that apply fetches.
    const home = join(platform.hosts.folder, 'operator');
    const addresses = HOSTS.slice(0, 3).map(({ name, address }) => `${name} ${address}\n`);
    mkdirSync(join(home, '.kvorum/addresses'), { recursive: true });
    writeFileSync(join(home, '.kvorum/addresses/prod'), addresses.join(''));
    rmSync(join(home, '.kube'), { recursive: true });
  });

  test('larger masters and a new group wait for a terminal, and a declined prompt records neither', async () => {
    const deeds = await watchMachines();
    writeProgram(3, 'old', 8, [
      { name: 'web', replicas: 1, instanceClass: { cores: 4, memory: 8192, imageID: 'old' } },
    ]);
    const [program, ...args] = platform.hosts.enter('env', `--chdir=${project.folder}`, ...KVORUM, 'apply', '--yes');
    const unattended = await run(program!, args, { env });
    expect(unattended).toMatchObject({
      code: 2,
      stdout: expect.stringContaining('No step has made these changes') as string,
    });

    const decline: Deviation = [/resize-prod-master-1: starting[^]*CHANGE.*\]: $/, 'n\n'];
    expect(await kvorum('apply --wait 60', 1, CONFIRM, decline)).toContain('without finishing prod-master-1');
    expect(await kvorum('apply --wait 60', 0, CONFIRM)).toMatch(/Recorded .*cores 4 -> 8.*web\.replicas/);

    writeProgram(3, 'old', 8);
    await platform.kubectl(['delete', 'nodegroup', 'web']);
    await kvorum('apply --wait 60', 0, CONFIRM);
    const resizes = [...NAMES].reverse().map((name) => `resize ${name}`);
    expect([deeds, await converger()]).toEqual([['create prod-web-0', ...resizes, 'destroy prod-web-0'], '']);
  });

  test('masters get a new image and new addresses in one run, although the kubeconfig names one of them', async () => {
    writeProgram(3, 'new', 8);
    const shown = await kvorum('apply --wait 60', 0, CONFIRM);
    expect(shown).toMatch(/so this run uses 10\.77\.0\.32\b[^]*Recorded .*imageID/);
    expect(shown).not.toContain('was not updated');
    expect(platform.deeds.slice(-9).filter((deed) => deed.startsWith('make'))).toEqual(
      [...NAMES].reverse().map((name) => `make ${name}`),
    );
    await expectWhole(platform.hosts, NAMES);
  });

  test('three masters become one: a declined prompt of dhctl stops the run, and the next one finishes it', async () => {
    writeProgram(1, 'new', 8);
    const before = platform.deeds.length;

    const decline: Deviation = [/DELETE.*\]: $/, () => setTimeout(READING_MS, 'n\n')];
    const stopped = await kvorum('apply --wait 60', 1, CONFIRM, decline);
    expect(stopped).toContain('Destroy prod-master-2\nDo you want to DELETE objects from the cloud? [y/n]: n\n');
    const [earlier, converge] = stopped.split(/Starting dhctl converge:|the deletion was aborted/);
    expect(earlier).toContain(`${CLEAR_LINE}[2/4] scale-masters`);
    expect(converge).not.toContain(CLEAR_LINE);
    expect(stopped).toContain('without finishing');
    expect([platform.deeds.slice(before), await converger(), recordedMasters()]).toEqual([[], 'false', 3]);

    await kvorum('apply --wait 60', 0, CONFIRM);
    const removals = ['prod-master-2', 'prod-master-1'].flatMap((name) => [`dismiss ${name}`, `destroy ${name}`]);
    expect([platform.deeds.slice(before), await converger(), recordedMasters()]).toEqual([removals, '', 1]);
    expect(dhctl.violations).toEqual([]);
    await expectWhole(platform.hosts, ['prod-master-0']);
    expect(await kvorum('plan', 0)).toContain('nothing changes');
  });

  test('the only master is resized', async () => {
    const deeds = await watchMachines();
    writeProgram(1, 'new', 4);
    expect(await kvorum('apply --wait 60', 0, CONFIRM)).toMatch(/ok {4}fencing[^]*Recorded .*cores 8 -> 4/);
    expect(deeds).toEqual(['resize prod-master-0']);
  });
});
