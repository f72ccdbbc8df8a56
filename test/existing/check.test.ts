import { symlinkSync } from 'node:fs';
import { join } from 'node:path';

import { kvorum } from '../cli/kvorum';
import { freshFolder } from '../support/folders';
import type { Files } from './samples';
import {
  d8,
  FORMS,
  GROUP,
  HAPROXY,
  INSTALL,
  KEEPALIVED,
  KUBEADM,
  moduleConfig,
  PLATFORM,
  POLICY,
  put,
  staticInstance,
  stream,
  systemSecret,
  withPassword,
} from './samples';
import { SAVED_FORMS } from './saved-forms';

const folder = freshFolder();
const check = (files: Files, ...args: readonly string[]) => kvorum('check', put(folder(), files), ...args);

function places(files: Files, ...args: readonly string[]): string[] {
  return JSON.parse(check(files, '--json', ...args).out).map(
    (one: any) => `${one.level} ${one.code} ${one.line}:${one.column}`,
  );
}

const BUTANE = 'variant: fcos\nversion: 1.5.0\nstorage:\n  files:\n  - path: /etc/motd\n';
const IGNITION = '{"ignition":{"version":"3.4.0"},\n"storage":{"files":[{"path":"/etc/motd"}]}}';
const IN_SECRET = `apiVersion: v1\nkind: Secret\nmetadata: { name: audit-policy, namespace: kube-system }\nstringData:\n  audit-policy.yaml: |\n${POLICY.replace(/^(?=.)/gm, '    ')}`;
const POD =
  'apiVersion: v1\nkind: Pod\nmetadata: { name: kube-apiserver, namespace: kube-system }\nspec:\n  containers:\n  - command:\n    - kube-apiserver\n    - --event-ttl=1h\n';
const KUBELET = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmaxPods: 90\n';
const ETCD = `${KUBEADM}etcd:\n  local:\n    extraArgs:\n      log-format: json\n`;
const ETCD_POD = `${POD.replaceAll('kube-apiserver', 'etcd').replace('event-ttl=1h', 'enable-v2')}    - --snapshot-count
    - '100'
    - --listen-metrics-urls=http://$(IP):2381
    image: registry.example.com:5000/etcd:3.5.21-0
`;
const WEBHOOK = `${POD}    - --authorization-mode=Webhook
    - --authorization-mode=RBAC
    - --authorization-webhook-config-file
    - webhook.yaml
`;
const AUTHENTICATION = `${KUBEADM}---\napiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\n`;
const MASK = `${KUBEADM}controllerManager:\n  extraArgs:\n    node-cidr-mask-size: '25'\n`;
const JOIN = `${KUBEADM}---\napiVersion: kubeadm.k8s.io/v1beta3\nkind: JoinConfiguration\nnodeRegistration:\n  kubeletExtraArgs: { max-pods: '90' }\ndiscovery: { file: { kubeConfigPath: /a.conf } }\n`;
const MANAGER = `${POD.replaceAll('apiserver', 'controller-manager').replace('event-ttl=1h', 'cluster-cidr=10.244.0.0/16')}    - --node-cidr-mask-size=26
    - --allocate-node-cidrs=false
`;
const ANCHORS = `apiVersion: v1
kind: List
metadata:
  usual: &usual
    maxPods: 90
    containerLogMaxFiles: 3
items:
- apiVersion: deckhouse.io/v1
  kind: NodeGroup
  metadata: { name: a, labels: { example.com/team: web } }
  spec: { nodeType: Static, kubelet: { <<: *usual, containerLogMaxFiles: 4 } }
`;

