import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { SSH_KEY_PLACEHOLDER } from 'kvorum';

import { init } from '../../lib/cli/commands/init';
import { packageVersion } from '../../lib/tools/package-manifest';
import type { Ask } from '../../lib/tools/system/question';
import { freshFolder, textsBelow } from '../support/folders';
import { kvorum } from './kvorum';

// What the programs do is in test/package/init-command.test.ts.

const ARCHIVE = `vendor/kvorum-${packageVersion()}.tgz`;

const root = freshFolder();
const at = (...path: string[]): string => join(root(), ...path);

it('writes a program into a new folder, and prints the next steps', () => {
  const { code, out, err } = kvorum('init', at('Prod Cluster'), '--yes');
  expect([code, err]).toEqual([0, '']);
  expect(Object.keys(textsBelow(at('Prod Cluster'))).sort()).toEqual([
    '.github/workflows/accept.yml',
    ...['.github/workflows/synth.yml', '.gitignore', '.npmrc', 'README.md', 'cdk8s.yaml', 'cluster.ts'],
    ...['compile-cache.ts', 'main.test.ts', 'main.ts', 'package.json', 'tsconfig.json', ARCHIVE],
  ]);
  expect(out).toContain(`\n  cd '${at('Prod Cluster')}'\n`);
  expect(out).toContain('\n  npm install\n  npm run preview ');
  expect(out).toMatch(/\nREADME.md has the commands .*\n$/);
  const manifest = JSON.parse(readFileSync(at('Prod Cluster/package.json'), 'utf8')) as Record<string, object>;
  expect(manifest).toMatchObject({ name: 'prod-cluster', dependencies: { kvorum: `file:${ARCHIVE}` } });
  expect(JSON.stringify(manifest)).not.toContain('"*"');
});

it('names the current folder in words', () => {
  const start = process.cwd();
  process.chdir(root());
  try {
    expect(kvorum('init', '--yes').out).toContain(' in the current folder.\n');
  } finally {
    process.chdir(start);
  }
});

it('names the cluster with --name, in every file', () => {
  expect(
    kvorum('init', at('new'), '--yes', '--name', 'eu-1', '--infrastructure', 'libvirt', '--masters', '1').code,
  ).toBe(0);
  const { [ARCHIVE]: _archive, ...texts } = textsBelow(at('new'));
  expect(texts['cluster.ts']).toContain("const result = new MultiMasterCluster(app, 'eu-1', {");
  expect(Object.values(texts).join('\n')).not.toMatch(/\bprod\b/);
});

it.each(['', "it's", 'a/b', 'Prod', 'a-', 'a'.repeat(21)])('rejects --name %j', (name) => {
  expect(kvorum('init', at('new'), '--yes', '--name', name)).toMatchObject({
    code: 64,
    err: expect.stringContaining('--name'),
  });
});

it.each([
  ['gitlab', '.gitlab-ci.yml'],
  ['none', undefined],
])('with --ci %s the pipeline is %s', (ci, file) => {
  expect(kvorum('init', at('new'), '--yes', '--ci', ci).code).toBe(0);
  expect(readdirSync(at('new')).filter((name) => /gitlab|github/.test(name))).toEqual(file === undefined ? [] : [file]);
});

it('accepts a folder with only a new git repository, and rejects other non-empty folders', () => {
  mkdirSync(at('new/.git'), { recursive: true });
  expect(kvorum('init', at('new'), '--yes').code).toBe(0);
  const before = textsBelow(at('new'));
  const again = kvorum('init', at('new'), '--yes', '--masters', '5');
  expect(again).toMatchObject({ code: 1, out: '', err: expect.stringContaining('is not empty') });
  expect(textsBelow(at('new'))).toEqual(before);
  writeFileSync(at('file'), 'mine');
  expect(kvorum('init', at('file'), '--yes')).toMatchObject({ code: 1, err: expect.stringContaining('is a file') });
  expect(readFileSync(at('file'), 'utf8')).toBe('mine');
});

it.each([
  [['--release', '1.5'], 'use 1.66 and later'],
  [['--release', "1.76'); evil('"], 'use 1.66 and later'],
  [['--distribution', 'kubeadm', '--release', '1.36'], 'for example 1.36.3'],
  [['--distribution', 'k3s'], '--distribution is one of deckhouse, kubeadm, not "k3s"'],
  [['--distribution', 'deckhouse', '--infrastructure', 'libvirt'], 'use --distribution kubeadm'],
  [['--distribution', 'deckhouse', '--os', 'debian'], 'leave out --os'],
  [['--ssh-key', 'missing.pub'], 'there is no such file'],
  [['--ssh-key', __filename], 'is not a public SSH key'],
  [['--os', 'flatcar', '--infrastructure', 'yandex'], 'no public Flatcar image'],
  [['--distribution', 'kubeadm', '--masters', '7'], 'at most five masters can share a virtual IP'],
  [['other'], 'only one folder can be given'],
])('rejects %j, and writes nothing', (options, message) => {
  expect(kvorum('init', at('new'), '--yes', ...options)).toMatchObject({
    code: 64,
    out: '',
    err: expect.stringContaining(message),
  });
  expect(readdirSync(root())).toEqual([]);
});

