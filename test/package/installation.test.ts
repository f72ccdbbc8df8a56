import { generateKeyPairSync } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { deadLinks } from '../docs/dead-links';
import { blocksOf } from '../docs/page';
import { checkout, run } from './built';
import { EmptyRepo } from './empty-repo';

// A program in a project that is set up as docs/installation.md says. Only the downloads are links.

const blocks = blocksOf(readFileSync(join(checkout, 'docs/installation.md'), 'utf8'));
const block = (language: string, word: string): string => {
  const found = blocks.find((b) => b.language === language && b.text.includes(word));
  if (found === undefined) throw new Error(`the page has no such block: ${word}`);
  return found.text;
};
const program = `import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new Deckhouse({
    release: DeckhouseRelease.V1_76,
    cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
    deckhouse: { releaseChannel: 'Stable' },
  }),
  infrastructure: new ExistingHosts({
    masters: [
      { name: 'master-0', address: '10.0.0.10' },
      { name: 'master-1', address: '10.0.0.11' },
      { name: 'master-2', address: '10.0.0.12' },
    ],
    workers: [{ name: 'worker-0', address: '10.0.0.20' }],
    ssh: { user: 'ubuntu', privateKey: SecretValue.fromFile('~/.ssh/kvorum-prod') },
  }),
});
app.synth();
`;
const PROGRAMS = { main: program, forgotten: program.replace(/.*master-2.*\n/, '') };
type Name = keyof typeof PROGRAMS;

let repo: EmptyRepo;
beforeAll(() => {
  repo = new EmptyRepo([
    'cdk8s',
    'constructs',
    'js-yaml',
    'ignore',
    'ipaddr.js',
    '@types/node',
    'undici-types',
    'typescript',
  ]);
  mkdirSync(join(repo.folder, 'home/.ssh'), { recursive: true });
  const key = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' });
  writeFileSync(join(repo.folder, 'home/.ssh/kvorum-prod'), key);
  write('tsconfig.json', block('jsonc', 'compilerOptions'));
  write('cdk8s.yaml', block('yml', 'app: '));
  write('.gitignore', block('gitignore', ''));
  compileAll();
});
beforeEach(() => {
  for (const name of ['dist', 'kvorum.out', 'preview', 'kvorum.lock.json'])
    rmSync(join(repo.folder, name), { recursive: true, force: true });
});
afterAll(() => repo.remove());

const write = (name: string, text: string): void => writeFileSync(join(repo.folder, name), text);

const EXTENSIONS = ['ts', 'js', 'js.map'];

/** The source and the compiler's output of each program, by file name. */
const compiled = new Map<string, string>();

/** `npx tsc`, once for all programs. */
function compileAll(): void {
  for (const [name, text] of Object.entries(PROGRAMS)) write(`${name}.ts`, text);
  expect(repo.tsc()).toMatchObject({ status: 0, stdout: '' });
  for (const file of Object.keys(PROGRAMS).flatMap((name) => EXTENSIONS.map((extension) => `${name}.${extension}`))) {
    compiled.set(file, readFileSync(join(repo.folder, file), 'utf8'));
    rmSync(join(repo.folder, file));
  }
}

/** Makes a program the main.ts of the folder, and runs the command of cdk8s.yaml after its compile step. */
function synth(name: Name, env: NodeJS.ProcessEnv = { HOME: join(repo.folder, 'home') }) {
  for (const extension of EXTENSIONS) {
    const text = compiled.get(`${name}.${extension}`)!;
    write(`main.${extension}`, text.replaceAll(`${name}.js`, 'main.js').replaceAll(`${name}.ts`, 'main.ts'));
  }
  const command =
    /^app: npx --no tsc >&2 && (.*)$/m.exec(readFileSync(join(repo.folder, 'cdk8s.yaml'), 'utf8'))?.[1] ?? '';
  expect(block('sh', 'npx tsc')).toContain(`npx tsc && ${command}\n`);
  return run('sh', ['-c', command], repo.folder, env);
}

describe('a project that follows the installation page', () => {
  it('its program compiles and runs', () => {
    expect(synth('main')).toEqual({ status: 0, stdout: '', stderr: '' });
    expect(readdirSync(join(repo.folder, 'dist')).sort()).toEqual([
      '.gitignore',
      'prod-secrets.k8s.yaml',
      'prod.k8s.yaml',
    ]);
  });

  it('its .gitignore ignores the secrets, and not the files to commit', () => {
    expect(synth('main')).toMatchObject({ status: 0 });
    const untracked = (): readonly string[] => {
      rmSync(join(repo.folder, '.git'), { recursive: true, force: true });
      expect(run('git', ['init', '--quiet'], repo.folder)).toMatchObject({ status: 0 });
      const { stdout } = run('git', ['status', '--porcelain', '--untracked-files=all'], repo.folder);
      return stdout
        .trim()
        .split('\n')
        .map((line) => line.slice(3))
        .filter((path) => !path.startsWith('home/'));
    };
    const sources = ['.gitignore', 'cdk8s.yaml', 'main.ts', 'tsconfig.json'];
    expect(untracked()).toEqual(sources);
    const ignored = block('gitignore', '');
    write('.gitignore', ignored.replace('/dist/\n', ''));
    expect(untracked()).toEqual(['.gitignore', 'cdk8s.yaml', 'dist/prod.k8s.yaml', 'main.ts', 'tsconfig.json']);
    write('.gitignore', ignored);
  });

  it("a forgotten master is an error that names the program's line", () => {
    const { status, stderr } = synth('forgotten');
    expect([status, stderr]).toEqual([1, expect.stringMatching(/^KvorumError: KV2002 [^]*main\.ts:5:1/)]);
    expect(existsSync(join(repo.folder, 'dist'))).toBe(false);
  });

  it('for a review it needs no secret, and writes none', () => {
    const nobody = { HOME: join(repo.folder, 'nobody') };
    const refused = synth('main', nobody);
    expect(refused).toMatchObject({ status: 1, stderr: expect.stringContaining('kvorum-prod') });
    expect(existsSync(join(repo.folder, 'dist'))).toBe(false);
    expect(synth('main', { ...nobody, KVORUM_PREVIEW: '1' })).toEqual({ status: 0, stdout: '', stderr: '' });
    const placeholders = readFileSync(join(repo.folder, 'preview/dist/prod-secrets.k8s.yaml.preview'), 'utf8');
    expect(placeholders).toContain('kind: SSHCredentials');
    expect(synth('main')).toMatchObject({ status: 0 });
    const real = readFileSync(join(repo.folder, 'dist/prod-secrets.k8s.yaml'), 'utf8');
    // The key, and nothing else, is another one.
    const withoutKey = (text: string): string => text.replace(/privateSSHKey: .*(\n {4,}.*)*/, '');
    expect(placeholders).not.toBe(real);
    expect(withoutKey(placeholders)).toBe(withoutKey(real));
  });
});

describe('the pages of the package', () => {
  it('link only to files in the package', () => {
    const root = join(repo.folder, 'node_modules/kvorum');
    const files = readdirSync(root, { recursive: true, encoding: 'utf8' });
    const pages = files.filter((path) => path.endsWith('.md') && !path.startsWith('build'));
    expect(pages).toEqual(expect.arrayContaining(['README.md', 'docs/errors.md', 'docs/constructs/README.md']));
    expect(pages.flatMap((page) => deadLinks(root, page))).toEqual([]);
  });
});
