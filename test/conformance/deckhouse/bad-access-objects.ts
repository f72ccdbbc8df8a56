import type { BadObject } from './bad-object';
import { spec } from './bad-object';

// Bad objects of users, rights, Ingresses and volumes.

const HASH = `$2y$10$${'a'.repeat(53)}`;
const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt';

const user = (fields: object): object => spec({ email: 'oncall@example.com', password: HASH, ...fields });

const BAD_USERS: readonly BadObject[] = [
  ['no address', 'oncall', user({ email: undefined }), 'refused'],
  ['an address without @', 'oncall', user({ email: 'oncall' }), 'accepted'],
  ['an address in capital letters', 'oncall', user({ email: 'OnCall@example.com' }), 'accepted'],
  ['no password', 'oncall', user({ password: undefined }), 'refused'],
  ['an empty password', 'oncall', user({ password: '' }), 'refused'],
  ['the password itself', 'oncall', user({ password: 'hunter2' }), 'accepted'],
  ['a time in days', 'oncall', user({ ttl: '7d' }), 'refused'],
  ['a text for the groups', 'oncall', user({ groups: 'admins' }), 'refused'],
  ['an unknown field', 'oncall', user({ name: 'oncall' }), 'refused'],
  ['no spec', 'oncall', {}, 'refused'],
  ['a name in capital letters', 'OnCall', user({}), 'refused'],
];

const group = (fields: object): object => spec({ name: 'admins', members: [], ...fields });

const BAD_GROUPS: readonly BadObject[] = [
  ['no name', 'admins', group({ name: undefined }), 'refused'],
  ['an empty name', 'admins', group({ name: '' }), 'accepted'],
  ['no members', 'admins', group({ members: undefined }), 'refused'],
  ['a text for a member', 'admins', group({ members: ['oncall'] }), 'refused'],
  ['a member without a kind', 'admins', group({ members: [{ name: 'oncall' }] }), 'refused'],
  ['a member of another kind', 'admins', group({ members: [{ kind: 'ServiceAccount', name: 'ci' }] }), 'refused'],
  ['a member without a name', 'admins', group({ members: [{ kind: 'User' }] }), 'refused'],
  ['a member with an empty name', 'admins', group({ members: [{ kind: 'User', name: '' }] }), 'accepted'],
  ['an unknown field', 'admins', group({ users: [] }), 'refused'],
  ['a name in capital letters', 'Admins', group({}), 'refused'],
];

const nodeUser = (fields: object): object => spec({ uid: 1100, sshPublicKeys: [KEY], ...fields });

const BAD_NODE_USERS: readonly BadObject[] = [
  ['no uid', 'oncall', nodeUser({ uid: undefined }), 'refused'],
  ['the uid of a user of the system', 'oncall', nodeUser({ uid: 1000 }), 'refused'],
  ['half a uid', 'oncall', nodeUser({ uid: 1100.5 }), 'accepted'],
  ['no key', 'oncall', nodeUser({ sshPublicKeys: undefined }), 'refused'],
  ['both forms of keys', 'oncall', nodeUser({ sshPublicKey: KEY }), 'refused'],
  ['an empty list of keys', 'oncall', nodeUser({ sshPublicKeys: [] }), 'accepted'],
  ['the path of a key', 'oncall', nodeUser({ sshPublicKeys: ['~/.ssh/id.pub'] }), 'accepted'],
  ['the password itself', 'oncall', nodeUser({ passwordHash: 'hunter2' }), 'accepted'],
  ['a text for isSudoer', 'oncall', nodeUser({ isSudoer: 'yes' }), 'refused'],
  ['an unknown field', 'oncall', nodeUser({ shell: '/bin/bash' }), 'refused'],
  ['a name in capital letters', 'OnCall', nodeUser({}), 'refused'],
];

const volumes = (fields: object): object => spec({ path: '/opt/volumes', ...fields });

