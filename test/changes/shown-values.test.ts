import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject, Chart } from 'cdk8s';
import type { MultiMasterCluster } from 'kvorum';
import { Findings, SecretValue } from 'kvorum';
import type { AuditRuleSpec } from 'kvorum/audit';
import { AuditPolicy } from 'kvorum/audit';
import { AuditPolicySecret, ControlPlaneManager, DeckhouseRelease, ExistingObjects } from 'kvorum/deckhouse';
import { ClusterNetwork } from 'kvorum/kubeadm';

import { formatChangesMarkdown, formatRows } from '../../lib/changes/change-report';
import { Lock } from '../../lib/changes/lock/lock';
import { withChangedRules } from '../../lib/changes/rows/audit-rules';
import { startObjectRow } from '../../lib/changes/target';
import { compareClusters } from '../../lib/plan/compare-clusters';
import { takeChanges } from '../../lib/plan/delivered-changes';
import { reviseAuditDrift } from '../../lib/tools/drift/audit-drift';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed, edit, outputOf } from '../cluster/changed-programs';
import { ofKubeadm, onHosts } from '../cluster/deployed-programs';
import { accept } from '../cluster/single-constructs/programs';
import { freshFolder } from '../support/folders';

const folder = freshFolder();
const release = DeckhouseRelease.V1_76;

/** Makes a lock like those of releases that stored only digests. */
function dropShownValues(lock: string): void {
  edit(lock, (text) =>
    JSON.stringify(JSON.parse(text, (key, value) => (/^(auditPolicies|images)$/.test(key) ? undefined : value))),
  );
}

