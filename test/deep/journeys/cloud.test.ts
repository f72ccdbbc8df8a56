/** The life of a cluster in Yandex Cloud, with real Terraform and the real provider against the fake cloud. */
import { readFileSync } from 'node:fs';

import { CLOUD_TUTORIAL, describeCloudJourney, OPERATORS, OUTSIDE_OPERATORS } from '../../lab/cloud/journey';
import { confirming, MASTERS, NODES, RUNBOOKS, TRUST_NEW_KEY } from '../../lab/journey';

const GIGABYTE = 2 ** 30;
const APPLY = "npx kvorum apply\ngit commit -am 'Change the cluster'";

describeCloudJourney('cloud', {}, (journey, step) => {
  const { cloud, lab } = journey;
  const type = (commands: string) => journey.reader.type(commands);
  const instances = (names: readonly string[]) => names.map((name) => cloud.world.instance(`prod-${name}`));
  const ids = (names: readonly string[]) => instances(names).map(({ id }) => id);
  const exec = (name: string, command: string) => journey.hostOf(name).exec(command);
  const countSetAside = async (name: string) => Number(await exec(name, 'ls /var/lib/etcd-old/*/snap/db | wc -l'));

  /** What the cloud does during an action, as `VERB KIND NAME`. */
  async function changesDuring(action: () => Promise<unknown>): Promise<readonly string[]> {
    const before = cloud.world.journal.length;
    await action();
    return cloud.world.journal.slice(before);
  }

  step('is created with one command', async () => {
    await journey.init();
    journey.useMirrors();
    journey.edit([/ *workers: .*\n/, '']);
    await journey.reader.follow(CLOUD_TUTORIAL, 'Create the cluster', (text) => text.replace(/^export .*\n/, ''));
    for (const heading of ['Connect, and verify the backup', 'Commit the program and the lock']) {
      await journey.reader.follow(CLOUD_TUTORIAL, heading);
    }
    await journey.deployEcho();
    await journey.expectWorking(MASTERS);
    expect(readFileSync(journey.kubeconfig, 'utf8')).toContain(`https://${journey.apiAddress}:6443`);
    expect(await type('git ls-files')).toContain('.terraform.lock.hcl');
    for (const name of MASTERS) expect(await exec(name, 'findmnt -no PARTLABEL /var/lib/etcd')).toBe('etcd\n');
  });

  step('gets a worker', async () => {
    journey.edit(['sshClients:', 'workers: { count: 1, cores: 4, memory: 8 },\n      sshClients:']);
    await type(APPLY);
    await journey.expectWorking();
  });

  step('lets in an operator whose address has changed', async () => {
    await lab.network.moveOperator(OUTSIDE_OPERATORS);
    expect(await lab.connect(instances(MASTERS)[0]!.publicAddress!, 22)).toBe('no answer');
    journey.edit([`['${OPERATORS}']`, `['${OUTSIDE_OPERATORS}/32']`]);
    const changes = await changesDuring(() => type(APPLY));
    expect(changes.filter((change) => !change.includes('SecurityGroup'))).toEqual([]);
    expect(await type('npx kvorum plan')).toContain('nothing changes');
  });

  step('touches no further master after the cloud has refused a resize', async () => {
    await cloud.setQuotas({ cores: 21 });
    journey.edit(['masters: { cores: 4', 'masters: { etcdDiskSize: 40, cores: 8']);
    const shown = await type('! npx kvorum apply');
    expect(instances(MASTERS).map(({ status, cores }) => `${status} ${cores}`)).toEqual([
      'RUNNING 8',
      'STOPPED 4',
      'RUNNING 4',
    ]);
    await type(/yc compute instance start --id \w+/.exec(shown)![0]);
  });

  step.attached('is resized one machine at a time, and its etcd disks grow', async () => {
    await cloud.setQuotas({ cores: undefined });
    journey.edit(['count: 1, cores: 4', 'count: 1, cores: 2']);
    let shown = '';
    const changes = await changesDuring(async () => (shown = await type(`env -u KUBECONFIG ${APPLY}`)));
    expect(changes.filter((change) => /^(Stop|Start) /.test(change))).toEqual(
      NODES.slice(1).flatMap((name) => [`Stop Instance prod-${name}`, `Start Instance prod-${name}`]),
    );
    expect(shown).toContain('node/worker-0 drained');
    for (const name of MASTERS) {
      expect(Number(await exec(name, 'df -B1 --output=size /var/lib/etcd | tail -1'))).toBeGreaterThan(39 * GIGABYTE);
    }
    await journey.waitForControlPlane();
    await journey.waitForDnsPods();
    await journey.expectWorking();
  });

  step('is reached without Node and Terraform when the master that was the way in is dead', async () => {
    await journey.loseMachines('prod-master-0');
    const { stdout } = await journey.run(`TF=missing ${RUNBOOKS}/status.sh`);
    expect(stdout).toContain('replace-master');
    for (const name of NODES.slice(1)) expect(stdout).not.toMatch(new RegExp(`${name}.*(unreachable|does not answer)`));
  });

  step.attached('replaces that master in one terminal', async () => {
    const [oldId, ...others] = ids(NODES);
    const disk = cloud.world.disk('prod-master-0-etcd').id;
    await journey.replaceMaster('master-0', confirming('delete master-0'), TRUST_NEW_KEY);
    expect(ids(NODES)).toEqual([expect.not.stringMatching(oldId!), ...others]);
    expect(cloud.world.disk('prod-master-0-etcd').id).toBe(disk);
    expect(await countSetAside('master-0')).toBe(1);
    await journey.waitForDnsPods();
    await journey.expectWorking();
  });

  step('does not restore a snapshot over the newer data of lost masters', async () => {
    await type('npx kvorum backup');
    await journey.kubectl('create configmap newer-than-the-backup');
    const restore = `npx kvorum restore ${journey.snapshots().at(-1)}`;
    await journey.loseMachines(...MASTERS.map((name) => `prod-${name}`));

    expect(await changesDuring(() => journey.run(`${restore} <<< prod`))).toEqual([]);
    const shown = await journey.reacting([confirming(`delete ${MASTERS.join(' ')}`)], () => type(`! ${restore}`));
    expect(shown).toMatch(/may be newer than the snapshot[^]*kvorum restore.* --from-disk/);
  });

  step.attached('is restored from the newest etcd disk', async () => {
    const follow = () => journey.reader.follow('broken/quorum.md', 'No master is left in Yandex Cloud');
    expect(await changesDuring(() => journey.reacting([confirming('prod')], follow))).toEqual([]);
    await journey.kubectl('get configmap newer-than-the-backup');
    for (const name of MASTERS) expect(await countSetAside(name)).toBeGreaterThan(0);
    await journey.kubectl('delete pods --selector app=echo');
    await journey.waitForDnsPods();
    await journey.expectWorking();
  });

  step('is destroyed after a last backup, and only with the flag', async () => {
    const address = await cloud.call('Address', 'Create', { name: 'of-the-user', externalIpv4AddressSpec: {} });
    expect(await changesDuring(() => type('npx kvorum destroy || [ $? = 2 ]'))).toEqual([]);
    await journey.kubectl('create configmap in-the-last-backup');
    await journey.reacting([confirming('prod')], () => journey.reader.follow('how-to/delete.md', 'Yandex Cloud'));
    expect(cloud.world.resources.map(({ id }) => id)).toEqual([address]);
    expect(readFileSync(journey.snapshots().at(-1)!).includes('in-the-last-backup')).toBe(true);
  });
});
