/**
 * The law of interrupted runs, with real Terraform and the real provider: whichever operation of the cloud a run ends in, the next
 * run goes on, and the cloud ends as if nothing had happened. Each test continues the one before.
 */
import { FakeCloud, fakeCloudNeeds } from '../../judges/fake-cloud';
import { describeConformance } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { inSequence } from '../../support/steps';
import { CloudProject } from './cloud-project';
import type { Interruption } from './interruptions';
import { applyWithInterruptions } from './interruptions';

jest.setTimeout(3_600_000);

describeConformance('apply.sh in the fake cloud', fakeCloudNeeds, () => {
  describe.each<Interruption>(['SIGKILL', 'SIGINT', 'a timeout', 'a failure'])('after %s in every operation', (how) => {
    const home = newFolder();
    const step = inSequence();
    let cloud: FakeCloud;
    let project: CloudProject;
    const machine = (host: string) => cloud.world.instance(`prod-${host}`);
    const listIds = () => cloud.world.resources.map(({ id }) => id);

    /** Returns the operations that have succeeded. Each kind of them was interrupted. */
    async function apply(words?: string): Promise<readonly string[]> {
      const start = cloud.world.journal.length;
      const interrupted = await applyWithInterruptions(cloud, project, how, words);
      // After a timeout, the same run goes on with the group's next rule, while the cloud is still busy with the first.
      const unsuccessful = how === 'a timeout' ? 'REFUSED UpdateRules ' : 'FAILED ';
      const done = cloud.world.journal.slice(start).filter((entry) => !entry.startsWith(unsuccessful));
      expect(new Set(done)).toEqual(interrupted);
      return done;
    }

    async function expectFinished(): Promise<void> {
      const { world } = cloud;
      expect(world.operations).toEqual([]);
      expect(Object.keys(world.files).filter((name) => name.endsWith('.tflock'))).toEqual([]);
      expect(world.instances.map(({ status }) => status)).toEqual(['RUNNING', 'RUNNING']);
      const { id, targets } = world.find('TargetGroup', 'prod-api');
      expect(targets).toMatchObject([{ address: machine('master-0').privateAddress }]);
      expect(world.find('NetworkLoadBalancer', 'prod-api').attachedTargetGroups).toMatchObject([{ targetGroupId: id }]);
      // A rule that the state does not have could never be closed again.
      const states = Object.values(world.files).join('');
      const rules = world.all('SecurityGroup').flatMap((group) => group.rules);
      expect([...world.resources, ...rules].filter((one) => !states.includes(one.id))).toEqual([]);
      expect((await project.apply('--plan')).output).not.toMatch(/ will be | must be /);
    }

    beforeAll(async () => {
      cloud = await FakeCloud.start();
      project = await CloudProject.init(
        cloud,
        home,
        ['replicas: 3', 'replicas: 1'],
        ['count: 3', 'count: 1'],
        ['publicApi: true,', "publicApi: true, zones: ['ru-central1-a'],"],
      );
    });
    afterAll(async () => {
      await cloud.stop();
      removeFolder(home);
    });

    step('creates each resource once', async () => {
      const created = (await apply()).filter((entry) => /^(Create|Delete) /.test(entry));
      const named = cloud.world.resources.filter(({ name }) => name !== undefined);
      expect(created.toSorted()).toEqual(named.map(({ kind, name }) => `Create ${kind} ${name}`).sort());
      await expectFinished();
    });

    step('resizes machines and a disk, changes a rule, and keeps every resource', async () => {
      const before = listIds();
      await project.synth(
        ['masters: { cores: 4', 'masters: { etcdDiskSize: 40, cores: 8'],
        ['count: 1, cores: 4', 'count: 1, cores: 8'],
        [/apiClients: operators/, "apiClients: ['192.0.2.0/24']"],
      );
      await apply();
      expect(listIds()).toEqual(before);
      expect(cloud.world.instances.map(({ cores }) => cores)).toEqual([8, 8]);
      expect(machine('master-0').secondaryDisks.etcd!.size).toBe(40);
      await expectFinished();
    });

    step('gives a master that is gone a new machine with the same etcd disk', async () => {
      const { secondaryDisks } = machine('master-0');
      await cloud.deleteInstance('prod-master-0');
      expect((await apply()).toSorted()).toEqual(['Create Instance prod-master-0', 'Update TargetGroup prod-api']);
      expect(machine('master-0').secondaryDisks).toEqual(secondaryDisks);
      await expectFinished();
    });

    step('destroys everything', async () => {
      await apply('--destroy-cluster prod');
      expect(cloud.world.resources).toEqual([]);
    });
  });
});
