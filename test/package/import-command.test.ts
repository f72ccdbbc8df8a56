import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { loadAll } from 'js-yaml';

import { base64, PEM } from '../deckhouse/keys';
import { d8, HAPROXY, KUBEADM, PLATFORM, POLICY, put, stream, systemSecret, withPassword } from '../existing/samples';
import { modesBelow, textsBelow } from '../support/folders';
import { asWritten } from '../support/manifests';
import { checkout, run } from './built';
import { EmptyRepo } from './empty-repo';

// From a folder of YAML to a plan, with the packed package.

let repo: EmptyRepo;
beforeAll(() => {
  repo = new EmptyRepo([
    'cdk8s',
    'constructs',
    'ignore',
    'ipaddr.js',
    'typescript',
    '@types/jest',
    '@types/node',
    'undici-types',
    '.bin/tsc',
  ]);
  repo.recordOrigin();
});
afterAll(() => repo.remove());

const MAIN = 'node_modules/kvorum/build/cli/main.js';
const at = (...path: readonly string[]): string => join(repo.folder, ...path);

it('check reads standard input, and reports wrong usage like other commands', () => {
  put(at('piped'), { 'a.yaml': KUBEADM.replace('event-ttl', 'x') });
  const piped = run('sh', ['-c', `cat piped/a.yaml | node ${MAIN} check -`], repo.folder);
  expect(piped).toMatchObject({ status: 1, stderr: expect.stringContaining('<stdin>:10:8: error KV6618') });
  expect([repo.node(MAIN, 'check', '--deckhouse', '9').status, repo.node(MAIN, 'import').status]).toEqual([64, 64]);
});

it.each(['password', 'a$BCD12'])('check reports the keepalived password %s in the usual words', (password) => {
  put(at('vrrp'), { 'keepalived.conf': withPassword(password) });
  expect(repo.node(MAIN, 'check', 'vrrp').stderr).toContain('KV9006: the file holds a password in plain text');
});

it('import names the line of a flag that prevents a whole cluster', () => {
  put(at('flag'), { 'a.yaml': KUBEADM.replace('event-ttl', 'x') });
  const { stdout } = repo.node(MAIN, 'import', 'flag', '--into', 'from-flag', '--master', 'a=10.7.0.10');
  expect(stdout).toContain('flag/a.yaml:10: kube-apiserver');
});

it('the imported program contains no secret, reproduces every object, and has a plan', () => {
  const script = (name: string, content: string) =>
    d8('v1alpha1', 'NodeGroupConfiguration', name, { bundles: ['*'], nodeGroups: ['*'], content });
  const objects = [
    d8('v1alpha2', 'SSHCredentials', 'nodes', { user: 'ops', privateSSHKey: base64(PEM) }),
    systemSecret('word', 'a', 'hunter22'),
    script('login.sh', 'PASSWORD=hunter22 login\n'),
    script('quotes.sh', 'echo \'a\' "b" `c` ${d} \\\' \\" */ привет\n\n\\\n'),
  ];
  const haproxy = `${HAPROXY}  stats auth admin:hunter22\n`;
  put(at('old'), {
    'a.yaml': stream(...PLATFORM, ...objects),
    'haproxy.cfg': haproxy,
    'keepalived.conf': withPassword('hunter22'),
  });
  const made = repo.node(MAIN, 'import', 'old', '--into', 'prod');
  expect(made).toMatchObject({ status: 0, stderr: '' });
  const secrets = {
    SSH_CREDENTIALS_NODES_PRIVATE_SSH_KEY: base64(PEM),
    SECRET_WORD_A: base64('hunter22'),
    NODE_GROUP_CONFIGURATION_LOGIN_SH_CONTENT: 'hunter22',
    HAPROXY_CFG_PASSWORD: 'admin:hunter22',
    KEEPALIVED_CONF_PASSWORD: 'hunter22',
  };
  expect(textsBelow(at('prod'))['import-report.txt']!.match(/(?<=^ {2})[A-Z_]+(?=:)/gm)).toEqual(Object.keys(secrets));
  const everything = made.stdout + JSON.stringify(textsBelow(at('prod')));
  expect(Object.values(secrets).filter((value) => everything.includes(value))).toEqual([]);

  symlinkSync('../node_modules', at('prod/node_modules'));
  expect(run('npm', ['run', 'synth'], at('prod'), secrets)).toMatchObject({ status: 0 });
  const written = ['prod', 'prod-secrets'].flatMap((name) =>
    loadAll(readFileSync(at(`prod/dist/${name}.k8s.yaml`), 'utf8')),
  );
  expect(written).toEqual(expect.arrayContaining([...PLATFORM.slice(2, -1), ...objects].map(asWritten)));
  expect(textsBelow(at('prod/kvorum.out/prod/files'))).toEqual({
    'haproxy.cfg': haproxy,
    'keepalived.conf': expect.stringContaining('auth_pass hunter22\n'),
  });
  expect(modesBelow(at('prod/kvorum.out/prod/files'))).toEqual({ 'haproxy.cfg': '0600', 'keepalived.conf': '0600' });
  expect(run('node', [MAIN, 'plan', '--output', 'kvorum.out'], at('prod')).stdout).toMatch(/^2 not compared\.$/m);

  // The true release and networks are no change, because the lock has not recorded guesses.
  const program = readFileSync(at('prod/cluster.ts'), 'utf8').replace(
    "'1.76'),",
    "'1.73'), install: { podSubnetCIDR: '10.244.0.0/16' },",
  );
  writeFileSync(at('prod/cluster.ts'), program.replace('maxPods: 100', 'maxPods: 90'));
  expect(run('node', [MAIN, 'plan'], at('prod'))).toMatchObject({
    status: 2,
    stdout: expect.stringMatching(/NodeGroup.web/),
  });
  expect(run('node', [MAIN, 'accept'], at('prod')).stdout).toMatch(
    /Recorded from the program, without checking.*\n {2}podSubnetCIDR: /,
  );
});

it('the programs of other kinds of clusters compile', () => {
  put(at('kubeadm'), { 'a.yaml': KUBEADM, 'b.yaml': POLICY, 'haproxy.cfg': HAPROXY });
  const inputs = [
    at('kubeadm'),
    ...['deckhouse-yandex', 'deckhouse-whole-install'].map((name) => join(checkout, 'examples', name, 'golden')),
  ];
  const programs = inputs.map((input, i) => {
    const masters = [0, 1, 2].flatMap((n) => ['--master', `master-${n}=10.0.0.1${n}`]);
    expect(repo.node(MAIN, 'import', input, '--into', `c${i}`, ...masters)).toMatchObject({
      stdout: expect.stringContaining('npx kvorum plan'),
    });
    return `c${i}/cluster.ts`;
  });
  put(repo.folder, { 'all.json': JSON.stringify({ extends: './c0/tsconfig.json', include: programs }) });
  expect(repo.node('node_modules/typescript/bin/tsc', '-p', 'all.json', '--noEmit')).toMatchObject({
    status: 0,
    stdout: '',
  });
});
