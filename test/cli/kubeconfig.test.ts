/** With mocks of ssh and kubectl. The tests in the lab use the file on a real cluster. */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import { join } from 'node:path';

import { load } from 'js-yaml';
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { ClusterSecrets } from 'kvorum/kubeadm';

import { initSecrets } from '../../lib/tools/keygen/generate-secrets';
import { fetchAdminCredentials } from '../../lib/tools/kubeconfig/admin-credentials';
import { CLOUDS, inCloud } from '../deckhouse/clouds';
import { debianCluster } from '../kubeadm/debian-cluster';
import { freshFolder, modeOf, newFolder, removeFolder } from '../support/folders';
import { stderrOf } from '../support/stderr';
import { kvorumRuns } from './kvorum';

const program = newFolder();
const folder = freshFolder();
const at = (name: string) => join(folder(), name);
const environment = process.env;
let ca: string;

beforeAll(() => {
  initSecrets(join(program, 'secrets'), 'ECDSA-P256');
  const app = new ClusterApp({ outdir: join(program, 'kubeadm/dist'), lock: false });
  debianCluster(app, { secrets: ClusterSecrets.fromDirectory(join(program, 'secrets')) });
  const other = ClusterApp.forTesting({ kvorumOutdir: join(program, 'deckhouse/kvorum.out') });
  new MultiMasterCluster(other, 'cloud', { replicas: 3 });
  const aws = ClusterApp.forTesting({ kvorumOutdir: join(program, 'aws/kvorum.out') });
  inCloud(CLOUDS.aws)(aws);
  stderrOf(() => [app.synth(), other.synth(), aws.synth()]);
  ca = readFileSync(join(program, 'kubeadm/kvorum.out/lab/ca.crt')).toString('base64');
});
afterAll(() => removeFolder(program));

beforeEach(() => {
  mkdirSync(at('bin'));
  const script = (name: string, line: string) =>
    writeFileSync(at(`bin/${name}`), `#!/bin/sh\n${line}\n`, { mode: 0o755 });
  script(
    'ssh',
    `shift $(($# - 2)); /bin/cat "${folder()}/host-$1" 2> /dev/null || { echo "no route to $1" >&2; exit 255; }`,
  );
  script('bash', 'exec /bin/bash "$@"');
  script('kubectl', `/bin/grep -qFf "${at('answering')}" "\${1#*=}" || { echo 'connection refused' >&2; exit 1; }`);
  process.env = { ...environment, PATH: at('bin'), KVORUM_SSH: 'ssh -l ops' };
  answers('https://');
});
afterEach(() => void (process.env = environment));

const answers = (server: string) => writeFileSync(at('answering'), server);

/** The CA stands in for the administrator's certificate. */
function master(address: string, authority = ca): void {
  const lines = [
    'Welcome: [a banner',
    `    certificate-authority-data: ${authority}`,
    '    server: https://127.0.0.1:6445',
    `    client-certificate-data: ${ca}`,
    '    client-key-data: a2V5',
  ];
  writeFileSync(at(`host-${address}`), lines.join('\n'));
}

const run = (distribution: string, ...args: readonly string[]) =>
  kvorumRuns('kubeconfig', '--output', join(program, distribution, 'kvorum.out'), '--file', at('kube/config'), ...args);
const written = () => load(readFileSync(at('kube/config'), 'utf8'));
const withServer = (server: string) => ({ clusters: [{ cluster: { server, 'tls-server-name': 'kubernetes' } }] });

it('tells a terminal which masters it has given up on', () => {
  master('10.77.0.12');
  const terminal = { isTTY: true, write: jest.fn() };
  fetchAdminCredentials(
    ['10.77.0.11', '10.77.0.12'].map((address) => ({ folder: folder(), address })),
    terminal,
  );
  expect(terminal.write.mock.calls).toEqual([['Cannot use 10.77.0.11. Trying the next master.\n']]);
});

