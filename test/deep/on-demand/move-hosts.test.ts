/** A master moves to another address by its runbook, which is killed on the way. */
import { join } from 'node:path';

import { Operation } from 'kvorum/operations';

import { edit } from '../../docs/tutorial';
import { describeJourney } from '../../lab/describe-journey';
import { IgnitionHosts } from '../../lab/ignition-hosts';
import { NODES } from '../../lab/journey';
import { macOf } from '../../lab/network';

const [OLD, NEW] = ['10.0.0.12', '10.0.0.19'];

describeJourney('move-hosts', {}, (journey, step) => {
  const { lab } = journey;
  const hosts = new IgnitionHosts(journey, 'image');

  step('creates a cluster', async () => {
    await hosts.init();
    journey.addProps('hardening: false');
    await hosts.install();
  });

  step('a master gets a new machine at another address, and the others find it there', async () => {
    // Only a cloud's zones lead to this runbook, so a copy of the program writes the new machine's config.
    const project = join(lab.home, 'moved');
    await journey.reader.type(`cp -a . ${project}`);
    edit(join(project, 'cluster.ts'), [OLD, NEW], [macOf(OLD), macOf(NEW)]);
    await journey.reader.type(`cd ${project}\nrm -r kvorum.lock.json kvorum.out dist\nnpm run synth`);
    hosts.addRunbook(Operation.moveHosts({ to: [{ name: 'master-2', address: NEW }] }), 3, 'boot');
    const recreate = async () => {
      await lab.host('master-2').destroy();
      await hosts.boot('master-2', { address: NEW, project });
    };
    await journey.reacting([[/machine-master-2: starting/, recreate]], () =>
      journey.keepingTheApiUp(() => journey.runbook('move-hosts', { killAt: 'remove-master-2' })),
    );
    expect((await journey.ofNodes('status.addresses[0].address'))[2]).toBe(NEW);
    for (const files of await lab.execOn(NODES, 'cat /etc/hosts /etc/haproxy/haproxy.cfg')) {
      expect(files).toContain(`${NEW}:6443`);
      expect(files).not.toContain(OLD);
    }
    await journey.waitForTraffic();
  });
});
