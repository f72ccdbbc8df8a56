/** The program of `kvorum init --os flatcar`, on the lab's stand-in for Flatcar. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { until } from '../../judges/run';
import { describeJourney } from '../../lab/describe-journey';
import { write } from '../../lab/files';
import { IgnitionHosts, WAITING_FOR_HOSTS } from '../../lab/ignition-hosts';
import { MASTERS, NODES, TRUST_NEW_KEY } from '../../lab/journey';

/** It stands in for Flatcar's updater, and has an update for all hosts but the last. */
const UPDATE_ENGINE = `#!/bin/sh
if [ "$1" = -update ]; then [ "$(uname -n)" != master-2 ] && grep -qx VERSION=1 /etc/os-release && touch /run/update-waits; exit 0; fi
echo "LAST_CHECKED_TIME=$(date +%s)"
if [ -e /run/update-waits ]; then echo CURRENT_OP=UPDATE_STATUS_UPDATED_NEED_REBOOT; else echo CURRENT_OP=UPDATE_STATUS_IDLE; fi
`;

describeJourney('ignition', {}, (journey, step) => {
  const { lab } = journey;
  const hosts = new IgnitionHosts(journey, 'bakery');
  const first = lab.host('master-0');

  step('neither new masters nor apply.sh create a cluster unless they are asked to', async () => {
    await hosts.init();
    await journey.reader.type('npm run synth');
    for (const name of MASTERS) await hosts.boot(name);
    for (const host of lab.hosts) await lab.ssh.waitForLogin(host);
    const outcome = await journey.run(`kvorum.out/prod/apply.sh --accept-host-keys ${MASTERS.join(' ')}`);
    expect(outcome).toMatchObject({ code: 1, stderr: expect.stringContaining('--create-cluster') });
    expect(await first.exec('ls /var/lib/kvorum/begun-* || true')).toBe('');
  });

  step('kvorum apply waits for the last host, and fails when the first loses power in its init', async () => {
    const bootAndFail = async () => {
      await hosts.boot('worker-0');
      await until('kubeadm runs', () => existsSync(join(first.disk, 'etc/kubernetes/manifests/etcd.yaml')));
      await first.powerOff();
    };
    await journey.reacting([[WAITING_FOR_HOSTS, bootAndFail]], () => journey.reader.type('! npx kvorum apply'));
    await first.powerOn();
    await lab.ssh.waitForLogin(first);
  });

  step('the next apply creates the cluster', async () => {
    await journey.install();
    await journey.expectWorking();
    expect(await first.exec('ls /etc/kvorum')).not.toMatch(/^init\./m);
  });

  step('updates the masters that have an update, although the runbook is killed', async () => {
    for (const { disk } of MASTERS.map((name) => lab.host(name))) {
      write(join(disk, 'var/lib/kvorum/bin/update_engine_client'), UPDATE_ENGINE, 0o755);
      write(join(disk, 'etc/os-release'), 'ID=flatcar\nVERSION=1\n');
      write(join(disk, 'etc/tmpfiles.d/update.conf'), 'f+! /etc/os-release - - - - ID=flatcar\\nVERSION=2\\n\n');
    }
    // The program has turned automatic reboots off. The runbook must do so on older machines.
    const updater = '/etc/systemd/system/locksmithd.service';
    await lab.execOn(MASTERS, `rm ${updater} && systemctl daemon-reload`);
    await journey.keepingTheApiUp(() => journey.runbook('update-masters', { killAt: 'fetch-master-1' }));
    expect(await lab.execOn(MASTERS, 'grep VERSION /etc/os-release')).toEqual(['VERSION=2', 'VERSION=2', 'VERSION=1']);
    expect(await lab.execOn(MASTERS, `readlink ${updater}`)).toEqual(MASTERS.map(() => '/dev/null'));
  });

  step('replaces a master that has failed permanently, although the runbook is killed', async () => {
    await lab.host('master-2').destroy();
    const boot = [/Boot a machine with the Ignition config/, () => hosts.boot('master-2')] as const;
    const replace = async () => {
      await journey.killAt('replace-master', 'remove', 'npx kvorum run replace-master --dead master-2 <<< master-2');
      await journey.replaceMaster('master-2', TRUST_NEW_KEY, boot);
    };
    expect((await journey.probe(() => journey.keepingTheApiUp(replace))).failed).toBeLessThanOrEqual(5);
    await journey.expectWorking();
  });

  step('destroys the cluster', async () => {
    expect(await journey.destroy()).toContain('reinstall the hosts');
    await journey.expectNoLeftovers(NODES);
  });
});