it.each(
  [
    ['a.yaml', GROUP, 'Static', 'Statik', 'error KV1204 6:13'],
    ['a.yaml', GROUP, 'Static', 'Static\n  kubelett: {}', 'error KV1201 7:3'],
    ['a.yaml', GROUP, 'Static', 'Static\n  disruptions: { approvalMode: RollingUpdate }', 'error KV3307 7:32'],
    ['a.yaml', GROUP, 'Static', 'Static\n  nodeType: Static', 'warning KV9004 7:3'],
    ['a.yaml', GROUP, 'Static', 'Static\n...\nmore: 1', 'warning KV9004 8:1'],
    ['a.yaml', GROUP, 'web', 'web: x', 'error KV9002 4:12'],
    ['a.yaml', GROUP, 'web', 'no', 'error KV9003 4:9'],
    ['a.yaml', GROUP, 'kind', 'kin', 'error KV9003 1:1'],
    ['a.yaml', GROUP, '/v1', '/v1alpha1', 'warning KV9007 1:13'],
    ['a.yaml', `${GROUP}---\n${GROUP}`, 'Static', 'CloudStatic', 'warning KV9005 9:7'],
    ['a.yaml', ANCHORS, '90', 'many', 'error KV1203 5:14'],
    ['a.yaml', ANCHORS, 'team: web', 'team: 7', 'error KV1203 10:52'],
    ['a.yaml', ANCHORS, 'team: web', 'team: ~', 'warning KV9004 10:34'],
    ['a.yaml', POLICY, 'Metadata', 'All', 'error KV4005 5:10'],
    ['a.yaml', IN_SECRET, 'Metadata', 'All', 'error KV4005 10:14'],
    ['a.yaml', KUBEADM, 'event-ttl', 'event-tll', 'error KV6618 10:16'],
    ['a.yaml', KUBEADM, '2h', '2', 'error KV1203 10:16'],
    ['a.yaml', KUBEADM, 'v1beta3', 'v1beta4', 'error KV1203 8:3'],
    ['a.yaml', KUBEADM, 'podSubnet', 'podSubnets', 'warning KV6950 6:3'],
    ['a.yaml', KUBEADM, 'mountPath: /etc/audit', 'mountPath: /etc/aud', 'error KV6951 9:24'],
    ['a.yaml', KUBEADM, '10.244', '10.100', 'error KV6604 6:14'],
    ['a.yaml', KUBEADM, 'event-ttl: 2h', 'anonymous-auth: "false"', 'warning KV6606 10:21'],
    ['a.yaml', KUBEADM, 'networking', 'featureGates: { Nope: true }\nnetworking', 'error KV6616 5:23'],
    ['a.yaml', KUBEADM, '/16', '/25', 'error KV6620 6:14'],
    ['a.yaml', `${KUBEADM}etcd: { local: { extraArgs: { log-level: info } } }`, 'info', 'all', 'error KV6623 13:42'],
    ['a.yaml', ETCD, 'log-format', 'log-fromat', 'error KV6618 16:19'],
    ['a.yaml', ETCD, 'log-format: json', 'enable-v2: "true"', 'error KV6618 16:18'],
    ['a.yaml', ETCD, 'v1.34.1', 'v1.33.1', 'error KV6618 16:19'],
    ['a.yaml', ETCD, 'log-format: json', 'heartbeat-interval: "500"', 'error KV6623 16:27'],
    ['a.yaml', `${ETCD}    imageTag: 3.6.4-0\n`, '3.6.4', '3.5.21', 'error KV6618 16:19'],
    ['a.yaml', ETCD_POD, '3.5.21', '3.6.4', 'error KV6618 8:7'],
    ['a.yaml', ETCD_POD, "'100'", 'many', 'error KV6623 9:7'],
    ['a.yaml', KUBEADM, 'event-ttl: 2h', 'oidc-client-id: k8s', 'error KV6630 10:21'],
    ['a.yaml', WEBHOOK, '=Webhook', '=Node', 'error KV6630 11:7'],
    ['a.yaml', AUTHENTICATION, 'v1.34.1', 'v1.33.1', 'error KV6631 14:13'],
    ['a.yaml', `${KUBEADM}---\n${KUBELET}`, '90', '300', 'warning KV6632 16:10'],
    ['a.yaml', JOIN, '90', '300', 'warning KV6632 17:33'],
    ['a.yaml', MASK, "'25'", "'26'", 'warning KV6632 15:26'],
    ['a.yaml', MANAGER, 'false', 'true', 'warning KV6632 9:7'],
    ['a.yaml', KUBELET, 'maxPods', 'maxPod', 'warning KV6950 3:1'],
    ['a.yaml', KUBELET, 'maxPods', 'imageGCLowThresholdPercent', 'warning KV6625 2:7'],
    ['a.cfg', HAPROXY, ' check-ssl', '', 'error KV6030 9:1'],
    ['a.yaml', GROUP, 'deckhouse', 'Deckhouse', 'error KV9003 1:13'],
    ['a.yaml', GROUP, 'NodeGroup', 'Nodegroup', 'error KV1204 2:7'],
    ['a.yaml', GROUP, 'NodeGroup', 'NodeGroup.', 'error KV1204 2:7'],
    ['a.yaml', POLICY, 'Policy', 'policy', 'error KV1204 2:7'],
    ['a.yaml', IN_SECRET, 'Secret', 'Secrets', 'error KV1204 2:7'],
    ['a.yaml', KUBELET, 'KubeletConfiguration', 'kubeletConfiguration', 'error KV1204 2:7'],
    ['a.yaml', KUBEADM, '2h', '{ toString: 1 }', 'error KV1203 10:5'],
    ['a.yaml', POD, 'event-ttl', 'insecure-port', 'error KV6618 8:7'],
    ['a.bu', BUTANE, '/etc', 'etc', 'error KV5326 5:11'],
    ['a.json', IGNITION, '/etc', 'etc', 'error KV5326 2:29'],
    ['a.cfg', HAPROXY, 'default_backend api', 'default_backend apj', 'error KV6003 8:3'],
    ['a.cfg', HAPROXY, 'cp-2', 'cp-1', 'error KV6002 15:3'],
    ['a.cfg', HAPROXY, '5000', '5sec', 'error KV6050 3:3'],
    ['a.cfg', HAPROXY, 'server 1h', 'server 50s', 'warning KV6007 9:1'],
    ['a.cfg', HAPROXY, 'server cp-2', 'sever cp-2', 'warning KV6051 15:3'],
    ['a.conf', KEEPALIVED, '77', '51', 'warning KV6105 8:3'],
    ['a.conf', KEEPALIVED, '77', '300', 'error KV1205 8:3'],
    ['a.conf', KEEPALIVED, '    alive', '    dead', 'error KV6109 12:5'],
    ['a.conf', KEEPALIVED, '    alive', '', 'warning KV6110 11:3'],
    ['a.conf', KEEPALIVED, '/24 }', '/24', 'error KV6150 5:1'],
    ['a.conf', KEEPALIVED, 'priority 110', 'nopreempt', 'warning KV6152 9:3'],
    ['a.conf', KEEPALIVED, 'weight -20', 'timeout 5', 'warning KV6113 3:3'],
    ['a.conf', KEEPALIVED, 'interface eth0', '', 'error KV6103 5:1'],
    ['a.conf', KEEPALIVED, 'priority 110', 'unicast_src_ip 10.7.0.5', 'error KV6102 10:3'],
  ].map(([file = '', good = '', from = '', to = '', place]) => ({ file, good, from, to, place })),
)('$from as $to in $file is $place', ({ file, good, from, to, place }) => {
  expect(places({ [file]: good })).toEqual([]);
  expect(places({ [file]: good.replace(from, to) })).toEqual([place]);
});

