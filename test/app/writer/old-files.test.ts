import {
  chmodSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  unlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

import { Chart } from 'cdk8s';

import { ClusterApp } from '../../../lib/app';
import { OutputFile, SecretValue } from '../../../lib/core';
import { entriesOf, modeOf, pathsBelow, textsBelow } from '../../support/folders';
import { stderrOf } from '../../support/stderr';
import { configMap } from '../objects';
import { runFolder } from './run-folder';

const folder = runFolder();
const at = (...path: string[]): string => join(folder(), ...path);

interface Parts {
  readonly charts?: readonly string[];
  readonly files?: Readonly<Record<string, string | SecretValue>>;
  readonly dist?: string;
}

/** Synthesizes a program of these parts; gives what it prints. */
function synth({ charts = [], files = {}, dist = 'dist' }: Parts): string {
  const app = new ClusterApp({ outdir: at(dist) });
  for (const id of charts) configMap(new Chart(app, id), `in-${id}`);
  Object.entries(files).forEach(([path, content], i) => new OutputFile(app, `file-${i}`, { path, content }));
  return stderrOf(() => app.synth());
}

/** The files without the app's own. */
function others(): string[] {
  return pathsBelow(folder()).filter((path) => !/\/(report\.json|\.written.*)$/.test(path));
}

describe('a file from an earlier synth that is no longer produced', () => {
  test('is removed, with the folders created for it', () => {
    synth({ charts: ['a', 'b'], files: { 'prod/hosts/m0/x.ign': '1', 'prod/y': '2' } });
    expect(synth({ charts: ['b'], files: { 'prod/y': '2' } })).toBe('');
    expect(others()).toEqual(['dist/b.k8s.yaml', 'kvorum.out/prod/y']);
    expect(entriesOf(at('kvorum.out/prod'))).toEqual(['y']);
    synth({});
    expect(entriesOf(at('kvorum.out'))).toEqual(['.written.json', 'report.json']);
    expect(entriesOf(at('dist'))).toEqual([]);
  });

  test('is removed many synths later, and its folders are still tracked', () => {
    synth({ files: { 'prod/a': '1', 'prod/b': '1' } });
    synth({ files: { 'prod/a': '2', 'prod/b': '1' } });
    synth({ files: { 'prod/b': '2' } });
    expect(others()).toEqual(['kvorum.out/prod/b']);
    synth({});
    expect(entriesOf(at('kvorum.out'))).toEqual(['.written.json', 'report.json']);
  });

  test('is kept with a warning if it was modified, and is no longer tracked', () => {
    synth({ charts: ['a', 'b'] });
    writeFileSync(at('dist/a.k8s.yaml'), 'edited by hand');
    const printed = synth({ charts: ['b'] });
    expect(printed).toContain('warning KV1550: ');
    expect(printed).toContain(at('dist/a.k8s.yaml'));
    expect(readFileSync(at('dist/a.k8s.yaml'), 'utf8')).toBe('edited by hand');
    expect(synth({ charts: ['b'] })).toBe('');
    expect(others()).toEqual(['dist/a.k8s.yaml', 'dist/b.k8s.yaml']);
  });

  test('is left alone when a folder or a link is in its place', () => {
    synth({ files: { a: '1', b: '1', 'dir/c': '1' } });
    mkdirSync(at('elsewhere'));
    writeFileSync(at('elsewhere/c'), '1');
    unlinkSync(at('kvorum.out/a'));
    mkdirSync(at('kvorum.out/a'));
    unlinkSync(at('kvorum.out/b'));
    symlinkSync(at('elsewhere/c'), at('kvorum.out/b'));
    rmSync(at('kvorum.out/dir'), { recursive: true });
    symlinkSync(at('elsewhere'), at('kvorum.out/dir'));
    synth({});
    expect(entriesOf(at('kvorum.out'))).toEqual(['.written.json', 'a', 'b', 'dir', 'report.json']);
    expect(entriesOf(at('elsewhere'))).toEqual(['c']);
  });

  test('is ignored if it is already gone', () => {
    synth({ charts: ['a'] });
    rmSync(at('dist'), { recursive: true });
    expect(synth({ charts: ['b'] })).toBe('');
    expect(others()).toEqual(['dist/b.k8s.yaml']);
  });

  test('is also removed if it contains a secret, unless it was modified', () => {
    synth({ files: { key: SecretValue.unsafePlainText('hunter2'), other: SecretValue.unsafePlainText('hunter3') } });
    writeFileSync(at('kvorum.out/other'), 'edited by hand');
    expect(synth({})).toContain(at('kvorum.out/other'));
    expect(entriesOf(at('kvorum.out'))).toEqual(['.gitignore', '.written.json', 'other', 'report.json']);
  });

  test('is removed without its folder if that existed before or has other files', () => {
    mkdirSync(at('kvorum.out/theirs'), { recursive: true });
    synth({ files: { 'theirs/a': '1', 'ours/b': '1', 'ours/c/d': '1' } });
    writeFileSync(at('kvorum.out/ours/notes'), 'mine');
    synth({});
    expect(entriesOf(at('kvorum.out'))).toEqual(['.written.json', 'ours', 'report.json', 'theirs']);
    expect(entriesOf(at('kvorum.out/ours'))).toEqual(['notes']);
  });

  test('is removed if its path becomes a folder, or its folder becomes a file', () => {
    synth({ files: { a: '1', 'b/c': '1' } });
    expect(synth({ files: { 'a/x': '1', b: '1' } })).toBe('');
    expect(textsBelow(at('kvorum.out'))).toMatchObject({ 'a/x': '1', b: '1' });
    expect(others()).toEqual(['kvorum.out/a/x', 'kvorum.out/b']);
  });
});

test('untracked files are never removed', () => {
  mkdirSync(at('dist'));
  writeFileSync(at('dist/old.k8s.yaml'), 'mine');
  synth({ charts: ['a'] });
  synth({ charts: [] });
  expect(others()).toEqual(['dist/old.k8s.yaml']);
});

test('files stay in a folder that the program no longer writes to', () => {
  synth({ charts: ['a'] });
  synth({ charts: ['a'], dist: 'manifests' });
  expect(others()).toEqual(['dist/a.k8s.yaml', 'manifests/a.k8s.yaml']);
  synth({ charts: ['b'] });
  expect(others()).toEqual(['dist/b.k8s.yaml', 'manifests/a.k8s.yaml']);
});

describe('two sibling apps that share the files folder', () => {
  test("leave each other's files alone", () => {
    synth({ charts: ['a'], files: { 'prod/hosts': '1', 'prod/old': '1' }, dist: 'prod' });
    synth({ charts: ['a'], files: { 'staging/hosts': '1' }, dist: 'staging' });
    expect(synth({ charts: ['b'], files: { 'prod/hosts': '2' }, dist: 'prod' })).toBe('');
    expect(others()).toEqual([
      'kvorum.out/prod/hosts',
      'kvorum.out/staging/hosts',
      'prod/b.k8s.yaml',
      'staging/a.k8s.yaml',
    ]);
  });

  test('keep a file that both write until neither does', () => {
    synth({ files: { shared: '1' }, dist: 'prod' });
    synth({ files: { shared: '1' }, dist: 'staging' });
    mkdirSync(at('prod'), { recursive: true });
    mkdirSync(at('staging'), { recursive: true });
    synth({ dist: 'prod' });
    expect(others()).toEqual(['kvorum.out/shared']);
    synth({ dist: 'staging' });
    expect(others()).toEqual([]);
  });

  test('are forgotten when their folder is gone', () => {
    synth({ charts: ['a'], files: { x: '1' }, dist: 'passing' });
    rmSync(at('passing'), { recursive: true });
    synth({ charts: ['a'] });
    expect(readFileSync(at('kvorum.out/.written.json'), 'utf8')).not.toContain('passing');
  });
});

describe('the list of written files', () => {
  const list = (): string => at('kvorum.out/.written.json');

  test('has sorted relative paths, and is the same everywhere', () => {
    synth({ charts: ['b', 'a'], files: { 'x/y': '1' } });
    expect(JSON.parse(readFileSync(list(), 'utf8'))).toEqual({
      version: 1,
      apps: {
        '../dist': {
          '.': {
            files: { 'report.json': expect.any(String) as string, 'x/y': expect.any(String) as string },
            made: ['x'],
          },
          '../dist': {
            files: { 'a.k8s.yaml': expect.any(String) as string, 'b.k8s.yaml': expect.any(String) as string },
          },
        },
      },
    });
    expect(readFileSync(list(), 'utf8')).not.toContain(folder());
  });

  test('keeps the hashes of secret files separately, readable only by the owner', () => {
    synth({ files: { key: SecretValue.unsafePlainText('hunter2'), open: '1' } });
    expect(readFileSync(list(), 'utf8')).not.toContain('"key"');
    expect(readFileSync(at('kvorum.out/.written-secrets.json'), 'utf8')).toContain('"key"');
    expect(modeOf(at('kvorum.out/.written-secrets.json'))).toBe('0600');
    expect(modeOf(list())).toBe('0644');
  });

  test.each([
    ['no JSON', '{"version": 1, "fol'],
    ['of another form', '[]'],
    ['of a version that never was', '{"version":0,"apps":{}}'],
    ['without hashes', '{"version":1,"apps":{"../dist":{"../dist":{"files":{"a.k8s.yaml":7}}}}}'],
    ['with a path that leads out', '{"version":1,"apps":{"../dist":{"../dist":{"files":{"../mine":"00"}}}}}'],
    ['with a folder that leads out', '{"version":1,"apps":{"../dist":{".":{"files":{},"made":["../../x"]}}}}'],
    ['with folders that are no list', '{"version":1,"apps":{"../dist":{".":{"files":{},"made":7}}}}'],
  ])('that is %s causes a warning, and nothing is removed', (_, text) => {
    synth({ charts: ['a', 'b'] });
    writeFileSync(list(), text);
    expect(synth({ charts: ['b'] })).toContain('warning KV1551: ');
    expect(others()).toEqual(['dist/a.k8s.yaml', 'dist/b.k8s.yaml']);
    expect(synth({ charts: ['b'] })).toBe('');
  });

  test('from a newer library version is left unchanged, and so are the files', () => {
    synth({ charts: ['a'] });
    const newer = readFileSync(list(), 'utf8').replace('"version": 1', '"version": 2');
    writeFileSync(list(), newer);
    expect(() => synth({ charts: ['b'] })).toThrow(
      /KV1556: .*written.json was written by a newer version of the library/,
    );
    expect(readFileSync(list(), 'utf8')).toBe(newer);
    expect(others()).toEqual(['dist/a.k8s.yaml']);
  });

  test('that is a folder is rejected before the first write', () => {
    mkdirSync(list(), { recursive: true });
    const app = new ClusterApp({ outdir: at('dist') });
    configMap(new Chart(app, 'a'), 'x');
    expect(() => app.synth()).toThrow('KV1542');
    expect(others()).toEqual([]);
  });

  test('that was edited to include an unrelated file removes it only if its hash matches', () => {
    synth({ charts: ['a'] });
    writeFileSync(at('dist/mine.yaml'), 'mine');
    const edited = readFileSync(list(), 'utf8').replace('"a.k8s.yaml":', '"mine.yaml": "00", "a.k8s.yaml":');
    writeFileSync(list(), edited);
    expect(synth({ charts: ['a'] })).toContain('KV1550');
    expect(others()).toEqual(['dist/a.k8s.yaml', 'dist/mine.yaml']);
  });

  test('that cannot be read causes a warning', () => {
    synth({ charts: ['a'] });
    chmodSync(list(), 0o000);
    const printed = synth({ charts: ['b'] });
    // For root every file can be read.
    expect(printed.includes('KV1551')).toBe(process.geteuid?.() !== 0);
  });
});

describe('temporary files from releases without run folders', () => {
  /** A file as a synth of such a release wrote it beside its target, of a process that has exited or not. */
  function leave(path: string, hoursAgo: number): void {
    writeFileSync(at(path), 'a secret');
    const then = new Date(Date.now() - hoursAgo * 3_600_000);
    utimesSync(at(path), then, then);
  }

  test('are removed when their process is gone, and nothing else is', () => {
    synth({ charts: ['a'], files: { 'prod/x': '1' } });
    const gone = 4_194_305; // Above the highest number that Linux gives.
    leave(`kvorum.out/prod/.kvorum-${gone}-0.tmp`, 2);
    leave(`dist/.kvorum-${gone}-1.tmp`, 2);
    const others = [`.kvorum-${process.pid}-2.tmp`, `.kvorum-${gone}.tmp`, '.kvorum-notes.tmp'];
    for (const name of others) leave(`dist/${name}`, 2);
    leave(`dist/.kvorum-${gone}-3.tmp`, 0);
    synth({ charts: ['a'], files: { 'prod/x': '1' } });
    expect(entriesOf(at('kvorum.out/prod'))).toEqual(['x']);
    expect(entriesOf(at('dist'))).toEqual([...others, `.kvorum-${gone}-3.tmp`, 'a.k8s.yaml'].sort());
  });
});
