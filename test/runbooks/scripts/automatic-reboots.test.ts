/** Hosts that were created with automatic reboots: status.sh reports them, and `update-hosts` turns the reboots off. */
import { utimesSync } from 'node:fs';

import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { kubeadmShape } from '../shapes';
import { onlySteps } from './only-steps';
import { KUBECTL, StatusHosts } from './status/status-hosts';

const SHAPE = kubeadmShape(3, { joins: 'boot', hostUpdates: { method: 'image' } });
const onDisk = (script: string): string => script.replace(/\/etc\/(?:zincati|machine-id)|\/run\/ostree/g, '${DISK-}$&');
const UPDATE = onDisk(onlySteps(planOf(Operation.updateHosts(), SHAPE).script(), /^reboots$/));
const SYSTEMCTL = `'is-active --quiet locksmithd.service' | 'is-active --quiet zincati.service') [ ! -e "$DISK/stopped-$3" ] ;;
'stop zincati.service') touch "$DISK/stopped-$2" ;;
'mask --now locksmithd.service')
  mkdir -p "$DISK/etc/systemd/system" && ln -s /dev/null "$DISK/etc/systemd/system/$3" && touch "$DISK/stopped-$3" ;;`;

let world: StatusHosts;
beforeEach(() => {
  world = new StatusHosts(SHAPE);
  world.statusScript = onDisk(world.statusScript);
  world.override('systemctl', SYSTEMCTL);
  world.override('kubectl', `*' get poddisruptionbudgets '* | *' get pods '*emptyDir*) ;;\n${KUBECTL}`);
  for (const address of world.addresses) world.write(address, 'etc/machine-id');
});
afterEach(() => world.end());

const install = (name: string, text: string): void => world.keep(`programs/${name}`, `#!/bin/bash\n${text}\n`, 0o755);
const SYSTEMS = {
  Flatcar: () => install('update_engine_client', '[ ! -e "$DISK/staged" ] || echo UPDATE_STATUS_UPDATED_NEED_REBOOT'),
  'Fedora CoreOS': () => install('rpm-ostree', 'unknown_command "$@"'),
};

describe.each(Object.entries(SYSTEMS))('%s', (_, installSystem) => {
  beforeEach(installSystem);

  test('the runbook ends the note, and leaves a host that the program lets reboot', async () => {
    world.keep('rebooting-hosts.txt', '# a comment\nmaster-2\n');
    await world.expectVerdict(0, [['master-1, master-3: automatic reboots for updates are on', './update-hosts.sh']]);
    expect(await world.run(UPDATE)).toMatchObject({ code: 0, stderr: '' });
    await world.expectVerdict(0, []);
    world.keep('rebooting-hosts.txt', '');
    await world.expectVerdict(0, [['master-2: automatic reboots for updates are on', './update-hosts.sh']]);
  });

  test('an update that waits for a reboot is a note', async () => {
    expect(await world.run(UPDATE)).toMatchObject({ code: 0 });
    for (const path of ['staged', 'run/ostree/staged-deployment']) world.write('10.0.0.3', path);
    await world.expectVerdict(0, [['master-3: an update of the operating system waits', './update-hosts.sh']]);
  });
});

test('Fedora CoreOS downloads nothing without Zincati, so a month without a check is a note', async () => {
  SYSTEMS['Fedora CoreOS']();
  expect(await world.run(UPDATE)).toMatchObject({ code: 0 });
  const age = (address: string, path: string, days: number): void => {
    const time = Date.now() / 1000 - days * 86_400;
    world.write(address, path);
    utimesSync(world.path(`disks/${address}/${path}`), time, time);
  };
  for (const address of world.addresses) age(address, 'etc/machine-id', 90);
  age('10.0.0.2', 'var/lib/kvorum/update-fetched', 29);
  age('10.0.0.3', 'var/lib/kvorum/update-fetched', 32);
  await world.expectVerdict(0, [['master-1, master-3: nothing has checked for updates', './update-hosts.sh']]);
});

test("the reboots of hosts that kvorum has not configured are their owner's", () => {
  const shape = kubeadmShape(3, { hostUpdates: { method: 'image' } });
  expect(planOf(Operation.updateHosts(), shape).script()).not.toMatch(/^step reboots /m);
});
