/** Other settings for a control plane that runs. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, SecretValue } from 'kvorum';
import { AuditPolicy, AuditRule } from 'kvorum/audit';
import { EtcdVersion } from 'kvorum/etcd';
import { KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';
import type { Plan } from 'kvorum/operations';
import { Operation } from 'kvorum/operations';

import { KubeadmRunbooks } from '../../../lib/kubeadm/runbooks/kubeadm-runbooks';
import type { ChangeResult, Program } from '../../cluster/changed-programs';
import { adopted, changed, outputOf } from '../../cluster/changed-programs';
import { StubHosts } from '../../runbooks/scripts/stub-hosts';
import { deckhouseShape, hosts, kubeadmShape, mastersAlone } from '../../runbooks/shapes';
import { refusals } from '../../support/errors';
import { foundOf } from '../../support/findings';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { kubeadm, lab } from '../clusters';

const RUNBOOK = 'lab/runbooks/reconfigure-control-plane.sh';
const CONFIGURATION = 'kubernetesVersion: v1.34.4\n';
const folder = freshFolder();
silentStderr();

function program(props: Partial<KubeadmProps> = {}, audit = AuditPolicy.recommended()): Program {
  return (app) => void lab(app, kubeadm(props), { audit });
}

const change = (to: Program, from = program()): ChangeResult => changed(to, adopted(from, folder()));

test('masters get their settings one at a time, each after the previous one works', () => {
  const plan = Operation.reconfigureControlPlane({ configuration: CONFIGURATION }).plan(kubeadmShape(3)) as Plan;
  const ids = plan.steps.map(({ id }) => id);
  expect(ids.slice(ids.indexOf('configuration'))).toEqual([
    'configuration',
    ...['master-1', 'master-2', 'master-3'].flatMap((name) => [`members-${name}`, `settings-${name}`, `works-${name}`]),
  ]);
});

test('masters with an external etcd get their settings while another master responds', () => {
  const plan = Operation.reconfigureControlPlane({ configuration: CONFIGURATION }).plan(mastersAlone(3)) as Plan;
  const ids = plan.steps.map(({ id }) => id);
  expect(ids.slice(ids.indexOf('settings-master-1') - 1)).toEqual(
    ['master-1', 'master-2', 'master-3'].flatMap((name, i) => [
      ...(i === 0 ? [] : [`members-${name}`]),
      ...[`before-settings-${name}`, `settings-${name}`, `works-${name}`],
    ]),
  );
});

test.each([
  ['a flag of the scheduler', { extraArgs: { scheduler: { v: '4' } } }, '- name: v\n'],
  ['the time until Pods leave', { nodeFailure: { evictAfter: '30s' } }, 'default-unreachable-toleration-seconds'],
])('%s: the runbook has the new settings', (_, props, expected) => {
  const { code, app } = change(program(props));
  expect(code).toBe(3);
  expect(outputOf(app, RUNBOOK)).toContain(expected);
});

test.each([
  ['10.0.0.11', 1],
  ['0.0.0.0', 0],
])('--bind-address=%s for all masters gives %d warnings', (address, count) => {
  const app = ClusterApp.forTesting();
  program({ extraArgs: { scheduler: { 'bind-address': address } } })(app);
  app.synth();
  expect(foundOf(app, 'KV6636')).toHaveLength(count);
});

test('old manifests are not kept in the folder that a recovery uses for stopped ones', () => {
  const plan = Operation.reconfigureControlPlane({ configuration: CONFIGURATION }).plan(kubeadmShape(3)) as Plan;
  const { commands } = plan.steps.find(({ id }) => id === 'settings-master-1')!;
  expect(JSON.stringify(commands)).toContain('kube-apiserver');
  expect(JSON.stringify(commands)).not.toContain('/etc/kubernetes/stopped');
});

test('the runbook delivers a changed audit policy', () => {
  const { app } = change(program({}, AuditPolicy.of([AuditRule.metadata({ namespaces: ['shop'] })])));
  expect(outputOf(app, RUNBOOK)).toMatch(/^policy='[^']*- shop/m);
});

test.each<readonly [string, Partial<KubeadmProps>]>([
  ['the encryption of Secrets', { encryption: 'none' }],
  ['a flag of etcd', { extraArgs: { etcd: { 'quota-backend-bytes': '4294967296' } } }],
])('%s is left to the operator', (_, props) => {
  const { code, app } = change(program(props));
  expect([code, existsSync(join(app.kvorumOutdir, RUNBOOK))]).toEqual([3, false]);
});

test('an upgrade comes first, and the settings keep the running version', () => {
  const { app } = change(
    program({ kubernetesVersion: KubernetesVersion.of('1.36.8'), extraArgs: { scheduler: { v: '4' } } }),
  );
  expect(outputOf(app, RUNBOOK)).toContain('/^kubernetesVersion: / { $2 = version }');
});

test('the runbook requires a kubeadm cluster and its configuration', () => {
  const operation = Operation.reconfigureControlPlane({ configuration: CONFIGURATION });
  expect(operation.plan(deckhouseShape(3))).toMatchObject({ code: 'KV8110' });
  expect(refusals(() => Operation.reconfigureControlPlane({ configuration: 'kind: Pod' }))).toEqual([
    expect.stringContaining('configuration'),
  ]);
});

describe('a new entry in files', () => {
  const path = '/etc/kubernetes/oidc/config.yaml';
  const content =
    "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\njwt: [] # it's $(false)\n";
  const oidc = { flag: 'authentication-config', path, content };

  test('for OIDC reaches the masters before the settings that mount it', async () => {
    const script = outputOf(change(program({ files: [oidc] })).app, RUNBOOK);
    expect(script).toContain(`hostPath: ${path}`);
    expect(script).toMatch(/step file-1 [^]*step configuration /);

    const runbooks = new KubeadmRunbooks({
      name: 'prod',
      masters: hosts(3),
      kubernetes: '1.34',
      etcd: EtcdVersion.V3_6,
      endpoint: 'api.example.org:8443',
    });
    const text = `${content}HOST\n`;
    const plan = runbooks._reconfigureWithFiles({ configuration: CONFIGURATION }, [
      { path, content: text, variable: 'file_1' },
    ]);
    const world = new StubHosts(hosts(3));
    try {
      world.override('kubectl', `*'get configmap kubeadm-config'*) printf '${CONFIGURATION}' ;;`);
      world.override('kubeadm', `'init phase control-plane all --dry-run '*) ;;`);
      world.write('10.0.0.2', path.slice(1), 'an earlier attempt');
      expect(await world.run((plan as Plan).script(), ['--until', 'file-1'])).toMatchObject({ code: 0, stderr: '' });
      expect(world.addresses.map((address) => world.read(address, path.slice(1)))).toEqual([text, text, text]);
    } finally {
      await world.end();
    }
  });

  test('is delivered again under a new path', () => {
    const moved = program({ files: [{ ...oidc, path: `${path}.2` }] });
    expect(outputOf(change(moved, program({ files: [oidc] })).app, RUNBOOK)).toContain(`${path}.2.part`);
  });

  test.each([
    { ...oidc, content: SecretValue.fromEnv('OIDC') },
    { flag: 'token-auth-file', path, content: 'a,b,c' },
  ])('gets no script if it may have credentials: $flag', (file) => {
    expect(existsSync(join(change(program({ files: [file] })).app.kvorumOutdir, RUNBOOK))).toBe(false);
  });
});
