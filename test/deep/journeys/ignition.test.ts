/** The program of `kvorum init --os flatcar`, on the lab's stand-in for Flatcar: a cluster is created, loses a master, and is destroyed. */
import { join } from 'node:path';

import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { describeConformance } from '../../judges/shared';
import { bakeryOf, CONTAINERD, createFlatcarDisk, publishExtensions } from '../../lab/flatcar';
import { Journey, MASTERS, NUMBERS, TRUST_NEW_KEY } from '../../lab/journey';
import { macOf } from '../../lab/network';
import { labJudges } from '../../lab/releases';
import { inSequence } from '../../support/steps';

const NODES = [...MASTERS, 'worker-0'];

jest.setTimeout(1_800_000);

describeConformance('the journey "ignition"', { judges: labJudges() }, () => {
  const journey = new Journey('flatcar');
  const { lab } = journey;
  const step = inSequence();
  const addressOf = (name: string) => `${lab.network.prefix}.${NUMBERS[name]}`;

  /** Installs hosts with their `.ign` files, which also give them their addresses and their user. */
  async function boot(...names: readonly string[]): Promise<void> {
    for (const name of names) {
      const host = lab.host(name);
      host.create({ address: addressOf(name), assignsAddress: false });
      await createFlatcarDisk(lab, host, join(journey.reader.project, `kvorum.out/prod/hosts/${name}/${name}.ign`));
      lab.ssh.addHost(host);
      await host.powerOn();
    }
  }

  beforeAll(async () => {
    await journey.start();
    await publishExtensions(lab);
  });
  afterAll(() => journey.stop());

  step('creates a cluster of hosts that boot while kvorum apply waits', async () => {
    await journey.init(`--os flatcar --release ${CI_RELEASE} --ssh-key ${lab.ssh.publicKey}`);
    const mirror = `mirror: '${bakeryOf(lab)}'`;
    const containerd = JSON.stringify({ version: CONTAINERD, mirrors: lab.servers.registryMirrors });
    const balancers = `haproxy: { version: '3.2.5', ${mirror} }, keepalived: { version: '2.3.1', ${mirror} }`;
    journey.useSoftware(`bakery({ ${mirror} })`, `containerd(${containerd})`);
    journey.edit(
      [/^/, "import { BalancerPrograms } from 'kvorum/balancer';\n"],
      ['new NodeLocalEndpoint({', `new NodeLocalEndpoint({ programs: BalancerPrograms.bakery({ ${balancers} }),`],
      ['flatcar({', `flatcar({ contains: { containerd: '${CONTAINERD}' },`],
      ...NODES.map((name) => [`52:54:00:00:00:${NUMBERS[name]}`, macOf(addressOf(name))] as const),
    );
    await journey.reacting([[/Waiting until every host answers over SSH/, () => boot(...NODES)]], () =>
      journey.install(),
    );
    await journey.expectWorking(NODES);
  });

  step('replaces a master that has failed permanently', async () => {
    const dead = lab.host('master-2');
    const replace = () => journey.reader.follow('broken/master.md', 'Replace a master that has failed permanently');
    const reactions = [
      TRUST_NEW_KEY,
      [/Type master-2 to continue/, 'master-2'],
      [/Boot a machine with the Ignition config/, () => boot(dead.name)],
    ] as const;
    await dead.destroy();
    await journey.keepingTheApiUp(() => journey.reacting(reactions, replace));
    await journey.expectWorking(NODES);
  });

  step('destroys the cluster', async () => {
    expect(await journey.destroy()).toContain('reinstall the hosts');
    await journey.expectNoLeftovers(NODES);
  });
});
