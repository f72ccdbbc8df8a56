import { SecretValue } from '../../../lib/core';
import {
  ClusterAuthorizationRule,
  Group,
  IngressNginxController,
  LocalPathProvisioner,
  ModuleConfig,
  NodeGroup,
  NodeUser,
  User,
} from '../../../lib/deckhouse';
import { PUBLIC_KEY } from '../keys';
import type { Program } from './outcome';
import { outcome } from './outcome';

const of =
  (Class: any, name: string, spec: object): Program =>
  (chart) =>
    new Class(chart, `${Class.name}-${name}`, { metadata: { name }, spec });
const nodeUser = (name: string, uid: number, nodeGroups?: string[]) =>
  of(NodeUser, name, { uid, sshPublicKeys: [PUBLIC_KEY], nodeGroups });
const user = (name: string, email: string, groups?: string[]) =>
  of(User, name, { email, groups, password: SecretValue.fromEnv('HASH') });
const rule = (subjects: object[], more = {}) =>
  of(ClusterAuthorizationRule, 'dev', { accessLevel: 'User', subjects, ...more });
const group = (name: string, title: string) => of(Group, name, { name: title, members: [] });
const ingress = (name: string, more = {}) =>
  of(IngressNginxController, name, { inlet: 'HostPort', hostPort: { httpPort: 80 }, ...more });
const selecting = (name: string) => ingress('main', { nodeSelector: { 'node.deckhouse.io/group': name } });
const workers = of(NodeGroup, 'worker', { nodeType: 'Static' });
const authz = (enableMultiTenancy: boolean) =>
  of(ModuleConfig, 'user-authz', { version: 1, settings: { enableMultiTenancy } });
const limited = of(ClusterAuthorizationRule, 'dev', {
  accessLevel: 'User',
  subjects: [{ kind: 'Group', name: 'dev' }],
  limitNamespaces: ['dev-.*'],
});

it.each<[string, Program[], string[]]>([
  ['one uid on all nodes twice', [nodeUser('a', 1100), nodeUser('b', 1100, ['db'])], ['KV3841 spec.uid']],
  ['one uid in two groups', [nodeUser('a', 1100, ['web']), nodeUser('b', 1100, ['db'])], []],
  ['a key with the line end of its file', [of(NodeUser, 'a', { uid: 1100, sshPublicKeys: [`${PUBLIC_KEY}\n`] })], []],
  ['one email twice', [user('a', 'a@example.org'), user('b', 'a@example.org')], ['KV3841 spec.email']],
  ['two emails', [user('a', 'a@example.org'), user('b', 'b@example.org')], []],
  ['one group name twice', [group('a', 'ops'), group('b', 'ops')], ['KV3841 spec.name']],
  ['a reserved group name', [group('a', 'system:ops')], ['KV3842 spec.name']],
  ['other group names', [group('a', 'systems'), group('b', 'ops')], []],
  ['a reserved controller name', [ingress('main-failover')], ['KV3843 metadata.name']],
  ['another controller name', [ingress('failover-main')], []],
  ['a namespace limit without multi-tenancy', [limited, authz(false)], ['KV3844 spec.limitNamespaces']],
  [
    'system namespaces without multi-tenancy',
    [rule([{ kind: 'Group', name: 'dev' }], { allowAccessToSystemNamespaces: true }), authz(false)],
    ['KV3844 spec.allowAccessToSystemNamespaces'],
  ],
  ['a rule without subjects', [rule([])], ['KV3845 spec.subjects']],
  [
    'a Group in a namespace',
    [rule([{ kind: 'Group', name: 'a', namespace: 'b' }])],
    ['KV3845 spec.subjects[0].namespace'],
  ],
  [
    'the user name of a ServiceAccount',
    [rule([{ kind: 'ServiceAccount', name: 'system:serviceaccount:b:a', namespace: 'b' }])],
    ['KV3845 spec.subjects[0].name'],
  ],
  [
    'valid subjects',
    [
      rule([
        { kind: 'ServiceAccount', name: 'ci.bot', namespace: 'b' },
        { kind: 'User', name: 'oidc:Ann' },
      ]),
    ],
    [],
  ],
  ['a user that lists groups', [user('a', 'a@example.org', ['ops'])], ['KV3846 spec.groups']],
  ['a user with an empty list of groups', [user('a', 'a@example.org', [])], []],
  ['a namespace limit with it', [limited, authz(true)], []],
  ['a namespace limit without the ModuleConfig', [limited], []],
  [
    'a controller on a missing group',
    [workers, selecting('workers')],
    ['KV3827 spec.nodeSelector."node.deckhouse.io/group"'],
  ],
  ['a controller on an existing group', [workers, selecting('worker')], []],
  ['a controller in a chart without groups', [selecting('worker')], []],
  [
    'volumes on a missing group',
    [workers, of(LocalPathProvisioner, 'a', { path: '/opt/a', nodeGroups: ['db'] })],
    ['KV3827 spec.nodeGroups[0]'],
  ],
])('%s', (_name, programs, expected) => {
  const found = outcome('KV38', (chart) => programs.map((program) => program(chart)));
  expect(found.map((line) => line.split(': ')[0])).toEqual(expected);
});
