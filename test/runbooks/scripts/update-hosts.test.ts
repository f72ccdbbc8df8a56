/** The order, the selection and the failures of `update-hosts`. The deep part `upkeep` runs it with the real apt. */
import { Operation, Plan } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { knowNodes } from './nodes-kubectl';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const WORKERS = ['a', 'b', 'c'].map((name, i) => ({ name, address: `10.0.0.2${i}` }));
const ALL = [...WORKERS, ...hosts(1)];
const shape = kubeadmShape(1, {
  workers: WORKERS,
  hostUpdates: { method: 'packages', maxUnavailable: 2, groups: { gpu: ['b', 'c'] }, pinned: { runc: 'its option' } },
});
const SCRIPT = onlySteps(
  planOf(Operation.updateHosts(), shape).script(),
  /^(nodes|fetch|drain|install|reboot|back|uncordon)/,
)
  .replace(/^(step \S+ \S+) \d+/gm, '$1 3')
  .replace(/\/run\/reboot-required|\/var\/log\/kvorum|(?<=find )\/boot|(?<= )\/proc\/\[0-9\]/g, '$DISK$&');

const APT = `*' update --error-on=any') [ ! -e "$DISK/offline" ] || { echo 'E: Failed to fetch'; exit 100; } ;;
*--simulate*) sed 's/^/Inst /' "$DISK/updates" ;;
*--download-only*) ;;
*' upgrade --with-new-pkgs')
  echo "install $(cat "$DISK/name")" >> "$LAB/changes"
  if grep -qx linux "$DISK/updates"; then touch "$DISK/run/reboot-required"; fi
  : > "$DISK/updates" ;;`;
const REBOOT = `*' systemctl reboot')
  echo "reboot $(cat "$DISK/name")" >> "$LAB/changes"
  rm -f "$DISK"/run/*reboot-required
  if [ -e "$DISK/stays-off" ]; then rm "$LAB/power/$ADDRESS"; fi ;;`;

let world: StubHosts;
const write = (host: string, path: string, text = '') =>
  world.write(ALL.find(({ name }) => name === host)!.address, path, text);
const offer = (updates: string, ...names: string[]) => names.forEach((name) => write(name, 'updates', `${updates}\n`));
const changesOf = (...names: string[]) => world.changes.filter((line) => names.includes(line.split(' ')[1]!));
const update = (...args: string[]) => world.run(SCRIPT, args);

beforeEach(() => {
  world = new StubHosts(ALL);
  world.knowMembers(hosts(1));
  knowNodes(world, Object.fromEntries(ALL.map(({ name }) => [name, ''])));
  for (const { name } of ALL) {
    for (const path of ['updates', 'boot/.keep', 'var/log/.keep', 'var/lib/kvorum/.keep']) write(name, path);
    write(name, 'name', name);
    write(name, 'seconds-on', '0');
  }
  world.override('apt-get', APT);
  world.override('dpkg', `*'--configure --pending' | --audit) ;;`);
  world.override('systemd-run', REBOOT);
});
afterEach(() => world.end());

test('updates the workers in batches and then the master, and disturbs each only as much as it needs', async () => {
  offer('linux', 'a', 'master-1');
  offer('less', 'b');
  const { code, stdout } = await update();
  expect(code).toBe(0);
  expect(world.changes.map((line) => line.split(' ')[0]).join(' ')).toBe(
    'drain drain install install reboot uncordon uncordon drain install reboot uncordon',
  );
  expect(changesOf('b', 'c')).toEqual(['drain b', 'install b', 'uncordon b']);
  expect(world.changes.at(-1)).toBe('uncordon master-1');
  expect(stdout).toContain('skip  reboot-a: b is skipped: it needs no reboot\n');
  expect(stdout).toContain('skip  drain-c: c is skipped: it is up to date\n');
  expect(stdout).not.toMatch(/^ok +(drain|install|reboot)-c/m);
  expect(stdout).toMatch(/run kvorum apply:\n- runc: its option\n$/);
});

test.each([
  ['a replaced library of a service', '/system.slice/kubelet.service', ' r-xp 0 0:1 2 /usr/lib/libc.so.6 (deleted)', 1],
  ['a replaced library of a container', '/kubepods.slice/x.scope', ' r-xp 0 0:1 2 /usr/lib/libc.so.6 (deleted)', 0],
  ['a deleted temporary file', '/system.slice/kubelet.service', ' rw-s 0 0:1 2 /dev/shm/cache (deleted)', 0],
])('%s', async (_, cgroup, map, reboots) => {
  write('a', 'proc/7/cgroup', `0::${cgroup}\n`);
  write('a', 'proc/7/maps', `0-1${map}\n`);
  expect((await update('--hosts', 'a')).code).toBe(0);
  expect(world.changes).toEqual(reboots === 1 ? ['drain a', 'reboot a', 'uncordon a'] : []);
});

