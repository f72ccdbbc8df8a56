/** A row says that an update of the library has made it only where that is known. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';

import { rememberSynth } from '../../lib/app/last-synth';
import { compareClusters } from '../../lib/plan/compare-clusters';
import type { ClusterOutput } from '../../lib/tools/apply/cluster-output';
import { isNewlyTracked } from '../../lib/tools/apply/record/newly-tracked';
import { describeOpenRows, recordWorkOfPeople } from '../../lib/tools/apply/record/open-rows';
import { digestOfProgram } from '../../lib/tools/project/program-digest';
import { migrated } from '../changes/earlier-lock';
import { recordOf } from '../changes/records';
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
    rememberSynth([kvorumOutdir]);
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

  it('marks output that differs for the same source files, in every format', () => {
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

  it('marks nothing in the output of files that have since been reverted', () => {
    update();
    track({ 'policies/audit.yaml': 'b' });
    const output = synth(pods(110));
    track({ 'policies/audit.yaml': 'a' });
    expect(kvorum('plan', '--output', output).out).toMatch(/maxPods .*one node at a time\n/);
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

describe('the plan with a lock of format 1, which has no digest of the program', () => {
  const program = (maxPods = 100): Program => onHosts({ group: { kubelet: { maxPods } } });
  const git = (...args: readonly string[]) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], { stdio: 'pipe' });

  function planOf(maxPods?: number) {
    const { kvorumOutdir } = changed(program(maxPods), LOCK).app;
    rememberSynth([kvorumOutdir]);
    return kvorum('plan', '--output', kvorumOutdir);
  }

  /** Commits a lock of format 1, in which one object differs from today's output, and then an update. */
  function commitLock(more: object = {}): void {
    const { platform, version, masters, hosts, fields, held, objects } = recordOf(program());
    const prod = {
      ...{ platform, version, masters, hosts, held, ...more },
      fields: Object.fromEntries(Object.entries(fields).filter(([key]) => !key.includes('taints'))),
      objects: { ...objects, 'NodeGroup/master': '000000000000' },
    };
    track({ [LOCK]: JSON.stringify({ version: 1, clusters: { prod } }) });
    git('commit', '-qm', 'Adopt');
    track({ ...packages('0.3.0'), 'README.md': 'a' });
    git('commit', '-qm', 'Update');
  }

  it("marks the rows if the files match the lock's commit, and has no rows for new fields", () => {
    commitLock();
    const { code, out } = planOf();
    expect([code, out]).toEqual([
      2,
      expect.stringMatching(/NodeGroup master +by kvorum 0\.1\.0 -> [\d.]+, not by you/),
    ]);
    expect(out).not.toContain('not compared');
    expect(out).toContain('This version of kvorum tracks more fields of prod');
  });

  it.each<readonly [string, () => void]>([
    ['a source has changed', () => track({ 'main.ts': 'second' })],
    ['a source is gone', () => git('rm', '-q', 'policies/audit.yaml')],
    ['another package has changed', () => track(packages('0.3.0', '1.1.0'))],
    ['the lock has uncommitted changes', () => appendFileSync(LOCK, '\n')],
    ['the clone is shallow', () => writeFileSync('.git/shallow', git('rev-parse', 'HEAD'))],
  ])('marks nothing if %s', (_, change) => {
    commitLock();
    change();
    const { out } = planOf();
    expect(out).toMatch(/not compared yet[^]*may come from the update kvorum 0\.1\.0/);
    expect(out).not.toMatch(/not by you|tracks more fields/);
  });

  it('marks nothing if a runbook was accepted last', () => {
    commitLock({ accepted: { byHand: 'a test' } });
    expect(planOf().out).not.toContain('not by you');
  });

  it('marks nothing if a tracked field differs: the commit had changes that were never accepted', () => {
    commitLock();
    const { out } = planOf(110);
    expect(out).toContain('maxPods');
    expect(out).not.toContain('not by you');
  });
});

it('apply asks nobody to set a proxy that an older lock did not track', () => {
  const record = recordOf(onHosts());
  const proxy = { value: 'http://proxy.example.org', change: 'unknown' } as const;
  const wanted = { ...record, fields: { ...record.fields, 'ClusterConfiguration proxy.httpProxy': proxy } };
  const tracked = { ...record.tracked, ClusterConfiguration: ['*'] };
  const deployed = migrated({ ...record, tracked, library: '0.2.0', program: digestOfProgram() });
  const rows = compareClusters(deployed, wanted);
  const cluster = { name: 'prod', deployed, wanted, rows, lockPath: LOCK } as unknown as ClusterOutput;
  expect(rows.map((row) => isNewlyTracked(cluster, row))).toEqual([true]);
  track({ 'main.ts': 'second' });
  expect(isNewlyTracked(cluster, rows[0]!)).toBe(false);
  expect(describeOpenRows('prod', rows)).toMatch(/^The lock does not have these values yet/);
});

it.each([
  [
    'an older lock did not track',
    ['!proxy'],
    'The lock does not have these values yet:\n  ClusterConfiguration proxy.noProxy: ["example.org"]\nDoes the cluster have them?',
  ],
  [
    'the lock tracked',
    ['*'],
    expect.stringMatching(/^No step can make this change:\n.*noProxy[^]*Have you made it\?$/),
  ],
])('in a terminal, apply asks about a field that %s', async (_, paths, expected) => {
  const record = recordOf(onHosts());
  const noProxy = { value: ['example.org'], change: 'unknown' } as const;
  const wanted = { ...record, fields: { ...record.fields, 'ClusterConfiguration proxy.noProxy': noProxy } };
  const deployed = { ...record, tracked: { ...record.tracked, ClusterConfiguration: paths } };
  let shown = '';
  const write = (text: string) => void (shown += text);
  const cluster = { deployed, wanted, rows: compareClusters(deployed, wanted) };
  const run = { cluster, options: { ask: write }, log: { write }, agrees: write };
  expect(await recordWorkOfPeople(run as never)).toBe(false);
  expect(shown).toEqual(expected);
});