it.each(FORMS)('a manifest with %s', (_, isRead, write) => {
  const codes = places({ 'a.yaml': write(GROUP.replace('Static', 'Statik')) }).join();
  expect(codes).toMatch(isRead ? /^error KV1204 \d+:13$/ : /KV9002/);
});

it('ignores a kind that another group spells differently', () => {
  expect(places({ 'a.yaml': 'apiVersion: example.com/v1\nkind: Secrets\nmetadata: { name: a }\n' })).toEqual([]);
});

it.each([
  ['it is a tab', GROUP.replace('  name', '\tname'), GROUP.replace('  name', '  `name')],
  ['carriage return alone', `${GROUP}---\n${GROUP}`.replaceAll('\n', '\r'), `${GROUP}...\r\nmore: 1\r\n---\r\n`],
])('reports an invisible cause: %s', (cause, invisible, visible) => {
  expect(check({ 'a.yaml': invisible }).err).toContain(cause);
  const { err } = check({ 'a.yaml': visible });
  expect(err).toMatch(/KV900[24]/);
  expect(err).not.toContain(cause);
});

it('reads concatenated JSON objects', () => {
  const objects = [moduleConfig('upmeter', { enabled: true }), moduleConfig('loki', { enabled: 1 })];
  expect(places({ 'a.json': objects.map((one) => JSON.stringify(one)).join('\n') })).toEqual([
    expect.stringMatching(/KV1203 2:/),
  ]);
});