test.each([
  ['after', '3600', ['drain a', 'reboot a', 'uncordon a']],
  ['before', '-3600', []],
])('a kernel that was installed %s the boot', async (_, uptime, changes) => {
  write('a', 'boot/vmlinuz-6.12');
  write('a', 'seconds-on', uptime);
  expect((await update('--hosts', 'a')).code).toBe(0);
  expect(world.changes).toEqual(changes);
});

test.each([
  ['--hosts b,master-1', 'b master-1'],
  ['--group gpu', 'b c'],
  ['--group masters --hosts a', 'a master-1'],
  ['--group workers --skip-hosts b', 'a c'],
])('%s updates %s, and needs no other host', async (args, names) => {
  offer('less', ...ALL.map(({ name }) => name));
  const others = WORKERS.filter(({ name }) => !names.split(' ').includes(name));
  for (const { address } of others) world.power(address, false);
  const { code, stdout } = await update(...args.split(' '));
  expect(code).toBe(0);
  expect(world.changes.flatMap((line) => /^install (.*)/.exec(line)?.[1] ?? []).join(' ')).toBe(names);
  expect(stdout).toContain(`because they are not selected: ${others[0]!.name}`);
  expect(stdout.includes('master-1 is the only master')).toBe(names.includes('master-1'));
});

test.each([
  [['--hosts', 'a,d'], 'd is not one of a b c master-1'],
  [['--group', 'cpu'], 'cpu is not one of masters workers gpu'],
  [['--hosts', ''], 'an option has an empty value'],
  [['--hosts', 'a', '--skip-hosts', 'a'], 'the options select no host'],
])('%j is rejected', async (args, reason) => {
  expect(await update(...args)).toMatchObject({ code: 10, stderr: expect.stringContaining(reason) });
});

test('--until stops at the step of a host that is left out', async () => {
  offer('less', 'master-1');
  expect((await update('--skip-hosts', 'c', '--until', 'uncordon-c')).stdout).toContain('Stopped at the requested');
  expect(world.changes).toEqual([]);
});

test('changes nothing while a selected node is not Ready', async () => {
  offer('less', 'a');
  world.keep('nodes/c/ready', 'Unknown\n');
  expect(await update()).toMatchObject({ code: 10, stderr: expect.stringContaining('c has not been Ready') });
  expect(world.changes).toEqual([]);
});

test('does not take an unreachable mirror for one without updates', async () => {
  write('a', 'offline');
  expect(await update()).toMatchObject({ code: 20, stderr: expect.stringContaining('It failed: E: Failed to fetch') });
});

test('stops at a host that does not return, and continues once it has', async () => {
  offer('linux', 'c', 'master-1');
  write('c', 'stays-off');
  expect(await update()).toMatchObject({ code: 20, stderr: expect.stringContaining('You are at: reboot-c') });
  expect(world.changes).toEqual(['drain c', 'install c', 'reboot c']);
  world.power('10.0.0.22', true);
  expect(await update()).toMatchObject({ code: 0, stderr: expect.stringContaining('Resuming the run') });
  expect(world.changes.slice(3, 5)).toEqual(['uncordon c', 'drain master-1']);
});

test('drains a node that the operator has cordoned, and leaves it cordoned', async () => {
  offer('less', 'a');
  world.keep('nodes/a/cordoned', 'kubectl\n');
  expect((await update('--hosts', 'a')).stdout).toContain('a is skipped: it stays cordoned');
  expect(world.changes).toEqual(['drain a', 'install a']);
});

test('is not offered for a cluster whose hosts are unknown', () => {
  expect(Plan.isRefusal(Operation.updateHosts().plan(kubeadmShape(3)))).toBe(true);
});

test("apt gets the proxy of the host's login", async () => {
  offer('less', 'a');
  world.override('apt-get', APT.replace('[ ! -e "$DISK/offline" ]', 'printenv https_proxy'));
  const run = (env) => world.run(SCRIPT, ['--hosts', 'a'], undefined, env);
  expect(await run({})).toMatchObject({ code: 20 });
  expect(await run({ https_proxy: 'http://127.0.0.1:3128' })).toMatchObject({ code: 0 });
});
