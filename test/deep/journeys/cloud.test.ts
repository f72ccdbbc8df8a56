/** A cluster in Yandex Cloud, with real Terraform and the real provider against the fake cloud. */
import { commandsOf } from '../../docs/tutorial';
import { CLOUD_TUTORIAL, describeCloudJourney } from '../../lab/cloud/journey';
import { MASTERS, TRUST_NEW_KEY } from '../../lab/journey';

describeCloudJourney('cloud', {}, (journey, step) => {
  const { cloud, lab } = journey;

  step('creates three masters as the tutorial says', async () => {
    await journey.init();
    journey.useMirrors();
    journey.edit([/ *workers: .*\n/, '']);
    await journey.reader.type('npm run synth');
    await journey.reader.follow(CLOUD_TUTORIAL, 'Create the machines');
    for (const name of MASTERS) await lab.host(name).exec('cloud-init status --wait || [ $? = 2 ]');

    const fillIn = (text: string) =>
      text
        .replaceAll('PUBLIC_ADDRESS', cloud.world.instance('master-0').publicAddress!)
        .replace('API_ADDRESS', journey.apiAddress);
    journey.edit(["login: { user: 'ops' }", fillIn("login: { user: 'ops', jumpHost: 'ops@PUBLIC_ADDRESS' }")]);
    await journey.reacting([TRUST_NEW_KEY], () => journey.reader.type(fillIn(commandsOf(CLOUD_TUTORIAL, 'Install'))));
    for (const heading of ['Connect, and verify the backup', 'Commit the program and the lock']) {
      await journey.reader.follow(CLOUD_TUTORIAL, heading);
    }
    await journey.deployEcho();
    await journey.waitForTraffic(MASTERS);
    const mounts = await lab.execOn(MASTERS, 'findmnt --noheadings --output PARTLABEL /var/lib/etcd');
    expect(mounts).toEqual(MASTERS.map(() => 'etcd'));
  });

  step('TEMP fails', () => { if (process.env.KVORUM_CONTINUE !== '1') throw new Error('temp'); });
});
