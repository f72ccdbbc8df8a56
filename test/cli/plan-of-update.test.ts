/** A row says that an update of the library has made it only where that is known. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';

import { rememberSynth } from '../../lib/app/last-synth';
import { digestOfProgram } from '../../lib/cli/program-digest';
import type { Program } from '../cluster/changed-programs';
import { changed, edit } from '../cluster/changed-programs';
import { onHosts } from '../cluster/deployed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { kvorum } from './kvorum';

const folder = freshFolder();
silentStderr();

const LOCK = 'kvorum.lock.json';
const start = process.cwd();

function track(files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) writeFileSync(path, text);
  execFileSync('git', ['add', '--', ...Object.keys(files)]);
}

const packages = (kvorumVersion: string, other = '1.0.0'): Readonly<Record<string, string>> => {
  const dependencies = { kvorum: kvorumVersion, other: '^1' };
  const installed = { 'node_modules/kvorum': { version: kvorumVersion }, 'node_modules/other': { version: other } };
  return {
    'package.json': JSON.stringify({ dependencies }),
    'package-lock.json': JSON.stringify({ packages: { '': { dependencies }, ...installed } }),
  };
};

beforeEach(() => {
  process.chdir(folder());
  execFileSync('git', ['init', '-q']);
  mkdirSync('node_modules');
  mkdirSync('policies');
  track({
    '.gitignore': 'node_modules\nsecrets.json\n',
    'main.ts': 'first',
    'policies/audit.yaml': 'a',
    ...packages('0.0.1'),
  });
});
afterEach(() => process.chdir(start));

describe('the digest of a program', () => {
  it.each<readonly [string, () => void]>([
    ['the version of the library', () => track(packages('0.2.0'))],
    ['the lock and prose', () => track({ [LOCK]: '{}', 'README.md': 'a' })],
    ['a secret that git ignores', () => writeFileSync('secrets.json', 'a')],
    ['what a pipeline leaves', () => writeFileSync('plan.txt', 'a')],
    ['committed output', () => (mkdirSync('dist'), track({ 'dist/.written.json': '{}', 'dist/a.yaml': 'a' }))],
  ])('does not depend on %s', (_, change) => {
    const before = digestOfProgram();
    change();
    expect([before, digestOfProgram()]).toEqual([expect.stringMatching(/^[0-9a-f]{12}$/), before]);
  });

  it.each<readonly [string, () => void]>([
    ['code', () => appendFileSync('main.ts', "process.argv.includes('--preview')")],
    ['data', () => appendFileSync('policies/audit.yaml', 'b')],
    ['another package', () => track(packages('0.0.1', '1.1.0'))],
  ])('changes with %s', (_, change) => {
    const before = digestOfProgram();
    change();
    expect([before, undefined]).not.toContain(digestOfProgram());
  });

  it.each<readonly [string, () => void]>([
    ['reads the environment', () => track({ 'main.ts': 'process.env.MASTERS' })],
    ['reads files by itself', () => track({ 'main.ts': "import { readFileSync } from 'node:fs';" })],
    ['has code that git does not know', () => writeFileSync('hosts.ts', 'a')],
  ])('is unknown if it %s', (_, change) => {
    change();
    expect(digestOfProgram()).toBeUndefined();
  });
});

describe('the plan after an update', () => {
  const MARK = /maxPods .*restarts kubelet.*; by kvorum 0\.0\.1 -> [\d.]+, not by you/;
  const pods = (maxPods: number, masters = 3): Program => onHosts({ masters, group: { kubelet: { maxPods } } });

  /** The output of a program, as if the files of the folder had written it. */
  function synth(program: Program): string {
    const { kvorumOutdir } = changed(program, LOCK).app;
    rememberSynth(kvorumOutdir);
    return kvorumOutdir;
  }
  function update(): void {
    edit(LOCK, (text) => text.replace(/"library": "[^"]*"/, '"library": "0.0.1"'));
    track(packages('0.2.0'));
  }
  const planOf = (program: Program, ...options: readonly string[]): string =>
    kvorum('plan', '--output', synth(program), ...options).out;

  beforeEach(() => {
    writeFileSync(LOCK, '{"version": 2, "clusters": {}}');
    expect(kvorum('accept', '--adopt', '--output', synth(pods(100))).code).toBe(0);
  });

  it('marks what the same files write differently, in every form', () => {
    const earlier = synth(pods(100));
    expect(planOf(pods(110))).not.toContain('not by you');
    update();
    expect(planOf(pods(110))).toMatch(MARK);
    expect(planOf(pods(110))).not.toContain('may come from');
    expect(planOf(pods(110), '--since', earlier)).toMatch(MARK);
    expect(planOf(pods(110), '--markdown')).toContain(', not by you |');
    expect(planOf(pods(110), '--json')).toContain('"madeBy": "kvorum 0.0.1 -> ');
  });

  it('marks nothing once the program has changed, too', () => {
    update();
    track({ 'main.ts': 'second' });
    expect(planOf(pods(110))).not.toContain('not by you');
    expect(planOf(pods(110))).toContain('may come from the update');
  });

  it('marks nothing in the output of files that were taken back since', () => {
    update();
    track({ 'policies/audit.yaml': 'b' });
    const output = synth(pods(110));
    track({ 'policies/audit.yaml': 'a' });
    expect(kvorum('plan', '--output', output).out).toMatch(/maxPods .*after the other\n/);
  });

  it.each<readonly [string, Program, readonly string[], boolean]>([
    ['all changes', pods(105), [], true],
    ['all changes as ordinary ones', pods(105), ['--ordinary'], true],
    ['only some of them', pods(105, 5), ['--ordinary'], false],
    ['a runbook', pods(105, 5), ['--by-hand', 'a test'], false],
  ])('after %s were accepted', (_, program, options, isKnown) => {
    track({ 'main.ts': 'second' });
    expect(kvorum('accept', ...options, '--output', synth(program)).code).toBe(0);
    const { clusters } = JSON.parse(readFileSync(LOCK, 'utf8')) as { clusters: { prod: { program?: string } } };
    expect(clusters.prod.program).toBe(isKnown ? digestOfProgram() : undefined);
  });
});