describe('the row of an audit policy', () => {
  const policy = (user: string): AuditPolicy =>
    AuditPolicy.fromYaml(
      `apiVersion: audit.k8s.io/v1\nkind: Policy\nomitStages: [RequestReceived]\nrules: [{level: None, verbs: [watch]}, {level: None, users: [${user}]}, {level: Metadata}]`,
    );
  const alone =
    (audit: AuditPolicy): Program =>
    (app) =>
      void new ControlPlaneManager(new Chart(app, 'modules'), 'manager', { release, audit });

  describe.each<[string, (audit: AuditPolicy) => Program]>([
    ['Deckhouse', (audit) => onHosts({ cluster: { audit } })],
    ['kubeadm', (audit) => ofKubeadm(3, {}, [], { audit })],
    ['single constructs', alone],
  ])('with %s', (_, program) => {
    const adopt = (audit: AuditPolicy): string => {
      const lock = join(folder(), 'kvorum.lock.json');
      accept(program(audit), lock, '--adopt');
      return lock;
    };

    test('shows the changed rules, and no others', () => {
      const { text } = changed(program(policy('bob')), adopt(policy('alice')));
      expect(text).toMatch(
        /1 rule removed, 1 rule added.*\n +- rules\[1\]: {level: None, users: \[alice\]}\n +\+ rules\[1\]: {level: None, users: \[bob\]}\n/,
      );
      expect(text).not.toMatch(/watch|if auditPolicyEnabled/);
    });

    test('is only there for a real change if the lock has only a digest', () => {
      const lock = adopt(policy('alice'));
      dropShownValues(lock);
      expect(changed(program(policy('alice')), lock).code).toBe(0);
      expect(changed(program(policy('bob')), lock).text).toContain('the lock has only a digest of the old rules');
    });

    test('knows the recommended policy by its digest', () => {
      const lock = adopt(AuditPolicy.recommended());
      const expected = changed(program(policy('bob')), lock).text;
      dropShownValues(lock);
      expect(expected).toContain('- rules[0]');
      expect(changed(program(policy('bob')), lock).text.replace(/kvorum-\w+/g, '')).toBe(
        expected.replace(/kvorum-\w+/g, ''),
      );
    });
  });

  test.each([
    ['is not in the program', false, /restarts the control plane.*if auditPolicyEnabled is set/],
    ['is off', true, / {2}nothing restarts, because auditPolicyEnabled is not set/],
  ])('says what restarts if the switch %s', (_, hasModule, expected) => {
    const program =
      (user: string): Program =>
      (app) => {
        const chart = new Chart(app, 'audit');
        new AuditPolicySecret(chart, 'policy', { release, policy: policy(user) });
        if (!hasModule) return ExistingObjects.of(chart).addModuleConfig('control-plane-manager');
        new ControlPlaneManager(chart, 'manager', { release, settings: { apiserver: { auditPolicyEnabled: false } } });
        Findings.of(app).acknowledge('KV3907', 'it is switched on later');
      };
    const lock = join(folder(), 'kvorum.lock.json');
    accept(program('alice'), lock, '--adopt');
    expect(changed(program('bob'), lock).text).toMatch(expected);
  });

  const row = { ...startObjectRow('Secret/kube-system/audit-policy'), effect: 'restarts the control plane' } as const;
  const rule = (user: string): AuditRuleSpec => ({ level: 'None', users: [user] });

  test('has lines that turn any list of rules into any other', () => {
    const extend = (lists: string[][]): string[][] => lists.flatMap((list) => [...'abc'].map((one) => [...list, one]));
    const lists = [1, 2, 3, 4].flatMap((length) => Array.from({ length }).reduce<string[][]>(extend, [[]]));
    const wrong = lists.flatMap((from) =>
      lists.filter((to) => {
        const { rules = [] } = withChangedRules(row, [{}, ...from.map(rule)], [{}, ...to.map(rule)]);
        const lines = rules.map((line) => /^(.) rules\[(\d)\].*\[(.)\]/.exec(line)!);
        const result = from.filter((_, i) => !lines.some(([, sign, at]) => sign === '-' && Number(at) === i));
        for (const [, , at, user] of lines.filter(([, sign]) => sign === '+')) result.splice(Number(at), 0, user!);
        return result.join() !== to.join() || (from.join() === to.join()) !== (rules.length === 0);
      }),
    );
    expect(wrong).toEqual([]);
  });

  test('shows a moved rule once, and changed options', () => {
    const change = withChangedRules(
      row,
      [{}, ...[...'abc'].map(rule)],
      [{ omitStages: ['Panic'] }, ...[...'cab'].map(rule)],
    );
    expect(formatRows([change])).toEqual([
      expect.stringContaining('1 rule removed, 1 rule added, other options'),
      '    - rules[2]: {level: None, users: [c]}',
      '    + options: {omitStages: [Panic]}',
      '    + rules[0]: {level: None, users: [c]}',
    ]);
  });

  test('keeps the text of a rule as text in Markdown', () => {
    const changes = [withChangedRules(row, [], [{}, rule('<b>|\n#')])];
    const deployed = { platform: 'Deckhouse', masters: 1, hosts: {}, fields: {}, held: {}, objects: {} };
    expect(formatChangesMarkdown([{ name: 'prod', deployed, changes }])).toContain(
      String.raw`1 rule added<br>+ rules\[0\]: {level: None, users: \["\<b\>\|\\n#"\]} |`,
    );
  });

  test('in a diff shows the rules of the live policy, but nothing else of a Secret', () => {
    const secret = (text: string) => ({ data: { 'audit-policy.yaml': Buffer.from(text).toString('base64') } });
    const drift = { ...row, property: 'data."audit-policy.yaml"' };
    const applied = secret(policy('bob').toYaml());
    expect(reviseAuditDrift(drift, { live: secret(policy('alice').toYaml()), applied }, []).rules).toHaveLength(2);
    expect(reviseAuditDrift(drift, { live: secret('password: x'), applied }, [])).toEqual(drift);
  });
});

