import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { ApiObject, Chart } from 'cdk8s';

import { ClusterApp } from '../../../lib/app';
import { GitWorktree } from '../../../lib/app/writer/git-worktree';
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

describe('In a git worktree', () => {
  beforeEach(() => {
    mkdirSync(at('repo'));
    git('init', '-q');
  });

  it('a .gitignore for the files folder is written once, with a warning', () => {
    expect(synth({ file: true })).toBe(
      `warning KV1555: git does not ignore ${at('repo/kvorum.out/prod/key')}: ` +
        `${at('repo/kvorum.out/.gitignore')} is written, which keeps the whole folder out\n`,
    );
    expect(tracked()).toEqual([]);
    expect(synth({ file: true })).toBe('');
    expect(synth({})).toBe('');
    expect(entriesOf(at('repo/kvorum.out'))).toEqual(['.gitignore', '.written.json', 'open', 'report.json']);
  });

  it('only the files with secrets are ignored in a committed folder', () => {
    synth({});
    expect(tracked()).toEqual(['kvorum.out/.written.json', 'kvorum.out/open', 'kvorum.out/report.json']);
    git('commit', '-qm', 'output');
    expect(synth({ file: true })).toContain('.gitignore is written, which keeps out those with secrets');
    write('repo/kvorum.out/later', 'a file of a later host');
    expect(tracked()).toContain('kvorum.out/later');
    expect(tracked()).not.toContain('kvorum.out/prod/key');
  });

  it('a warning shows the .gitignore line for a manifest with secrets, until it is added', () => {
    const warning = `warning KV1555: git does not ignore ${at('repo/dist/prod-secrets.k8s.yaml')}: add /dist/*-secrets.k8s.yaml to ${at('repo/.gitignore')}\n`;
    expect(synth({ manifest: true })).toBe(warning);
    expect(synth({ manifest: true })).toBe(warning);
    expect(entriesOf(at('repo/dist'))).toEqual(['prod-secrets.k8s.yaml']);
    write('repo/.gitignore', '/dist/*-secrets.k8s.yaml\n');
    expect(synth({ manifest: true })).toBe('');
    expect(tracked()).not.toContain('dist/prod-secrets.k8s.yaml');
  });

  it("the user's own .gitignore is not touched, and the missing lines are shown", () => {
    write('repo/kvorum.out/.gitignore', '*.bak\n');
    expect(synth({ file: true })).toContain(`add /kvorum.out/prod/key to ${at('repo/.gitignore')}`);
    expect(readFileSync(at('repo/kvorum.out/.gitignore'), 'utf8')).toBe('*.bak\n');
  });

  it('no .gitignore is written into a folder that also has user files', () => {
    write('repo/kvorum.out/notes', 'mine');
    expect(synth({ file: true })).toContain('add /kvorum.out/prod/key to');
    expect(entriesOf(at('repo/kvorum.out'))).not.toContain('.gitignore');
  });

  it('there is no warning if any git rule ignores the files', () => {
    for (const [path, text] of [
      ['repo/.gitignore', '/kvorum.out/\n/dist/\n'],
      ['repo/.git/info/exclude', 'kvorum.out\n*-secrets.k8s.yaml\n'],
      ['config/git/ignore', 'kvorum.out\ndist\n'],
    ] as const) {
      write(path, text);
      expect(synth({ file: true, manifest: true })).toBe('');
      write(path, '');
    }
    expect(entriesOf(at('repo/kvorum.out'))).not.toContain('.gitignore');
  });

  it('there is no warning for a program without secrets, or with placeholders', () => {
    expect(synth({})).toBe('');
    const app = ClusterApp.forTesting({ outdir: at('repo/dist'), kvorumOutdir: at('repo/kvorum.out') });
    expect(synth({ file: true, manifest: true }, app)).toBe('');
  });

  it('the same files are reported and listed as outside a worktree', () => {
    synth({ file: true });
    const inside = [readFileSync(at('repo/kvorum.out/report.json')), readFileSync(at('repo/kvorum.out/.written.json'))];
    const app = new ClusterApp({ outdir: at('plain/dist') });
    expect(synth({ file: true }, app)).toBe('');
    expect(entriesOf(at('plain/kvorum.out'))).not.toContain('.gitignore');
    expect([
      readFileSync(at('plain/kvorum.out/report.json')),
      readFileSync(at('plain/kvorum.out/.written.json')),
    ]).toEqual(inside);
  });

  it("in a linked worktree the repository's rules apply", () => {
    write('repo/.git/info/exclude', '/kvorum.out/\n');
    write('repo/file', '');
    git('add', 'file');
    git('-c', 'user.name=x', '-c', 'user.email=x@y', 'commit', '-qm', 'one');
    git('worktree', 'add', '-q', at('linked'));
    const worktree = GitWorktree.around(at('linked/deep'))!;
    expect(worktree.root).toBe(at('linked'));
    expect([worktree.ignores('kvorum.out/x'), worktree.ignores('dist/x')]).toEqual([true, false]);
  });

  it('paths are matched as git matches them', () => {
    write('repo/.gitignore', '/a/\n*.key\n!keep.key\nb/**/x\n\\#hash\n/c/*\n!/c/d/\nUPPER\n');
    write('repo/deep/.gitignore', '!other.key\nlocal\n');
    write('repo/c/d/.gitignore', '*\n!.gitignore\n');
    write('repo/.git/info/exclude', 'excluded\n!/a/x\n');
    const paths = [
      'a/x',
      'x/a/y',
      'one.key',
      'keep.key',
      'deep/other.key',
      'deep/one.key',
      'deep/local/x',
      'local/x',
      'b/1/2/x',
      'b/x',
      '#hash',
      'c/x',
      'c/d/x',
      'c/d/.gitignore',
      'c/e/x',
      'excluded/x',
      'upper',
      'UPPER',
      'none',
    ];
    const worktree = GitWorktree.around(at('repo'))!;
    const judged = paths.filter((path) => worktree.ignores(path));
    const expected = paths.filter((path) => git('check-ignore', '-q', '--no-index', path).status === 0);
    expect(judged).toEqual(expected);
    expect(expected.length).toBeGreaterThan(8);
    expect(expected.length).toBeLessThan(paths.length - 4);
  });
});
