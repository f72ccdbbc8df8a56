import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterLogin, ExistingHostsProps } from 'kvorum';
import { ClusterApp, ExistingHosts, MultiMasterCluster, OutputFile, SecretValue } from 'kvorum';

import { describeUnreachable, MasterLocks } from '../../lib/tools/apply/access/master-locks';
import { RunLog } from '../../lib/tools/apply/run-log';
import { sshCommand } from '../../lib/tools/system/ssh';
import { asRunning } from '../deckhouse/running';
import { debianCluster } from '../kubeadm/debian-cluster';
import { errorsOf } from '../support/errors';
import { foundOf } from '../support/findings';
import { freshFolder, textsBelow } from '../support/folders';
import { stderrOf } from '../support/stderr';

const folder = freshFolder();
const masters = [0, 1, 2].map((i) => ({ name: `m${i}`, address: `10.77.0.1${i}` }));
const ssh = { user: 'deployer', privateKey: SecretValue.fromEnv('SSH_KEY') };

function deckhouse(login?: ClusterLogin, hosts: Partial<ExistingHostsProps> = {}): ClusterApp {
  const app = ClusterApp.forTesting({ kvorumOutdir: folder() });
  const infrastructure = new ExistingHosts({ masters, ssh, ...hosts });
  asRunning(new MultiMasterCluster(app, 'prod', { replicas: 3, infrastructure, ...(login && { login }) }));
  return app;
}

function synth(login?: ClusterLogin): Record<string, string> {
  stderrOf(() => deckhouse(login).synth());
  return textsBelow(join(folder(), 'prod'));
}

const loginAt = (address: string): string =>
  sshCommand({ folder: join(folder(), 'prod'), address }, { isBatch: true })
    .join(' ')
    .split(' -o ')[0]!;

it("commands use the login of all hosts, with a host's own values", () => {
  synth({ user: 'ops', keyFile: '/keys/a', hosts: { m1: { user: 'root', port: 2222 } } });
  expect(['10.77.0.10', '10.77.0.11', 'me@10.77.0.11'].map(loginAt)).toEqual([
    'ssh -l ops -i /keys/a',
    'ssh -l root -p 2222 -i /keys/a',
    'ssh -p 2222 -i /keys/a',
  ]);
});

it("Deckhouse's own SSH access is not the operator's login", () => {
  synth();
  expect(loginAt('10.77.0.10')).toBe('ssh');
});

it('a login changes neither the record of the cluster nor a script', () => {
  const file = expect.stringContaining('* - ops ');
  const before = synth();
  expect(synth({ user: 'ops' })).toEqual({ ...before, 'login.txt': file, 'runbooks/login.txt': file });
});

it("the record has a program's own login.txt", () => {
  const app = deckhouse();
  new OutputFile(app.node.findChild('prod'), 'notes', { path: 'prod/login.txt', content: 'Ask the admins.' });
  expect(app.render().find(({ path }) => path === 'prod/shape.json')?.text).toContain('file/prod/login.txt');
});

it("a program's own login.txt is not read as logins", () => {
  const app = deckhouse();
  new OutputFile(app.node.findChild('prod'), 'notes', { path: 'prod/login.txt', content: '* Ask the admins first.' });
  stderrOf(() => app.synth());
  expect(loginAt('10.77.0.10')).toBe('ssh');
});

it.each<readonly [ClusterLogin, string]>([
  [{ user: '-oProxyCommand=x' }, 'login.user'],
  [{ port: 0 }, 'login.port'],
  [{ keyFile: 'relative' }, 'login.keyFile'],
  [{ keyFile: '/a\nb' }, 'login.keyFile'],
  [{ hosts: { m1: { jumpHost: 'a b' } } }, 'login.hosts.m1.jumpHost'],
])('rejects %j', (login, expected) => {
  expect(errorsOf(() => deckhouse(login)).map(({ property }) => property)).toEqual([expected]);
});

it.each([
  ['', '--accept-host-keys'],
  [
    'REMOTE HOST IDENTIFICATION HAS CHANGED!\nHost key for [10.77.0.10]:2222 has changed and you have requested strict checking.',
    "run: ssh-keygen -R '[10.77.0.10]:2222'",
  ],
])('`kvorum apply` names the fix for a rejected host key (%#)', async (warning, fix) => {
  const mock = join(folder(), 'ssh');
  writeFileSync(mock, `#!/bin/sh\necho '${warning}\nHost key verification failed.' >&2; exit 255\n`, { mode: 0o755 });
  const environment = jest.replaceProperty(process, 'env', { ...process.env, KVORUM_SSH: mock });
  const log = new RunLog(join(folder(), 'log'), process.stdout, []);
  const locks = new MasterLocks(log, (address) => ({ folder: folder(), address }));
  const states = await locks.hold(['10.77.0.10'], false).finally(() => environment.restore());
  expect(describeUnreachable(states)).toEqual([expect.stringContaining(fix)]);
});

const warnings = (app: ClusterApp, code: string) => foundOf(app, code).map(({ property }) => property);

it('warns about the login of a host that does not exist', () => {
  expect(warnings(deckhouse({ hosts: { m1: {}, m9: {} } }), 'KV2214')).toEqual(['login.hosts.m9']);
});

it.each<readonly [readonly string[], Partial<ExistingHostsProps>]>([
  [[], {}],
  [['infrastructure.ssh'], { ssh }],
  [['infrastructure.installerSsh'], { installerSsh: ssh }],
  [['infrastructure'], { masters: masters.map((host) => ({ ...host, ssh })) }],
])('kubeadm warns about the unused props %j', (expected, hosts) => {
  const app = ClusterApp.forTesting();
  debianCluster(app, {}, hosts);
  expect(warnings(app, 'KV2213')).toEqual(expected);
});

it('Deckhouse uses them, and does not warn', () => {
  expect(warnings(deckhouse(undefined, { installerSsh: ssh }), 'KV2213')).toEqual([]);
});