it('finds problems inside base64, and reports their position', () => {
  const { err } = check({
    'a.yaml': stream(systemSecret('audit-policy', 'audit-policy.yaml', POLICY.replace('Metadata', 'All'))),
  });
  expect(err).toMatch(/a\.yaml:7:22: error .*at line 5, column 10 of audit-policy.yaml/);
  expect(err).toContain('1 error,');
});

describe('all files are checked as one cluster', () => {
  it('a valid cluster has no findings', () => {
    const { code, err } = check({ 'a.yaml': stream(...PLATFORM, INSTALL) }, '--level', 'warning');
    expect(err).toContain(
      'Assumed to exist in the cluster: SSHCredentials/nodes\nChecked 11 documents in 1 file: 0 errors, 0 warnings',
    );
    expect(code).toBe(0);
  });

  it('an address is already used in another file', () => {
    const { err } = check({
      'a.yaml': stream(...PLATFORM),
      'b/c.yml': stream(staticInstance('web-1', '10.7.0.20', 'web')),
    });
    expect(err).toMatch(/c\.yml:8:12: error .*web-0 \(a\.yaml\) has the same address/);
  });

  it('--exists declares objects that exist only in the cluster', () => {
    const files = {
      'a.yaml': GROUP,
      'b.yaml': stream(
        d8('v1alpha1', 'NodeGroupConfiguration', 'a.sh', { bundles: ['*'], nodeGroups: ['db'], content: 'true' }),
      ),
    };
    expect(check(files).err).toContain('pass --exists');
    expect(places(files, '--exists', 'NodeGroup/db')).toEqual([]);
  });

  it.each([
    ['100', '77', []],
    ['100', '78', ['error KV6151 8:3']],
    ['110', '77', ['warning KV6104 9:3']],
    ['50', '77', ['warning KV6152 9:3']],
  ])('a keepalived peer with priority %s and id %s', (priority, id, expected) => {
    expect(places({ 'a.conf': KEEPALIVED, 'b.conf': KEEPALIVED.replace('110', priority).replace('77', id) })).toEqual(
      expected,
    );
  });
});

it('infers the release, and explains how', () => {
  const files = { 'a.yaml': stream(moduleConfig('node-manager', { version: 3, settings: { instancePrefix: 'a' } })) };
  expect(check(files)).toMatchObject({
    code: 0,
    err: expect.stringContaining('Deckhouse 1.77: a guess, because 1.76 rejects ModuleConfig/node-manager'),
  });
  expect(check(files, '--deckhouse', '1.76').code).toBe(1);
});

it('reports skipped input once, and survives a symlink loop', () => {
  symlinkSync('.', join(folder(), 'loop'));
  const { code, err } = check({
    'a.yaml': stream(d8('v1', 'Widget', 'a', {}), d8('v1', 'Widget', 'b', {})),
    'chart.yaml': GROUP.replace('web', '{{ .Values.name }}'),
    'sealed.yaml': `${GROUP}sops: { mac: x }\n`,
    'values.yaml': 'a: [',
    '.git/a.yaml': 'kind: [',
  });
  expect([code, err]).toEqual([1, expect.stringContaining('the input holds nothing to check')]);
  expect(err).toMatch(
    /unknown: Widget\n {2}templates.*chart.yaml\n {2}encrypted.*sealed.yaml\n.*values.yaml\nChecked 0 documents in 4 files/,
  );
});

it('reports a broken link along with the problems in other files', () => {
  symlinkSync('nowhere', join(folder(), 'a.yaml'));
  expect(places({ 'b.yaml': GROUP.replace('Static', 'x') })).toEqual(['error KV9001 1:1', 'error KV1204 6:13']);
});

