/** Stacks that the last release applied, with real Terraform and the real provider. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { WITHOUT_USER_DATA } from '../../../lib/yandex/machine';
import { FakeCloud, fakeCloudNeeds } from '../../judges/fake-cloud';
import { describeConformance } from '../../judges/shared';
import { buildLastRelease } from '../../lab/last-release';
import { checkout } from '../../package/built';
import { copyLastPrograms, LAST } from '../../released/last-programs';
import { releasedPath } from '../../released/releases';
import { textsBelow } from '../../support/folders';
import { PUBLIC_KEY } from '../../deckhouse/keys';
import { inSequence } from '../../support/steps';
import type { Sources } from './stack-project';
import { StackProject } from './stack-project';

jest.setTimeout(900_000);

/** A program with an SSH key in place of the placeholder or the example, and without the props that a test adds to running machines. */
function readProgram(folder: string): Sources {
  const adapt = (text: string): string =>
    text
      .replace('= SSH_KEY_PLACEHOLDER', `= '${PUBLIC_KEY}'`)
      .replace(/ssh-ed25519 [^']+/, PUBLIC_KEY)
      .replace(/^ *(?:hostnamePrefix|serialConsole): .*,\n/gm, '');
  return Object.fromEntries(Object.entries(textsBelow(folder)).map(([path, text]) => [path, adapt(text)]));
}

describeConformance('stacks that the last release applied', fakeCloudNeeds, () => {
  let cloud: FakeCloud;

  /** Applies a program with the release, upgrades it, and synthesizes it with the current code. */
  async function update(name: string, secrets?: string): Promise<StackProject> {
    // Without apply.sh, a target group is created before its machines.
    await cloud.allowUnusedTargets();
    const project = new StackProject(cloud, readProgram(releasedPath(LAST, 'programs', name)));
    project.useLibrary(await buildLastRelease());
    if (secrets !== undefined) await project.kvorum(`secrets init ${secrets}`);
    await project.synth();
    await project.apply();
    if (secrets !== undefined) await project.kvorum('accept --adopt');
    project.useLibrary(checkout);
    const upgraded = join(cloud.folder, 'upgraded');
    copyLastPrograms(upgraded);
    project.useSources(readProgram(join(upgraded, 'programs', name)));
    await project.synth();
    return project;
  }

  describe.each([
    ['examples/kubeadm-yandex', '~/.kvorum/prod'],
    ['examples/yandex-machines', undefined],
  ])('for %s', (name, secrets) => {
    beforeAll(async () => void (cloud = await FakeCloud.start()));
    afterAll(() => cloud.stop());

    it('plan empty', async () => (await update(name, secrets)).expectEmptyPlans());
  });

  describe('for the program of init', () => {
    const step = inSequence();
    let project: StackProject;
    const disruptions = (): readonly string[] => cloud.world.journal.filter((line) => /Stop|Delete/.test(line));

    beforeAll(async () => void (cloud = await FakeCloud.start()));
    afterAll(() => cloud.stop());

    step('plan empty', async () => {
      project = await update('init/kubeadm-yandex', 'secrets');
      await project.expectEmptyPlans();
    });

    step('grow the etcd disk without a stop', async () => {
      await project.edit('cluster.js', 'publicAddresses: true', 'publicAddresses: true, etcdDiskSize: 64');
      // The update's audit policy still waits for its runbook.
      expect(await project.kvorum('plan', 3)).toMatch(/master_0_etcd +size +32 -> 64 +the disk grows while/);
      await project.apply(['prod-master-0']);
      expect(cloud.world.disk('prod-master-0-etcd').size).toBe(64);
      expect(disruptions()).toEqual([]);
    });

    step('add a worker after a boot disk was grown in the console', async () => {
      await cloud.resizeDisk(cloud.world.instance('prod-worker-0').bootDisk.id, 70);
      await project.edit('cluster.js', 'count: 3', 'count: 4');
      await project.apply(['prod-workers']);
      expect(cloud.world.instance('prod-worker-3').status).toBe('RUNNING');
      expect(disruptions()).toEqual([]);
    });

    step('give a boot disk size, a prefix and the serial console setting only to new machines', async () => {
      await project.edit('cluster.js', 'publicApi:', "hostnamePrefix: 'prod', publicApi:");
      await project.edit('cluster.js', 'count: 4', 'count: 5, bootDiskSize: 60');
      await project.apply(['prod-workers']);
      await project.expectEmptyPlans(['prod-master-0']);
      expect(cloud.world.instance('prod-worker-1')).toMatchObject({ hostname: 'worker-1', bootDisk: { size: 50 } });
      const created = cloud.world.instance('prod-worker-4');
      expect(created).toMatchObject({ hostname: 'prod-worker-4', bootDisk: { size: 60 } });
      expect(created.userData).toContain('hostname: worker-4');
      expect(disruptions()).toEqual([]);
    });

    step('label the running resources in place', async () => {
      await project.edit('cluster.js', 'publicApi:', "labels: { team: 'platform' }, publicApi:");
      expect(await project.kvorum('plan', 3)).toMatch(/yandex_vpc_network\.prod +labels/);
      await project.apply();
      await project.expectEmptyPlans();
      const { resources } = cloud.world;
      const unlabeled = resources.filter(({ name, labels }) => name?.startsWith('prod') && labels?.team !== 'platform');
      expect(unlabeled.map(({ name }) => name)).toEqual([]);
      expect(cloud.world.find('Network', 'prod').labels).toMatchObject({ team: 'platform' });
      expect(disruptions()).toEqual([]);
    });

    step('erase the user data, and nothing else', async () => {
      const machines = { worker_0: WITHOUT_USER_DATA, worker_4: WITHOUT_USER_DATA };
      const override = JSON.stringify({ resource: { yandex_compute_instance: machines } });
      writeFileSync(project.at('cdktf.out/stacks/prod-workers/test_override.tf.json'), override);
      await project.apply(['prod-workers']);
      await project.expectEmptyPlans(['prod-workers']);
      const metadataOf = (name: string): unknown => cloud.world.find('Instance', name).metadata;
      expect(metadataOf('prod-worker-0')).toEqual({ 'serial-port-enable': '1' });
      expect(metadataOf('prod-worker-4')).toEqual({ 'serial-port-enable': '0' });
      expect(disruptions()).toEqual([]);
    });
  });
});
