/** `reconfigure-control-plane` asks before it removes manual edits from a master's manifests. */
import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const settings = (level: number): string => `kubernetesVersion: v1.34.4\nlevel: ${level}`;
const manifest = (level: number): string => `command:\n- program\n- --v=${level}\n`;
const script = planOf(Operation.reconfigureControlPlane({ configuration: settings(4) }), kubeadmShape(3)).script();
const UNTIL = ['--until', 'edits-master-3'];
const SCHEDULER = 'etc/kubernetes/manifests/kube-scheduler.yaml';
const EDITED = `${manifest(2)}- --profiling=false\nenv:\n- name: KEY\n  value: hunter22\n`;
let world: StubHosts;

function storeSettings(level: number): void {
  world.override('kubectl', `*'get configmap kubeadm-config'*) printf '%s\\n' '${settings(level)}' ;;`);
}

beforeEach(() => {
  world = new StubHosts(hosts(3));
  storeSettings(2);
  world.override(
    'kubeadm',
    `'init phase control-plane all --dry-run '*) cd "$KUBEADM_INIT_DRYRUN_DIR"
      printf 'command:\\n- program\\n- --v=%s\\n' "$(sed -n 's/^level: //p' kubeadm.conf)" > kube-scheduler.yaml ;;`,
  );
  for (const address of world.addresses) world.write(address, SCHEDULER, manifest(2));
});
afterEach(() => world.end());

test('nothing is asked about values that the program changes, or about formatting', async () => {
  world.write('10.0.0.2', SCHEDULER, '# Checked.\ncommand:\n    - program\n\n    - "--v=2"\n');
  expect(await world.run(script, UNTIL)).toMatchObject({ code: 0, stdout: expect.not.stringContaining('Type') });
});

test('nothing is asked when an interrupted run is resumed', async () => {
  storeSettings(4);
  world.keep('home/.kvorum/prod-ClusterConfiguration.yaml', `${settings(2)}\n`);
  world.write('10.0.0.1', SCHEDULER, manifest(4));
  expect(await world.run(script, UNTIL)).toMatchObject({ code: 0, stdout: expect.not.stringContaining('Type') });
});

test('manual edits are shown, and nothing changes without confirmation', async () => {
  world.write('10.0.0.2', SCHEDULER, EDITED);
  const { code, stdout, stderr } = await world.run(script);
  expect(stdout).toMatch(/on master-2 would be removed:\n +kube-scheduler: --profiling=false\n/);
  expect(stdout).not.toMatch(/--v=|hunter22/);
  expect([code, stderr]).toEqual([30, expect.stringContaining('Nothing was changed.')]);
});

test('a confirmation holds for the edits that were shown', async () => {
  world.write('10.0.0.2', SCHEDULER, EDITED);
  expect(await world.run(script, UNTIL, { after: 'to go on:', line: 'master-2' })).toMatchObject({ code: 0 });
  world.write('10.0.0.2', SCHEDULER, `${EDITED}hostPID: true\n`);
  const { code, stdout } = await world.run(script, UNTIL);
  expect([code, stdout]).toEqual([30, expect.stringMatching(/removed:\n +kube-scheduler: hostPID: true\n/)]);
});

test('the list has no secret', async () => {
  const edits = [
    ...['- --api-key=hunter21', '- --client-secret', '- hunter22', '- --url=https://a:b/c@hunter23@host'],
    ...['db-password: hunter24', 'value: |', '  user:hunter25'],
  ];
  world.write('10.0.0.2', SCHEDULER, `${manifest(2)}${edits.join('\n')}\n`);
  const { stdout } = await world.run(script);
  expect(stdout).toContain('kube-scheduler: --api-key=***\n');
  expect(stdout).not.toContain('hunter');
});
