import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { ApiObject, Chart } from 'cdk8s';
import { TerraformStack } from 'cdktf';

import { ClusterApp } from '../../../lib/app';
import { trackedFiles } from '../../../lib/app/writer/git-index';
import { OutputFile, SecretValue } from '../../../lib/core';
import { entriesOf } from '../../support/folders';
import { stderrOf } from '../../support/stderr';
import { runFolder } from './run-folder';

const folder = runFolder();
const at = (...path: string[]): string => join(folder(), ...path);

// Neither the rules of whoever runs the tests nor those of the machine.
const config = process.env.XDG_CONFIG_HOME;
beforeEach(() => {
  process.env.XDG_CONFIG_HOME = at('config');
});
afterAll(() => {
  if (config === undefined) delete process.env.XDG_CONFIG_HOME;
  else process.env.XDG_CONFIG_HOME = config;
});

function git(...args: string[]): { readonly status: number | null; readonly stdout: string } {
  const env = { ...process.env, GIT_CONFIG_NOSYSTEM: '1', HOME: at('home') };
  return spawnSync('git', args, { cwd: at('repo'), encoding: 'utf8', env });
}

function write(path: string, text: string): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text);
}

interface Secrets {
  readonly file?: boolean;
  readonly manifest?: boolean;
}

/** Synthesizes a program with secrets in `repo`; gives what it prints. */
function synth({ file = false, manifest = false }: Secrets, app = new ClusterApp({ outdir: at('repo/dist') })): string {
  const secret = SecretValue.unsafePlainText('hunter2');
  new OutputFile(app, 'open', { path: 'open', content: 'open' });
  if (file) new OutputFile(app, 'key', { path: 'prod/key', content: secret });
  if (manifest) {
    new ApiObject(new Chart(app, 'prod'), 's', { apiVersion: 'v1', kind: 'Secret', stringData: { key: secret } });
  }
  return stderrOf(() => app.synth());
}

const tracked = (): string[] => {
  git('add', '-A');
  return git('ls-files')
    .stdout.split('\n')
    .filter((path) => path !== '');
};

const commit = (): unknown => git('-c', 'user.name=x', '-c', 'user.email=x@y', 'commit', '-qm', 'one');

describe('In a git worktree', () => {
  beforeEach(() => {
    mkdirSync(at('repo'));
    git('init', '-q');
  });

  it('git takes nothing of a files folder that has a secret', () => {
    expect(synth({ file: true })).toBe('');
    expect(tracked()).toEqual([]);
    synth({});
    expect(entriesOf(at('repo/kvorum.out'))).toEqual(['.gitignore', '.written.json', 'open', 'report.json']);
  });

  it('only the files with secrets are ignored in a committed folder', () => {
    synth({});
    const open = ['kvorum.out/.written.json', 'kvorum.out/open', 'kvorum.out/report.json'];
    expect(tracked()).toEqual(open);
    synth({ file: true });
    write('repo/kvorum.out/z', 'a file of a later host');
    write('repo/kvorum.out/.kvorum-run-1/1', 'a file of a killed synth');
    expect(tracked()).toEqual([...open, 'kvorum.out/z']);
  });

  it('a manifest with secrets is ignored, also after its folder was emptied, and other manifests are not', () => {
    synth({ manifest: true });
    rmSync(at('repo/dist'), { recursive: true });
    const app = new ClusterApp({ outdir: at('repo/dist') });
    new Chart(app, 'external-secrets');
    expect(synth({ manifest: true }, app)).toBe('');
    write('repo/dist/prod-secrets.sops.k8s.yaml', 'encrypted');
    expect(tracked()).toEqual(['dist/external-secrets.k8s.yaml', 'dist/prod-secrets.sops.k8s.yaml']);
  });

  it('a file that no longer has a secret is no longer ignored', () => {
    synth({ manifest: true });
    const app = new ClusterApp({ outdir: at('repo/dist') });
    new Chart(app, 'prod-secrets');
    synth({}, app);
    expect(tracked()).toEqual(['dist/prod-secrets.k8s.yaml']);
  });

  it.each(['*.bak', '*\n!*/\n!key\n', ''])('the missing lines are added once to a .gitignore with %j', (rules) => {
    write('repo/kvorum.out/.gitignore', rules);
    synth({ file: true });
    const text = readFileSync(at('repo/kvorum.out/.gitignore'), 'utf8');
    expect(text.startsWith(rules)).toBe(true);
    expect(tracked().filter((path) => /key|secrets/.test(path))).toEqual([]);
    synth({ file: true });
    expect(readFileSync(at('repo/kvorum.out/.gitignore'), 'utf8')).toBe(text);
  });

  it("the user's files in the folder can be committed", () => {
    write('repo/kvorum.out/notes', 'mine');
    synth({ file: true });
    expect(tracked()).toContain('kvorum.out/notes');
    expect(tracked()).not.toContain('kvorum.out/prod/key');
  });

  it('no .gitignore is written for a program without secrets, or with placeholders', () => {
    synth({});
    synth(
      { file: true, manifest: true },
      ClusterApp.forTesting({ outdir: at('repo/dist'), kvorumOutdir: at('repo/kvorum.out') }),
    );
    expect([...entriesOf(at('repo/dist')), ...entriesOf(at('repo/kvorum.out'))]).not.toContain('.gitignore');
  });

  it('a secret is not written to a file that git tracks, until the command of the message is run', () => {
    const file = at('repo/dist/prod-secrets.k8s.yaml');
    write('repo/dist/prod-secrets.k8s.yaml', 'earlier');
    tracked();
    expect(() => synth({ manifest: true })).toThrow(new RegExp(`KV1582.*git rm --cached ${file}`, 's'));
    expect(readFileSync(file, 'utf8')).toBe('earlier');
    git('rm', '--cached', file);
    synth({ manifest: true });
    expect(tracked()).toEqual([]);
  });

  it('a .gitignore that the program writes must cover the secrets', () => {
    const withRules = (content: string): string => {
      const app = new ClusterApp({ outdir: at('repo/dist') });
      new OutputFile(app, 'rules', { path: '.gitignore', content });
      return synth({ file: true }, app);
    };
    expect(() => withRules('*.bak\n')).toThrow('KV1582');
    withRules('*\n');
    expect(tracked()).toEqual([]);
  });

  it('a linked worktree has its own tracked files', () => {
    write('repo/dist/a', '');
    tracked();
    commit();
    git('worktree', 'add', '-q', at('linked'));
    git('rm', '-q', 'dist/a');
    expect([[...trackedFiles(at('linked/dist'))], [...trackedFiles(at('repo/dist'))]]).toEqual([['a'], []]);
  });
});