it.each([
  ['a.yaml', stream(d8('v1alpha2', 'SSHCredentials', 'a', { user: 'a', privateSSHKey: 'hunter22' }))],
  ['a.yaml', stream(d8('v1alpha2', 'SSHCredentials', 'a', { user: 'a', privateSSHKy: 'hunter22' }))],
  ['a.yaml', 'apiVersion: v1\nkind: Secret\nstringData:\n  a: hunter22: x\n'],
  ['a.yaml', 'apiVersion: v1\nkind: Secret\nmetadata: { name: a }\nstringData: { a: hunter22, a: other }\n'],
  [
    'a.json',
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'a', annotations: { 'kubectl.kubernetes.io/last-applied-configuration': 'hunter22' } },
      data: { a: 'hunter22' },
    }),
  ],
  ['a.json', JSON.stringify(moduleConfig('loki', { enabled: 1, settings: { url: 'https://a:hunter22@example.com' } }))],
  ['a.conf', withPassword('hunter22')],
  ['a.cfg', `${HAPROXY}  stats auth admin:hunter22\n`],
])('shows no secret of %s (%#)', (file, content) => {
  for (const args of [[], ['--json'], ['--sarif']]) {
    const { out, err } = check({ [file]: content }, ...args);
    expect(out + err).toMatch(/KV900[26]/);
    expect(out + err).not.toContain('hunter');
  }
});

it.each([
  d8('v1', 'SealedSecret', 'a', { encryptedData: { password: 'AgBy3i4' } }),
  d8('v1', 'Widget', 'a', { secretName: 'tls', script: 'PASSWORD="$(cat /run/key)"', password: '<secret:env:A>' }),
])('treats nothing in a $kind as a secret', (one) => {
  expect(places({ 'a.yaml': stream(one) })).toEqual([]);
});

it('writes SARIF', () => {
  const { runs } = JSON.parse(check({ 'a b.yaml': GROUP.replace('Static', 'x') }, '--sarif').out);
  const physicalLocation = {
    artifactLocation: { uri: expect.stringMatching(/^file:.*a%20b.yaml$/) },
    region: { startLine: 6, startColumn: 13 },
  };
  expect(runs).toMatchObject([
    {
      tool: { driver: { rules: [{ id: 'KV1204' }] } },
      results: [{ ruleId: 'KV1204', level: 'error', locations: [{ physicalLocation }] }],
    },
  ]);
});

it.each([
  ['--level error', 0],
  ['--level warning', 1],
  ['--level warning --acknowledge KV6105=ours', 0],
  ['--level warning --acknowledge KV6105=ours --acknowledge KV6007=stale', 1],
  ['missing.yaml', 1],
  ['--deckhouse 9', 64],
  ['--kubernetes x', 64],
  ['--exists x', 64],
  ['--json --sarif', 64],
])('with a warning, %s exits with %d', (args, code) => {
  expect(check({ 'a.conf': KEEPALIVED.replace('77', '51') }, ...args.split(' ')).code).toBe(code);
});

it('fails on empty input, and does not allow acknowledging what the platform rejects', () => {
  expect(check({ 'a.yaml': '' }).code).toBe(1);
  expect(check({ 'a.yaml': GROUP.replace('Static', 'x') }, '--acknowledge', 'KV1204=no').code).toBe(64);
});

describe.each([
  ['KV1201:NodeGroup.spec.newField', `${GROUP}  newField: 1\n`],
  ['KV3003:NodeGroup.deckhouse.io/v2', GROUP.replace('/v1', '/v2')],
])('%s', (code, text) => {
  it('is an error that says how to acknowledge it', () => {
    const err = expect.stringContaining(`--acknowledge ${code}=REASON`);
    expect(check({ 'a.yaml': text })).toMatchObject({ code: 1, err });
    expect(check({ 'a.yaml': text }, '--acknowledge', `${code.slice(0, 6)}=all`)).toMatchObject({ code: 64, err });
  });

  it.each([
    ['', 0],
    ['  kubelett: {}\n', 1],
    ['  disruptions: { approvalMode: RollingUpdate }\n', 1],
  ])('acknowledged, with %j, exits with %d', (more, exit) => {
    expect(check({ 'a.yaml': text + more }, '--acknowledge', `${code}=new`).code).toBe(exit);
  });
});

