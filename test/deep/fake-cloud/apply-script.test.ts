/** `apply.sh` of the program from `kvorum init`, with real Terraform and the real provider. Each test continues the one before. */
import { appendFileSync } from 'node:fs';

import { FakeCloud, fakeCloudNeeds, FOLDER_ID } from '../../judges/fake-cloud';
import { describeConformance } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { inSequence } from '../../support/steps';
import { KVORUM } from '../infrastructures/project';
import { CloudProject, IN_ZONES_A_B_D } from './cloud-project';

jest.setTimeout(1_800_000);

const MASTERS = ['master-0', 'master-1', 'master-2'];
const WORKERS = ['worker-0', 'worker-1'];
const LOCK = '.terraform.lock.hcl';
const resize = (host: string) => [
  `Stop Instance prod-${host}`,
  `Update Instance prod-${host} resourcesSpec`,
  `Start Instance prod-${host}`,
];

describeConformance('apply.sh in the fake cloud', fakeCloudNeeds, () => {
  const home = newFolder();
  const step = inSequence();
  let cloud: FakeCloud;
  let project: CloudProject;
  const machine = (host: string) => cloud.world.instance(`prod-${host}`);

  /** What machines.txt must have now. */
  function listMachines(): readonly string[] {
    const [{ address }] = cloud.world.all('NetworkLoadBalancer')[0]!.listeners as [{ address: string }];
    const lines = [...MASTERS, ...WORKERS].map((host) => {
      const { id, privateAddress, publicAddress = '-', status } = machine(host);
      const [role, stack] = MASTERS.includes(host) ? ['master', host] : ['worker', 'workers'];
      return `${role} ${host} ${id} ${privateAddress} ${publicAddress} ${status.toLowerCase()} prod-${stack}`;
    });
    return [`api - - - ${address} - prod-network`, ...lines];
  }

  beforeAll(async () => {
    cloud = await FakeCloud.start();
    // Released projects have keys without the folder.
    project = await CloudProject.init(
      cloud,
      home,
      ['count: 3', 'count: 2'],
      [/key: `.*`/, "key: stack.node.id.replace(/^\\w+/, 'prod')"],
    );
  });
  afterAll(async () => {
    await cloud.stop();
    removeFolder(home);
  });

  step('--check shows the first stack of a new cluster, and pins the provider', async () => {
    const { output, changes } = await project.apply('--check');
    expect(output).toMatch(/yandex_vpc_network\.\w+ will be created/);
    expect(output).toContain(`Commit ${project.path(LOCK)}`);
    expect([changes, project.machines]).toEqual([[], []]);
    expect(project.read(LOCK)).toContain('yandex-cloud/yandex');
  });

  step('creates the machines, and saves their addresses', async () => {
    expect((await project.apply()).output).toMatch(/Next, once the machines answer on SSH: \S+\n$/);
    expect(project.machines).toEqual(listMachines());
  });

  step('--refresh sees a stop and a start in the console, and writes no state', async () => {
    const [before, states] = [project.machines, cloud.world.files];
    for (const host of ['master-0', 'worker-1']) await cloud.stopInstance(`prod-${host}`);
    await cloud.startInstance('prod-master-0');
    expect((await project.apply('--refresh')).changes).toEqual([]);
    expect(project.machines).toEqual(listMachines());
    expect(project.machines.filter((line) => !before.includes(line))).toHaveLength(2);
    expect(cloud.world.files).toEqual(states);
    await cloud.startInstance('prod-worker-1');
  });

  step('a fresh clone takes the lock file, and changes nothing', async () => {
    appendFileSync(project.path(LOCK), '# from git\n');
    const clone = await project.clone('clone');
    const { output, changes } = await clone.apply();
    expect([changes, clone.machines]).toEqual([[], listMachines()]);
    expect(output).not.toContain('Commit ');
    expect(clone.read(`cdktf.out/stacks/prod-workers/${LOCK}`)).toContain('# from git');
  });

  step('another checkout takes over a machine that the state lacks only with --import', async () => {
    const { id } = machine('worker-1');
    await project.run('terraform -chdir=cdktf.out/stacks/prod-workers state rm yandex_compute_instance.worker_1');
    const { output, changes } = await project.apply('--only prod-workers', 1);
    expect(output).toContain(`yandex_compute_instance.worker_1 ${id}\n`);
    expect(changes).toEqual([]);
    expect((await project.run(/\S+ --import \S+/.exec(output)![0])).changes).toEqual([]);
    expect(project.machines).toEqual(listMachines());
  });

  step('--check works before the network has the subnet of a new zone', async () => {
    const other = await project.clone('zone', ...IN_ZONES_A_B_D);
    const { output, changes } = await other.apply('--check');
    expect(output).toMatch(/yandex_vpc_subnet\.\S+ will be created/);
    expect([changes, other.machines]).toEqual([[], listMachines()]);
  });

  for (const [what, from, to] of [
    ['folder', `'${FOLDER_ID}'`, "'b1g0another0folder00'"],
    ['name', "app, 'prod'", "app, 'test'"],
  ] as const) {
    step(`a project with the same keys and another ${what} changes nothing`, async () => {
      const states = cloud.world.files;
      const other = await project.clone(what, [from, to], ['publicApi: true,', '']);
      const { output, changes } = await other.apply('', 1);
      expect(output).toMatch(
        new RegExp(`belongs to another folder or cluster: it has \\S+ in the folder ${FOLDER_ID}`),
      );
      expect([changes, cloud.world.files]).toEqual([[], states]);
    });
  }

  step('--open-access changes only security rules', async () => {
    await project.synth([/operators = .*/, "operators = ['192.0.2.0/24'];"], ['publicApi: true,', 'publicApi: false,']);
    const { changes } = await project.apply('--open-access');
    expect([...new Set(changes.map((change) => change.split(' ')[1]))]).toEqual(['SecurityGroup']);
    const groups = JSON.stringify(cloud.world.all('SecurityGroup'));
    expect([groups.includes('192.0.2.0/24'), groups.includes('203.0.113.0/24')]).toEqual([true, false]);
    await project.synth(['publicApi: false,', 'publicApi: true,']);
  });

  step(
    'a resize over the quota touches no further master, and the printed command and a revert repair it',
    async () => {
      await cloud.setQuotas({ cores: 24 });
      await project.synth(['masters: { cores: 4', 'masters: { cores: 8']);
      const { output, changes } = await project.apply('', 1);
      expect(changes.filter((change) => change.includes('Instance'))).toEqual([
        ...resize('master-0'),
        'Stop Instance prod-master-1',
        'REFUSED Update Instance prod-master-1 resourcesSpec',
      ]);
      expect(output).toContain(`master-0 now has the public address ${machine('master-0').publicAddress}`);
      const start = `yc compute instance start --id ${machine('master-1').id}`;
      expect(output).toContain(`The machine of master-1 is stopped. To start it, run: ${start}\n`);

      await project.synth(['masters: { cores: 8', 'masters: { cores: 4']);
      const early = await project.apply('--only master-0', 1);
      expect([early.changes, early.output.includes(start)]).toEqual([[], true]);
      await project.run(start);
      expect((await project.apply()).changes).toEqual(resize('master-0'));
      expect(project.machines).toEqual(listMachines());
      await cloud.setQuotas({ cores: undefined });
    },
  );

  step('drains and stops workers one at a time', async () => {
    await project.synth(['count: 2, cores: 4', 'count: 2, cores: 8']);
    const { changes } = await project.apply('--only prod-workers');
    expect(changes).toEqual(WORKERS.flatMap((host) => [`drain ${host}`, ...resize(host), `uncordon ${host}`]));
  });

  step('grows an etcd disk and its filesystem while the master runs', async () => {
    await project.synth(['masters: { cores: 4', 'masters: { etcdDiskSize: 100, cores: 4']);
    const { changes } = await project.apply('--only master-1');
    expect(changes).toEqual(['Update Disk prod-master-1-etcd size', 'grow master-1']);
  });

  step('--lost --replace keeps the etcd disk while no master answers', async () => {
    const old = machine('master-1');
    for (const host of MASTERS) await cloud.stopInstance(`prod-${host}`);
    const { changes } = await project.apply('--lost --replace master-1');
    expect(changes).toEqual([
      'Delete Instance prod-master-1',
      'Create Instance prod-master-1',
      'Update TargetGroup prod-api',
    ]);
    expect(machine('master-1').secondaryDisks).toEqual(old.secondaryDisks);
    expect(project.machines).toContain(listMachines()[2]);
  });

  step('the commands that kvorum destroy prints destroy every resource', async () => {
    const { output, changes } = await project.run(`${KVORUM.join(' ')} destroy 2> /dev/null || [ $? = 2 ]`);
    expect(changes).toEqual([]);
    await project.run(`set -e\n${output.replace(/ destroy$/gm, '$& <<< yes')}`);
    expect(cloud.world.resources).toEqual([]);
  });
});
