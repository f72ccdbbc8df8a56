/** The targets of the load balancers follow the machines, with real Terraform and the real provider. Each test continues the one before. */
import { FakeCloud, fakeCloudNeeds } from '../../judges/fake-cloud';
import { describeConformance } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { inSequence } from '../../support/steps';
import { KVORUM } from '../infrastructures/project';
import { CloudProject, IN_ZONES_A_B_D } from './cloud-project';

jest.setTimeout(1_800_000);

const BALANCER = "balancer: { ports: [{ port: 443, targetPort: 30443 }], clients: ['0.0.0.0/0'] }";

describeConformance('the targets of load balancers', fakeCloudNeeds, () => {
  describe.each(['need a machine', 'may be unused'])('if they %s', (rule) => {
    const home = newFolder();
    const step = inSequence();
    let cloud: FakeCloud;
    let project: CloudProject;
    const listAddresses = () => cloud.world.all('NetworkLoadBalancer').map(({ listeners }) => listeners[0].address);
    const accept = (words = '') => project.run(`${KVORUM.join(' ')} accept ${words}`);

    function expectTargets(name: string, hosts: readonly string[]): void {
      const { world } = cloud;
      const { id, targets } = world.find('TargetGroup', name);
      expect(world.find('NetworkLoadBalancer', name).attachedTargetGroups).toMatchObject([{ targetGroupId: id }]);
      expect(targets.map(({ address }: { address: string }) => address).sort()).toEqual(
        hosts.map((host) => world.instance(`prod-${host}`).privateAddress).sort(),
      );
    }

    beforeAll(async () => {
      cloud = await FakeCloud.start();
      if (rule === 'may be unused') await cloud.allowUnusedTargets();
      project = await CloudProject.init(
        cloud,
        home,
        ['replicas: 3', 'replicas: 1'],
        ['count: 3', `${BALANCER}, count: 1`],
        ...IN_ZONES_A_B_D,
      );
    });
    afterAll(async () => {
      await cloud.stop();
      removeFolder(home);
    });

    step(
      'are created after the machines, in the steps of kvorum apply, and the balancers keep their addresses',
      async () => {
        const apply = (stack: string) =>
          project.run(`KVORUM_RUN_FOLDER=. kvorum.out/prod/apply.sh --only prod-${stack}`);
        await apply('network');
        const addresses = listAddresses();
        await apply('master-0');
        expect(cloud.world.all('TargetGroup')).toEqual([]);
        await apply('workers');
        expectTargets('prod-api', ['master-0']);
        expectTargets('prod-workers', ['worker-0']);
        expect([addresses.length, listAddresses()]).toEqual([2, addresses]);
        expect((await project.apply()).changes).toEqual([]);
      },
    );

    step('gain new masters and workers', async () => {
      await project.synth(['replicas: 1', 'replicas: 3'], ['count: 1', 'count: 2']);
      await project.apply('--only prod-network');
      await project.apply('--only master-1');
      expectTargets('prod-api', ['master-0', 'master-1']);
      await project.apply();
      expectTargets('prod-api', ['master-0', 'master-1', 'master-2']);
      expectTargets('prod-workers', ['worker-0', 'worker-1']);
    });

    step('have the new machine of a replaced master', async () => {
      await cloud.stopInstance('prod-master-1');
      const { changes } = await project.apply('--replace master-1');
      expect(changes.slice(0, 2)).toEqual(['Delete Instance prod-master-1', 'Create Instance prod-master-1']);
      expectTargets('prod-api', ['master-0', 'master-1', 'master-2']);
    });

    step('lose the masters that leave the program, while those still run', async () => {
      await project.synth(['replicas: 3', 'replicas: 1']);
      expect((await project.apply('--only prod-network')).changes).toEqual(['Update TargetGroup prod-api']);
      expectTargets('prod-api', ['master-0']);
      await project.synth(['replicas: 1', 'replicas: 3']);
      await project.apply('--only prod-network');
      expectTargets('prod-api', ['master-0', 'master-1', 'master-2']);
    });

    step('follow the machines that move to another zone', async () => {
      await accept('--adopt');
      await project.synth(["'ru-central1-b', 'ru-central1-d'", "'ru-central1-d', 'ru-central1-e'"]);
      await project.apply('--only prod-network');
      await cloud.stopInstance('prod-master-1');
      for (const [host, zone] of Object.entries({ 'master-1': 'ru-central1-e', 'worker-1': 'ru-central1-d' })) {
        await project.apply(`--replace ${host}`);
        expect(cloud.world.find('Instance', `prod-${host}`).zoneId).toBe(zone);
        expectTargets('prod-api', ['master-0', 'master-1', 'master-2']);
        expectTargets('prod-workers', ['worker-0', 'worker-1']);
      }
    });

    step('are destroyed with the cluster', async () => {
      await project.apply('--destroy-cluster prod');
      expect(cloud.world.resources).toEqual([]);
    });
  });
});