it('takes the credentials from a reachable master, and uses the virtual IP', async () => {
  master('10.77.0.12');
  const { code, out, err } = await run('kubeadm');
  expect([code, err, out.split('\n')[1]]).toEqual([0, '', `export KUBECONFIG=${at('kube/config')}`]);
  expect(written()).toMatchObject({
    ...withServer('https://10.77.0.100:8443'),
    users: [{ user: { 'client-key-data': 'a2V5' } }],
  });
  expect([modeOf(at('kube/config')), readdirSync(at('kube'))]).toEqual(['0600', ['config']]);
});

it('falls back to a single master, with a warning', async () => {
  master('10.77.0.11');
  answers('10.77.0.13');
  expect(await run('kubeadm')).toMatchObject({ code: 0, err: expect.stringContaining('is a single master') });
  expect(written()).toMatchObject(withServer('https://10.77.0.13:6443'));
});

it('reports that the address is unchecked without kubectl', async () => {
  master('10.77.0.11');
  rmSync(at('bin/kubectl'));
  expect(await run('kubeadm')).toMatchObject({ code: 0, err: expect.stringContaining('was not checked') });
});

it("replaces Deckhouse's loopback address, and needs --host where the program has no addresses", async () => {
  master('ubuntu@198.51.100.7');
  expect(await run('deckhouse')).toMatchObject({ code: 1, err: expect.stringContaining('--host') });
  expect((await run('deckhouse', '--host', 'ubuntu@198.51.100.7')).code).toBe(0);
  expect(written()).toMatchObject(withServer('https://198.51.100.7:6443'));
  expect(
    (await run('deckhouse', '--host', 'ubuntu@198.51.100.7', '--server', 'https://127.0.0.1:6443', '--force')).code,
  ).toBe(0);
  expect(written()).toMatchObject(withServer('https://127.0.0.1:6443'));
});

it('takes the last known addresses of the masters that dhctl has created', async () => {
  const homedir = jest.spyOn(os, 'homedir').mockReturnValue(folder());
  const runWith = async (addresses: string) => {
    writeFileSync(at('.kvorum/addresses/prod'), addresses);
    return (await run('aws')).code;
  };
  try {
    master('192.0.2.11');
    expect((await run('aws')).code).toBe(1);
    mkdirSync(at('.kvorum/addresses'), { recursive: true });
    expect(await runWith('format 1\nother-prod-master-0 192.0.2.11\n')).toBe(1);
    expect(await runWith('format 2\nprod-master-0 192.0.2.11\n')).toBe(1);
    expect(await runWith('format 1\nprod-master-1 192.0.2.11\n')).toBe(0);
    expect(written()).toMatchObject(withServer('https://192.0.2.11:6443'));
  } finally {
    homedir.mockRestore();
  }
});

it("replaces the user's file only with --force, and can be repeated", async () => {
  master('10.77.0.11');
  mkdirSync(at('kube'));
  writeFileSync(at('kube/config'), 'mine', { mode: 0o644 });
  expect(await run('kubeadm')).toMatchObject({ code: 1, out: '', err: expect.stringContaining('--force') });
  expect([written(), readdirSync(at('kube'))]).toEqual(['mine', ['config']]);
  expect([(await run('kubeadm', '--force')).code, (await run('kubeadm')).code, modeOf(at('kube/config'))]).toEqual([
    0,
    0,
    '0600',
  ]);
});

it.each([
  ['no master answers', () => undefined, [], 1, 'no route to 10.77.0.13'],
  ['the master has another CA', () => master('10.77.0.11', 'b3RoZXI='), [], 1, "the master's CA differs"],
  [
    'no address answers',
    () => [master('10.77.0.11'), answers('nothing')],
    [],
    1,
    '10.77.0.100:8443: connection refused',
  ],
  ['--host is an option of ssh', () => undefined, ['--host=-oProxyCommand=x'], 64, 'is not an address'],
  ['--server is not a URL', () => undefined, ['--server', '10.0.0.1'], 64, 'is not a URL'],
])('writes nothing if %s', async (_, prepare, args, code, message) => {
  prepare();
  expect(await run('kubeadm', ...args)).toMatchObject({ code, out: '', err: expect.stringContaining(message) });
  expect(existsSync(at('kube/config'))).toBe(false);
});
