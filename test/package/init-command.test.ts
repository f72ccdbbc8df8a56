import { spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { load } from 'js-yaml';

import { itOnLinux } from '../judges/shared';
import type { Outcome } from './built';
import { run } from './built';
import { EmptyRepo } from './empty-repo';
import { textsBelow } from '../support/folders';
import { AT_LENGTH } from '../support/seed';

// What a new user does, with the packed package. Only the downloads are links.

let repo: EmptyRepo;
beforeAll(() => {
  const library = ['cdk8s', 'cdktf', 'constructs', 'ignore', 'ipaddr.js'];
  const tools = ['typescript', 'jest', '@types/jest', '@types/node', 'undici-types', '.bin/tsc', '.bin/jest'];
  repo = new EmptyRepo([...library, ...tools]);
  repo.recordOrigin();
});
afterAll(() => repo.remove());

function init(name: string, ...options: readonly string[]): Outcome {
  return repo.node('node_modules/kvorum/build/cli/main.js', 'init', name, '--yes', ...options);
}

const inFolder = (name: string, ...path: readonly string[]): string => join(repo.folder, name, ...path);

it.each([['CommonJS', 'commonjs', []] as const, ...(AT_LENGTH ? [['ES modules', 'module', ['--esm']] as const] : [])])(
  'kvorum init, %s: the program needs no key, its test passes, and with a key it writes the whole cluster',
  (_, type, options) => {
    const made = init(type, ...options);
    expect(made).toMatchObject({ status: 0, stderr: '' });
    symlinkSync('../node_modules', inFolder(type, 'node_modules'));
    const npm = (...args: readonly string[]): Outcome => run('npm', args, inFolder(type), { SSH_KEY: '', CI: '' });
    // Every command that it says works as it stands.
    const said = [...made.stdout.matchAll(/^ {2}npm (.*?)(?: {3}#.*)?$/gm)].map(([, words = '']) => words);
    expect(said).toEqual(['install', 'run preview', 'test']);
    expect(npm('run', 'preview')).toMatchObject({ status: 0 });
    expect(readFileSync(inFolder(type, 'preview/dist/prod.k8s.yaml'), 'utf8')).toContain('kind: NodeGroup');
    expect(existsSync(inFolder(type, 'node_modules/.cache/compiled'))).toBe(true);
    const tested = npm('test');
    expect(tested).toMatchObject({ status: 0, stderr: expect.stringMatching(/^Tests: +4 passed, 4 total$/m) });

    const refused = npm('run', 'synth');
    expect(refused).toMatchObject({ status: 1, stderr: expect.stringContaining('SSH_KEY') });
    // The place is one of the program's source, not of what the compiler made of it.
    expect(refused.stderr).toMatch(/main\.ts:\d+:\d+/);
    expect(existsSync(inFolder(type, 'dist'))).toBe(false);
    const key = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }) as string;
    expect(run('npm', ['run', 'synth'], inFolder(type), { SSH_KEY: key })).toMatchObject({ status: 0 });
    expect(existsSync(inFolder(type, 'dist/prod-secrets.k8s.yaml'))).toBe(true);
  },
);

it('the app in cdk8s.yaml runs the current sources: in a fresh project, after an edit, and never after a type error', () => {
  expect(init('edited')).toMatchObject({ status: 0 });
  symlinkSync('../node_modules', inFolder('edited', 'node_modules'));
  const read = (path: string): string => readFileSync(inFolder('edited', path), 'utf8');
  const { app } = load(read('cdk8s.yaml')) as { readonly app: string };
  const key = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }) as string;
  // This is how `cdk8s synth` runs it.
  const synth = (): Outcome => run('sh', ['-c', app], inFolder('edited'), { CDK8S_OUTDIR: 'dist', SSH_KEY: key });
  expect(synth()).toMatchObject({ status: 0 });
  expect(read('dist/prod.k8s.yaml')).toContain('name: master-2');

  writeFileSync(inFolder('edited', 'cluster.ts'), read('cluster.ts').replace('master-2', 'renamed'));
  expect(synth()).toMatchObject({ status: 0 });
  expect(read('dist/prod.k8s.yaml')).toContain('name: renamed');

  writeFileSync(inFolder('edited', 'cluster.ts'), read('cluster.ts').replace('replicas: 3', 'replicas: 2'));
  const { status, stderr } = synth();
  expect(status).not.toBe(0);
  expect(stderr).toMatch(/cluster\.ts.*error TS/);
});

itOnLinux('kvorum init asks on a terminal, until the answer is one that it takes', () => {
  const command = `${process.execPath} node_modules/kvorum/build/cli/main.js init asked`;
  // script gives the command a terminal of its own, and types what it reads.
  const { status } = spawnSync('script', ['-qec', command, '/dev/null'], {
    cwd: repo.folder,
    input: 'kubeadm\n\n\n\n4\n5\nnone\n',
    env: { ...process.env, SHELL: '/bin/sh' },
  });
  expect(status).toBe(0);
  const program = readFileSync(inFolder('asked', 'cluster.ts'), 'utf8');
  expect(program).toMatch(/replicas: 5,[^]*new Kubeadm[^]*new ExistingHosts/);
  expect(existsSync(inFolder('asked', '.github'))).toBe(false);
});

it('kvorum init: every distribution on every infrastructure compiles, and is written without an error', () => {
  const names = [
    ...['hosts', 'yandex'].map((infrastructure) => ['deckhouse', infrastructure]),
    ...['hosts', 'yandex', 'libvirt'].map((infrastructure) => ['kubeadm', infrastructure]),
    ...['hosts', 'libvirt'].map((infrastructure) => ['kubeadm', infrastructure, 'flatcar']),
    ['kubeadm', 'libvirt', 'ubuntu'],
  ].map((choices) => {
    const options = choices.flatMap((choice, i) => [['--distribution', '--infrastructure', '--os'][i]!, choice]);
    expect(init(choices.join('-'), ...options, '--masters', '5')).toMatchObject({ status: 0 });
    return choices.join('-');
  });
  const include = names.map((name) => `${name}/*.ts`);
  writeFileSync(inFolder('tsconfig.json'), JSON.stringify({ extends: `./${names[0]}/tsconfig.json`, include }));
  expect(repo.tsc()).toMatchObject({ status: 0, stdout: '' });
  for (const name of names) {
    expect(run(process.execPath, ['main.js'], inFolder(name), { KVORUM_PREVIEW: '1' })).toMatchObject({
      status: 0,
      stderr: expect.not.stringMatching(/KV5764|KV670/),
    });
    expect(existsSync(inFolder(name, 'preview/kvorum.out/report.json'))).toBe(true);
    if (!name.startsWith('kubeadm')) continue;
    // The README names only scripts that the program writes.
    const scripts = readFileSync(inFolder(name, 'README.md'), 'utf8').match(/kvorum\.out\/\S+\.sh/g) ?? [];
    expect(scripts.filter((path) => !existsSync(inFolder(name, 'preview', path)))).toEqual([]);
    if (name === 'kubeadm-hosts') continue;
    // Runbooks call `sudo -n`.
    const output = Object.entries(textsBelow(inFolder(name, 'preview/kvorum.out')));
    const configs = output.filter(([path]) => /install\.sh$|\.bu$/.test(path)).map(([, text]) => text);
    expect(configs.length).toBeGreaterThanOrEqual(5);
    for (const config of configs) expect(config).toContain('ops ALL=(root) NOPASSWD: ALL');
  }
});
