/** `reconfigure-control-plane` gives new files to one API server at a time, and rolls back one that does not return. */
import { readdirSync, rmSync, statSync } from 'node:fs';

import { EtcdVersion } from 'kvorum/etcd';
import type { Plan } from 'kvorum/operations';

import { isOpenRun } from '../../../lib/changes/journal';
import { KubeadmRunbooks } from '../../../lib/kubeadm/runbooks/kubeadm-runbooks';
import type { Outcome } from '../../judges/run';
import { itAtLength } from '../../support/seed';
import { hosts } from '../shapes';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const EDITED = 'etc/kubernetes/authentication/config.yaml';
const ADDED = 'etc/kubernetes/tokens/tokens.csv';
const POLICY = 'etc/kubernetes/audit/policy.yaml';
const MANIFEST = 'etc/kubernetes/manifests/kube-apiserver.yaml';
const PASSWORD = "hunter22,it's $(false)\nHOST\n\n";
const settings = (level: number): string => `kubernetesVersion: v1.34.4\nlevel: ${level}`;
const OLD = ['old', undefined, 'old policy\n', 'level: 2\n'];
const NEW = ['new', PASSWORD, 'new policy\n', 'level: 4\n'];

const cluster = { name: 'prod', kubernetes: '1.34', etcd: EtcdVersion.V3_6, endpoint: 'api.example.org:8443' };
const plan = new KubeadmRunbooks({ ...cluster, masters: hosts(3) })._reconfigureWithFiles(
  { configuration: settings(4), auditPolicy: { path: `/${POLICY}`, content: 'new policy' } },
  [
    { path: `/${EDITED}`, mode: 0o644, source: 'config.yaml' },
    { path: `/${ADDED}`, mode: 0o600, source: 'tokens.csv' },
  ],
) as Plan;
const script = onlySteps(plan.script(), /^(?:copy-|configuration|settings-)/);
let world: StubHosts;

function run(content = 'new', tokens = PASSWORD, env = {}): Promise<Outcome> {
  world.keep('config.yaml', content);
  world.keep('tokens.csv', tokens);
  return world.run(
    script,
    ['--file-1', world.path('config.yaml'), '--file-2', world.path('tokens.csv')],
    undefined,
    env,
  );
}
const stateOf = (address: string): readonly (string | undefined)[] =>
  [EDITED, ADDED, POLICY, MANIFEST].map((path) => world.read(address, path));
const stops = (): readonly string[] => world.changes.filter((line) => line.includes('stops'));

beforeEach(() => {
  world = new StubHosts(hosts(3));
  world.keep('stored', settings(2));
  world.override(
    'kubectl',
    `*'get configmap kubeadm-config'*) cat "$LAB/stored" ;;
    *'create configmap kubeadm-config'*) cat ;;
    *'replace -f -') cat > "$LAB/stored" ;;`,
  );
  world.override(
    'kubeadm',
    `'init phase control-plane all --dry-run '*) cd "$KUBEADM_INIT_DRYRUN_DIR"
      grep '^level' kubeadm.conf > kube-apiserver.yaml && touch kube-scheduler.yaml kube-controller-manager.yaml ;;`,
  );
  // A component runs while it has a manifest. The log has the file as it was when the API server stopped.
  world.override(
    'pgrep',
    `'-f '*'?kube-apiserver ') [ -e "$DISK/${MANIFEST}" ] || { echo "$ADDRESS stops with $(cat "$DISK/${EDITED}")" >> "$LAB/changes"; exit 1; } ;;
    '-o -f ^kube-'*) pod=\${3#^} && [ -e "$DISK/etc/kubernetes/manifests/\${pod% }.yaml" ] && echo 100 ;;`,
  );
  world.override('ps', `'-o etimes= -p 100') echo 0 ;;`);
  // After a crash, the kubelet backs off until it is restarted.
  world.override(
    'curl',
    `*:6443/readyz) if grep -qxE "broken|broken on $ADDRESS" "$DISK/${EDITED}"; then touch "$DISK/back-off"; fi
      [ -e "$DISK/${MANIFEST}" ] && [ ! -e "$DISK/back-off" ] ;;`,
  );
  world.override('systemctl', `'restart kubelet') rm -f "$DISK/back-off" ;;`);
  for (const address of world.addresses) {
    world.write(address, EDITED, 'old');
    world.write(address, POLICY, 'old policy\n');
    world.write(address, MANIFEST, 'level: 2\n');
    for (const pod of ['scheduler', 'controller-manager'])
      world.write(address, `etc/kubernetes/manifests/kube-${pod}.yaml`);
  }
});
afterEach(() => world.end());

test('each API server gets the files while it is stopped, and a second run restarts nothing', async () => {
  const { code, stdout, stderr } = await run();
  expect([code, stderr]).toEqual([0, '']);
  expect(world.addresses.map(stateOf)).toEqual([NEW, NEW, NEW]);
  expect(statSync(world.path(`disks/10.0.0.1/${ADDED}`)).mode & 0o777).toBe(0o600);
  expect(readdirSync(world.path('disks/10.0.0.1/var/lib/kvorum')).sort()).toEqual(['format', 'manifests-before']);
  expect([stdout, world.find('runbook.log'), world.find('runbook.journal')].join()).not.toContain('hunter22');

  expect(await run()).toMatchObject({ code: 0, stdout: expect.stringContaining('Nothing in the cluster') });
  expect(stops()).toEqual(world.addresses.map((address) => `${address} stops with old`));
});