it.each([
  ['1.77.9', false],
  ['1.77.5', true],
])('a setting of a patch release in %s is rejected: %s', (release, isRejected) => {
  const text = `apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata: { name: cni-cilium }
spec: { enabled: true, version: 1, settings: { ipv4OptionsGuard: { mode: Enforce } } }
`;
  const { code, err } = check({ 'a.yaml': text }, '--deckhouse', release);
  expect([code, err.includes('KV3435')]).toEqual([Number(isRejected), isRejected]);
});

// A quick search decides whether an object is looked at field by field.
it.each([
  'spec: { bindPW: hunter22 }',
  'spec: { dockerCfg: hunter22 }',
  'spec: { "\\x70assword": hunter22 }',
  'spec: { url: "https://me:hunter22@example.com" }',
  `  annotations: { copy: '{"kind":"SSHCredentials"}' }`,
])('finds the only secret of an object in %s', (line) => {
  const text = `apiVersion: example.com/v1\nkind: Widget\nmetadata:\n  name: a\n${line}\n`;
  expect(check({ 'a.yaml': text }).err).toContain('Widget/a holds a secret in plain text');
});

it('names the next steps if there is nothing to check', () => {
  expect(check({ 'values.yaml': 'a: 1' }).err).toMatch(/check --context NAME[^]*\/etc\/kubernetes\/manifests/);
});

it.each(['1.76', '1.78'])('names no construct for outdated settings in %s', (release) => {
  const file = stream(moduleConfig('user-authn', { enabled: true, version: 1, settings: { idTokenTTL: '5m' } }));
  expect(check({ 'a.yaml': file }, '--deckhouse', release).err).toMatch(/KV3401[^]*change: +convert the settings/);
});

describe('repeated findings', () => {
  const many = (count: number, object: (name: string) => object): Files => ({
    'a.yaml': GROUP,
    'b.yaml': stream(...Array.from({ length: count }, (_, i) => object(`n${i}`))),
  });
  const secret = (name: string): object => systemSecret(name, 'word', 'hunter22');

  it('are grouped only in the short text', () => {
    const files = many(30, secret);
    const { err } = check(files);
    expect(err.match(/warning KV9006/g)).toHaveLength(1);
    expect(err).toMatch(
      /29 more warnings KV9006.*\n.*b\.yaml:\d+:\d+: Secret\/kube-system\/n1 [^]*and 20 more[^]*30 warnings/,
    );
    expect(check(files, '--verbose').err.match(/warning KV9006/g)).toHaveLength(30);
    expect(places(files)).toHaveLength(30);
    expect(JSON.parse(check(files, '--sarif').out).runs[0].results).toHaveLength(30);
  });

  it('are not grouped if they are few, or errors', () => {
    expect(check(many(3, secret)).err.match(/warning KV9006/g)).toHaveLength(3);
    const broken = many(5, (name) => d8('v1', 'NodeGroup', name, { nodeType: 'Bare' }));
    expect(check(broken).err.match(/error KV/g)).toHaveLength(5);
  });
});

it.each(SAVED_FORMS)('reports a balancer configuration that its program cannot read: %s', (_name, save, rejectedBy) => {
  const { out } = check({ 'haproxy.cfg': save(HAPROXY), 'keepalived.conf': save(KEEPALIVED) }, '--json');
  const errors = JSON.parse(out).filter(({ level }: any) => level === 'error');
  expect([...new Set(errors.map(({ code, message }: any) => `${code} ${message.split(' ')[0]}`))]).toEqual(
    rejectedBy.map((program) => `KV6053 ${program}`),
  );
});

it.each([
  ['kind: role\nversion: v7\nmetadata: { name: ops }\nspec: {}\n', []],
  ['kind: Role\nversion: v1\nmetadata: { name: ops }\nspec: {}\n', ['error KV9003 1:1']],
  ['kind: role\nmetadata: { name: ops }\nspec: {}\n', ['error KV9003 1:1']],
])('tells a resource of Teleport from an object without an apiVersion: %j', (text, expected) => {
  expect(places({ 'group.yaml': GROUP, 'role.yaml': text })).toEqual(expected);
});