it('git takes no secret in a repository that is created after the synth', () => {
  synth({ file: true, manifest: true });
  git('init', '-q');
  expect(tracked()).toEqual([]);
});

it.each([
  ['sha1', '3'],
  ['sha1', '4'],
  ['sha256', '3'],
])('reads the paths that git lists from an index with %s and version %s', (hash, version) => {
  const paths = ['a', 'dist/ключ 1', `dist/${'long/'.repeat(40)}x`, 'dist/z', 'dist2/a', 'other/dist/a'];
  for (const path of paths) write(`repo/${path}`, '');
  git('init', '-q', `--object-format=${hash}`);
  git('add', '--intent-to-add', 'a');
  git('add', ...paths.slice(1));
  git('update-index', '--index-version', version);
  const listed = git('ls-files', '-z').stdout.split('\0').slice(0, -1);
  expect(listed).toHaveLength(paths.length);
  expect([...trackedFiles(at('repo'))]).toEqual(listed);
  expect([...trackedFiles(at('repo/dist'))]).toEqual([`${'long/'.repeat(40)}x`, 'z', 'ключ 1']);
});

describe('a local Terraform state', () => {
  const STATE = 'terraform.machines.tfstate';

  beforeEach(() => {
    mkdirSync(at('repo'));
    git('init', '-q');
  });

  function synthStack(content: string | SecretValue): void {
    const app = new ClusterApp({ outdir: at('repo/dist') });
    new OutputFile(new TerraformStack(app, 'machines'), 'config', { path: 'host.ign', place: 'stack', content });
    synth({}, app);
  }

  function runTerraform(): void {
    for (const end of ['', '.backup', '.1736000000.backup']) write(`repo/${STATE}${end}`, 'hunter2');
  }

  it('stays out of git if its stack has a secret, and the rules of the user stay', () => {
    write('repo/.gitignore', '/node_modules/');
    for (let run = 0; run < 2; run++) synthStack(SecretValue.unsafePlainText('hunter2'));
    runTerraform();
    expect(tracked().filter((path) => !path.includes('.out/'))).toEqual(['.gitignore']);
    expect(readFileSync(at('repo/.gitignore'), 'utf8')).toBe(`/node_modules/\n/${STATE}*\n`);
  });

  it('needs no line in the project of init', () => {
    write('repo/.gitignore', '/terraform.*.tfstate*\n');
    synthStack(SecretValue.unsafePlainText('hunter2'));
    expect(readFileSync(at('repo/.gitignore'), 'utf8')).toBe('/terraform.*.tfstate*\n');
  });

  it('can be committed until its stack gets a secret', () => {
    synthStack('public');
    runTerraform();
    expect(tracked()).toContain(STATE);
    synthStack('still public');
    expect(() => synthStack(SecretValue.unsafePlainText('hunter2'))).toThrow(/KV1582[^]*terraform.machines.tfstate/);
    expect(readFileSync(at('repo/cdktf.out/stacks/machines/host.ign'), 'utf8')).toBe('still public');
  });
});