it('prompts for values that no option sets', () => {
  const ask = jest.fn<string, Parameters<Ask>>((_, usual, choices) =>
    usual === '3' ? '5' : _.includes('SSH key') ? 'later' : (choices?.at(-1) ?? usual),
  );
  const out = { write: jest.fn() };
  expect(init({ positionals: [at('new')], values: { ci: 'gitlab' } }, out, out, ask)).toBe(0);
  expect(ask.mock.calls.map(([question]) => question)).toEqual([
    'which Kubernetes distribution?',
    'which machines: existing hosts, or new ones on libvirt or in Yandex Cloud?',
    'which operating system?',
    'which release?',
    'how many masters?',
    'which file has your public SSH key (or "later")?',
  ]);
  expect(readFileSync(at('new/cluster.ts'), 'utf8')).toMatch(/replicas: 5,[^]*new Kubeadm[^]*new YandexCloud/);
});

it.each(['debian', 'flatcar'])('gives %s Kubernetes 1.36.8', (os) => {
  kvorum('init', at('new'), '--yes', '--os', os);
  expect(readFileSync(at('new/cluster.ts'), 'utf8')).toContain("KubernetesVersion.of('1.36.8')");
});

describe('the SSH key', () => {
  const KEY = `${SSH_KEY_PLACEHOLDER.split(' ', 2).join(' ').replace(/0$/, '1')} it's \\ mine`;
  const LITERAL = `'${KEY.replace("it's \\", "it\\'s \\\\")}'`;
  const program = () => readFileSync(at('new/cluster.ts'), 'utf8');

  it.each(['deckhouse', 'kubeadm'])('of %s is a placeholder by default', (distribution) => {
    kvorum('init', at('new'), '--yes', '--distribution', distribution, '--infrastructure', 'yandex');
    expect(program()).toContain('const sshPublicKey = SSH_KEY_PLACEHOLDER;');
  });

  it('is read from a file saved on Windows, and stays a string', () => {
    writeFileSync(at('id.pub'), `\ufeff${KEY}\r\n`);
    kvorum('init', at('new'), '--yes', '--infrastructure', 'libvirt', '--ssh-key', at('id.pub'));
    expect(program()).toContain(LITERAL);
  });

  it('is prompted for again after a private key is entered', () => {
    writeFileSync(at('id'), '-----BEGIN OPENSSH PRIVATE KEY-----\nsecret\n');
    writeFileSync(at('id.pub'), KEY);
    const ask = jest.fn().mockReturnValueOnce(at('id')).mockReturnValueOnce(at('id.pub'));
    const values = { infrastructure: 'libvirt', release: '1.34.3', os: 'debian', masters: '3', ci: 'none' } as const;
    init({ positionals: [at('new')], values }, { write: jest.fn() }, { write: jest.fn() }, ask);
    expect(ask.mock.calls[1][0]).toMatch(/is a private key\. Which file\?$/);
    expect(program()).toContain(LITERAL);
  });
});

it.each([
  [[], '1.77.10'],
  [['--release', '1.76'], '1.76.18'],
  [['--release', '1.77.3'], '1.77.3'],
  [['--release', '1.200'], '1.200'],
])('names the newest known Deckhouse patch, unless one is given: %j', (args, release) => {
  kvorum('init', at('new'), '--yes', ...args);
  expect(readFileSync(at('new/cluster.ts'), 'utf8')).toContain(`DeckhouseRelease.of('${release}')`);
});

it('does not prompt when not interactive', () => {
  // Neither jest nor CI is a terminal.
  expect(kvorum('init', at('new')).code).toBe(0);
});

it('chooses kubeadm for machines on libvirt, with a hypervisor for each master', () => {
  expect(kvorum('init', at('new'), '--yes', '--infrastructure', 'libvirt', '--masters', '5').code).toBe(0);
  const program = readFileSync(at('new/cluster.ts'), 'utf8');
  expect(program).toMatch(/new Kubeadm[^]*new LibvirtHosts/);
  expect(program.match(/qemu\+ssh:/g)).toHaveLength(5);
});