const BAD_PROVISIONERS: readonly BadObject[] = [
  ['no path', 'local', volumes({ path: undefined }), 'refused'],
  ['an empty path', 'local', volumes({ path: '' }), 'accepted'],
  ['a relative path', 'local', volumes({ path: 'opt/volumes' }), 'accepted'],
  ['a way up', 'local', volumes({ path: '/opt/../etc' }), 'accepted'],
  ['a text for the groups', 'local', volumes({ nodeGroups: 'worker' }), 'refused'],
  ['an empty name of a group', 'local', volumes({ nodeGroups: [''] }), 'accepted'],
  ['a group twice', 'local', volumes({ nodeGroups: ['a', 'a'] }), 'accepted'],
  ['another policy', 'local', volumes({ reclaimPolicy: 'Recycle' }), 'refused'],
  ['an unknown field', 'local', volumes({ size: '1Gi' }), 'refused'],
  ['no spec', 'local', {}, 'accepted'],
  ['a name in capital letters', 'Local', volumes({}), 'refused'],
];

const subjects = [{ kind: 'Group', name: 'admins' }];
const rights = (fields: object): object => spec({ subjects, ...fields });
const inNamespaces = (namespaceSelector: object): object => rights({ namespaceSelector });

const BAD_RULES: readonly BadObject[] = [
  ['no subjects', 'admins', rights({ subjects: undefined }), 'refused'],
  ['a text for a subject', 'admins', rights({ subjects: ['admins'] }), 'refused'],
  ['a subject without a name', 'admins', rights({ subjects: [{ kind: 'User' }] }), 'refused'],
  ['a subject of another kind', 'admins', rights({ subjects: [{ kind: 'Role', name: 'a' }] }), 'refused'],
  [
    'a ServiceAccount without a namespace',
    'admins',
    rights({ subjects: [{ kind: 'ServiceAccount', name: 'ci' }] }),
    'accepted',
  ],
  ['another level', 'admins', rights({ accessLevel: 'cluster-admin' }), 'refused'],
  ['no way to choose namespaces', 'admins', inNamespaces({}), 'refused'],
  ['an empty selector', 'admins', inNamespaces({ labelSelector: {} }), 'refused'],
  ['matchAny: false', 'admins', inNamespaces({ matchAny: false }), 'refused'],
  [
    'a condition without values',
    'admins',
    inNamespaces({ labelSelector: { matchExpressions: [{ key: 'a', operator: 'In' }] } }),
    'refused',
  ],
  ['an unknown field', 'admins', rights({ namespaces: [] }), 'refused'],
];

const ingress = (fields: object): object => spec({ inlet: 'LoadBalancer', ...fields });
const hostPort = (ports: object): object => spec({ inlet: 'HostPort', hostPort: ports });

const BAD_INGRESSES: readonly BadObject[] = [
  ['no inlet', 'nginx', spec({}), 'refused'],
  ['another inlet', 'nginx', spec({ inlet: 'NodePort' }), 'refused'],
  ['HostPort without its block', 'nginx', spec({ inlet: 'HostPort' }), 'refused'],
  ['HostPort without a port', 'nginx', hostPort({}), 'refused'],
  ['the port of the API server', 'nginx', hostPort({ httpsPort: 6443 }), 'refused'],
  ['a port above 65535', 'nginx', hostPort({ httpPort: 80000 }), 'accepted'],
  [
    'HTTP/3 with the proxy protocol',
    'nginx',
    spec({ inlet: 'LoadBalancerWithProxyProtocol', enableHTTP3: true }),
    'refused',
  ],
  ["Istio's sidecar with failover", 'nginx', spec({ inlet: 'HostWithFailover', enableIstioSidecar: true }), 'refused'],
  ['a version that is gone', 'nginx', ingress({ controllerVersion: '1.9' }), 'refused'],
  ['a number in config', 'nginx', ingress({ config: { 'proxy-read-timeout': 60 } }), 'accepted'],
  ['an address that is no network', 'nginx', ingress({ acceptRequestsFrom: ['10.0.0.1'] }), 'refused'],
  ['an unknown field', 'nginx', ingress({ replicas: 2 }), 'refused'],
];

/** The bad objects of these kinds, by the name of the kind. */
export const BAD_ACCESS_OBJECTS: Readonly<Record<string, readonly BadObject[]>> = {
  User: BAD_USERS,
  Group: BAD_GROUPS,
  NodeUser: BAD_NODE_USERS,
  LocalPathProvisioner: BAD_PROVISIONERS,
  ClusterAuthorizationRule: BAD_RULES,
  IngressNginxController: BAD_INGRESSES,
};