test('an API server that does not return is rolled back once, and a corrected file is delivered', async () => {
  const { code, stdout, stderr } = await run('broken');
  expect(stdout).not.toContain('retrying');
  expect([code, stderr]).toEqual([
    20,
    expect.stringMatching(/master-1 was not ready 180 seconds.*rolled back, and is ready again/),
  ]);
  expect(world.addresses.map(stateOf)).toEqual([OLD, OLD, OLD]);
  expect(stops()).toEqual(['10.0.0.1 stops with old', '10.0.0.1 stops with broken']);
  expect(world.find('stored')).toBe(`${settings(2)}\n`);
  // The synth would keep the script of an open run.
  expect(isOpenRun(world.find('runbook.journal')!)).toBe(false);

  expect(await run()).toMatchObject({ code: 0 });
  expect(world.addresses.map(stateOf)).toEqual([NEW, NEW, NEW]);
  expect(world.find('stored')).toBe(`${settings(4)}\n`);
});

itAtLength('--wait delays the rollback, but by ten minutes at most', async () => {
  const { code, stderr } = await run('broken', PASSWORD, { KVORUM_WAIT: '3600' });
  expect([code, stderr]).toEqual([20, expect.stringMatching(/not ready 600 seconds.*rolled back, and is ready/)]);
});

itAtLength('after an interrupted run, the rollback returns to the files that have worked', async () => {
  const saved = (path: string): string =>
    `var/lib/kvorum/previous-api-server/files${world.path(`disks/10.0.0.1/${path}`)}`;
  world.write('10.0.0.1', saved(EDITED), 'old');
  world.write('10.0.0.1', saved(MANIFEST), 'level: 2\n');
  world.write('10.0.0.1', EDITED, 'broken');
  world.write('10.0.0.1', MANIFEST, 'level: 4\n');
  expect(await run('broken')).toMatchObject({ code: 20 });
  expect(stateOf('10.0.0.1')).toEqual(OLD);
});

itAtLength('a single master that has rebooted without its manifest is rolled back first', async () => {
  const single = new KubeadmRunbooks({ ...cluster, masters: hosts(1) }).reconfigureControlPlane({
    configuration: settings(4),
  }) as Plan;
  expect(single.steps[0]!.id).toBe('interrupted');
  const resume = () => world.run(onlySteps(single.script(), /^interrupted/));
  expect(await resume()).toMatchObject({ code: 0, stdout: expect.stringContaining('Nothing in the cluster') });

  const path = world.path(`disks/10.0.0.1/${MANIFEST}`);
  world.write('10.0.0.1', `var/lib/kvorum/previous-api-server/files${path}`, 'level: 2\n');
  rmSync(path);
  expect(await resume()).toMatchObject({ code: 0 });
  expect(stateOf('10.0.0.1')).toEqual(OLD);
});

test('a file that has become a secret gets its mode', async () => {
  for (const address of world.addresses) world.write(address, ADDED, PASSWORD);
  expect(await run()).toMatchObject({ code: 0 });
  expect(statSync(world.path(`disks/10.0.0.1/${ADDED}`)).mode & 0o777).toBe(0o600);
});

itAtLength('a step that fails twice for another reason is tried again', async () => {
  world.override(
    'install',
    `*) echo >> "$LAB/tries" && [ "$(wc -l < "$LAB/tries")" -gt 2 ] && command -p install "$@" ;;`,
  );
  expect(await run()).toMatchObject({ code: 0, stdout: expect.stringContaining('retrying') });
});

itAtLength('settings that an earlier change has replaced do not come back', async () => {
  world.keep('stored', settings(4));
  world.keep('home/.kvorum/prod-ClusterConfiguration.yaml', settings(1));
  expect(await run('broken')).toMatchObject({ code: 20 });
  expect(world.find('stored')).toBe(settings(4));
});

itAtLength('if a later master fails, only that one is rolled back, and the run stays open', async () => {
  expect(await run('broken on 10.0.0.2')).toMatchObject({ code: 20 });
  expect(world.addresses.map((address) => world.read(address, EDITED))).toEqual(['broken on 10.0.0.2', 'old', 'old']);
  expect([world.find('stored'), isOpenRun(world.find('runbook.journal')!)]).toEqual([`${settings(4)}\n`, true]);
});

test('a run whose file has left the output says how to get it back', async () => {
  expect(await world.run(script)).toMatchObject({
    code: 10,
    stderr: expect.stringContaining(`config.yaml cannot be read. If you have changed /${EDITED} in the program`),
  });
  expect(world.changes).toEqual([]);
});

test('the placeholder of a preview is not delivered', async () => {
  expect(await run('new', '<secret:env:TOKENS>')).toMatchObject({
    code: 10,
    stderr: expect.stringContaining('preview'),
  });
  expect(world.changes).toEqual([]);
});
