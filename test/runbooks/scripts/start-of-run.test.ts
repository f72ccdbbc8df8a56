/** A new run counts from its own start, and a resumed one from that of the run which it continues. */
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const SCRIPT = onlySteps(planOf(Operation.restartMasters(), kubeadmShape(1)).script(), /^reboot/);
const HOUR = 3600;

let world: StubHosts;
beforeEach(() => {
  world = new StubHosts(hosts(1));
  world.write('10.0.0.1', 'seconds-on', `${HOUR}`);
  world.override('systemd-run', `*' systemctl reboot') echo reboot >> "$LAB/changes"; echo -1 > "$DISK/seconds-on" ;;`);
});
afterEach(() => world.end());

const line = (hoursAgo: number, text: string) =>
  `${new Date(Date.now() - hoursAgo * HOUR * 1000).toISOString().slice(0, 19)}Z ${text}`;
const run = (hoursAgo: number, step: string, options = '') => [
  line(hoursAgo, `restart-masters 0123${options}`),
  line(hoursAgo, `begins ${step}`),
];

test.each([
  ['no run', [], true],
  ['a finished run', [...run(2, 'reboot-master-1'), 'END 0123'], true],
  ['a run that has only taken a backup', run(2, 'backup'), true],
  ['a run that was given up days ago', run(50, 'reboot-master-1'), true],
  ['such a run, and a short one after the boot', [...run(50, 'reboot-master-1'), ...run(0.5, 'reboot-master-1')], true],
  ['a run that was started over', [...run(2, 'reboot-master-1'), ...run(0.5, 'reboot-master-1', ' --since now')], true],
  ['an interrupted run', run(2, 'reboot-master-1'), false],
  ['a run that was interrupted twice', [...run(2, 'reboot-master-1'), ...run(0.5, 'backup')], false],
])('a master that has been up for an hour, after %s', async (_, journal, reboots) => {
  world.keep('runbook.journal', ['format 1', ...journal, ''].join('\n'));
  const { code, stdout } = await world.run(SCRIPT, [], undefined, { TZ: 'Asia/Tokyo' });
  expect([code, world.changes]).toEqual([0, reboots ? ['reboot'] : []]);
  expect(stdout.includes('The host has rebooted')).toBe(reboots);
  expect(stdout.includes('master-1 is skipped: it has already rebooted, 60 min ago')).toBe(!reboots);
});

test.each([
  ['no run', [], 'Nothing was changed.'],
  ['a finished run', [...run(2, 'reboot-master-1'), 'END 0123'], 'Nothing was changed.'],
  ['a run that has only taken a backup', run(2, 'backup'), 'Nothing was changed.'],
  ['an interrupted run', run(2, 'reboot-master-1'), 'This run changed nothing, but an earlier one has begun'],
])('a run that fails before its first change, after %s', async (_, journal, message) => {
  world.keep('runbook.journal', ['format 1', ...journal, ''].join('\n'));
  world.power('10.0.0.1', false);
  const { code, stderr } = await world.run(SCRIPT.replace(/^(step reboot\S* \S+) \d+/m, '$1 1'));
  expect([code, world.changes]).toEqual([10, []]);
  expect(stderr.match(/^.*(?:Nothing was changed|changed nothing).*$/gm)).toEqual([expect.stringContaining(message)]);
});

test('--since still names another time', async () => {
  await world.run(SCRIPT, ['--since', '2 hours ago']);
  expect(world.changes).toEqual([]);
});

test('the progress line names a lock only while another run has it', async () => {
  // The first attempt meets a killed run. No process can have that ID.
  const ssh = `#!/bin/bash
if [[ $2 = *take_lock* ]]; then
  cat "$TMPDIR"/*/progress >> "$LAB/shown"
  if mkdir "$LAB/was-busy"; then echo '--- kvorum ---' && echo "busy 99999999 $HOSTNAME back-up" && exit; fi
fi
exec "$LAB/programs/ssh" "$@"`;
  world.keep('watching-ssh', ssh, 0o755);
  await world.run(SCRIPT, ['--since', '2 hours ago'], undefined, { KVORUM_SSH: world.path('watching-ssh') });
  expect(world.find('shown')).toBe('reading the state of the cluster\nwaiting for the lock on master-1\n');
});