describe('the row of an image', () => {
  const LONG = 'registry.example.com/platform/team/a-rather-long-name';
  const WORKLOADS: Readonly<Record<string, (pod: object) => object>> = {
    Pod: (pod) => pod,
    Deployment: (spec) => ({ template: { spec } }),
    CronJob: (spec) => ({ jobTemplate: { spec: { template: { spec } } } }),
  };
  const program =
    (kind: string, image: unknown, more: object = {}): Program =>
    (app) => {
      onHosts()(app);
      const pod = {
        initContainers: [{ name: 'prepare', image: 'busybox:1' }],
        containers: [{ name: 'web', image, ...more }],
      };
      const metadata = { name: 'web', namespace: 'shop' };
      const cluster = app.node.findChild('prod') as MultiMasterCluster;
      new ApiObject(cluster, 'web', { apiVersion: 'v1', kind, metadata, spec: WORKLOADS[kind]!(pod) });
    };
  const rowsIn = (text: string): readonly string[] =>
    text.match(/^ +~ .*/gm)?.map((line) => line.trim().replace(/ +/g, ' ')) ?? [];

  test.each([
    ['Pod', ''],
    ['Deployment', 'template.spec.'],
    ['CronJob', 'jobTemplate.spec.template.spec.'],
  ])('of a %s has the container and both values', (kind, path) => {
    const { text } = changed(program(kind, `${LONG}:1.1`), adopted(program(kind, `${LONG}:1.0`), folder()));
    expect(rowsIn(text)).toEqual([`~ ${kind} shop/web ${path}containers.web.image ${LONG}:1.0 -> ${LONG}:1.1`]);
  });

  test('does not hide another change of the Pod, or show its value', () => {
    const lock = adopted(program('Deployment', 'web:1', { args: ['--old'] }), folder());
    const other = '~ Deployment shop/web template.spec';
    expect(rowsIn(changed(program('Deployment', 'web:1', { args: ['--new'] }), lock).text)).toEqual([other]);
    expect(rowsIn(changed(program('Deployment', 'web:2'), lock).text)).toEqual([
      other,
      `${other}.containers.web.image web:1 -> web:2`,
    ]);
    expect(readFileSync(lock, 'utf8')).not.toContain('--old');
  });

  test('is not invented for a lock that has only digests', () => {
    const lock = adopted(program('Deployment', 'web:1'), folder());
    dropShownValues(lock);
    expect(changed(program('Deployment', 'web:1'), lock).code).toBe(0);
    expect(rowsIn(changed(program('Deployment', 'web:2'), lock).text)).toEqual(['~ Deployment shop/web template.spec']);
  });

  test('is not recorded if it is a secret', () => {
    const lock = adopted(program('Deployment', SecretValue.fromEnv('WEB_IMAGE')), folder());
    expect(readFileSync(lock, 'utf8')).not.toMatch(/WEB_IMAGE|containers\.web/);
  });

  test('keeps its old value while other rows are recorded', () => {
    const lock = adopted(program('Deployment', 'web:1'), folder());
    const { app } = changed(
      (one) => (
        program('Deployment', 'web:2')(one),
        (one.node.findChild('prod') as MultiMasterCluster).deckhouse.addNodeGroup('more')
      ),
      lock,
    );
    const wanted = Lock.parse(outputOf(app, 'prod/shape.json')).cluster('prod')!;
    const { record, taken } = takeChanges(
      Lock.read(lock)!.cluster('prod')!,
      wanted,
      ({ subject }) => !subject.includes('web'),
    );
    expect(taken).not.toEqual([]);
    expect(compareClusters(record, wanted)).toMatchObject([{ before: 'web:1', after: 'web:2' }]);
    expect(JSON.stringify(record.images)).not.toContain('web:2');
  });

  test('of the Pod network has them too', () => {
    const network = (image: string): Program => {
      const spec = { template: { spec: { containers: [{ name: 'agent', image }] } } };
      const manifest = {
        apiVersion: 'apps/v1',
        kind: 'DaemonSet',
        metadata: { name: 'net', namespace: 'kube-system' },
        spec,
      };
      return ofKubeadm(3, {
        network: ClusterNetwork.manifest(JSON.stringify(manifest), { podSubnet: '10.244.0.0/16' }),
      });
    };
    expect(changed(network('net:2'), adopted(network('net:1'), folder())).text).toMatch(/agent\.image +net:1 -> net:2/);
  });
});

test('the row of a script that delivers other changes says that it has no effect of its own', () => {
  const record = (digest: string) => ({
    ...{ platform: 'kubeadm', masters: 1, hosts: {}, fields: {}, held: {} },
    tracked: { file: ['*'] },
    objects: { 'file/prod/apply.sh': digest },
  });
  expect(formatRows(compareClusters(record('a'), record('b')))).toEqual([
    expect.stringMatching(/^~ prod\/apply.sh +only this file changes; it does not affect the cluster$/),
  ]);
});
