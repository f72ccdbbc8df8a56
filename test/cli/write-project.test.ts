import fs from 'node:fs';
import { join } from 'node:path';

import { createProject, requireEmptyFolder } from '../../lib/tools/scaffold/write-project';
import { put } from '../existing/samples';
import { entriesOf, freshFolder, pathsBelow } from '../support/folders';

jest.mock('../../lib/tools/scaffold/origin', () => ({ findOrigin: () => ({ type: 'registry' }) }));

const folder = freshFolder();
const FILES = { 'main.ts': 'a', 'cluster.ts': 'b', 'manifests/a.yaml': 'c', 'package.json': 'd' };
const TOP = ['cluster.ts', 'main.ts', 'manifests', 'package.json'];

afterEach(() => jest.restoreAllMocks());

/** Makes a call fail as on a full disk, after some have succeeded. */
function failAt(call: 'writeFileSync' | 'renameSync', successes: number) {
  const real = fs[call] as (...args: unknown[]) => void;
  let calls = 0;
  return jest.spyOn(fs, call).mockImplementation((...args: unknown[]) => {
    if (calls++ === successes) throw Object.assign(new Error('ENOSPC'), { code: 'ENOSPC', syscall: 'write' });
    real(...args);
  });
}

it.each([0, 1, 2, 3])('leaves no folder if write %d fails', (successes) => {
  const target = join(folder(), 'clusters/prod');
  failAt('writeFileSync', successes);
  expect(() => createProject(target, () => FILES)).toThrow(`cannot be written to ${target}, and nothing was changed`);
  expect(entriesOf(folder())).toEqual([]);
  createProject(target, () => FILES);
  expect([entriesOf(join(folder(), 'clusters')), entriesOf(target)]).toEqual([['prod'], TOP]);
});

it.each([0, 1, 2, 3])('leaves an existing folder as it was if move %d fails', (successes) => {
  put(folder(), { '.git/HEAD': 'main' });
  const before = pathsBelow(folder());
  failAt('renameSync', successes);
  expect(() => createProject(folder(), () => FILES)).toThrow('nothing was changed');
  expect([entriesOf(folder()), pathsBelow(folder())]).toEqual([['.git'], before]);
});

it('moves the entry point last, so that a killed run leaves nothing that synthesizes', () => {
  const rename = jest.spyOn(fs, 'renameSync');
  createProject(folder(), () => FILES);
  expect(rename.mock.calls.at(-1)![1]).toBe(join(folder(), 'main.ts'));
});

it('removes what a killed run has left', () => {
  put(folder(), { '.kvorum-unfinished-1/cluster.ts': 'old' });
  requireEmptyFolder(folder(), '.');
  createProject(folder(), () => FILES);
  expect(entriesOf(folder())).toEqual(TOP);
});

it('removes nothing else next to a new project', () => {
  put(folder(), { '.prod.kvorum-unfinished-1/a': '', '.prod.kvorum-unfinished-notes/a': '' });
  createProject(join(folder(), 'prod'), () => FILES);
  expect(entriesOf(folder())).toEqual(['.prod.kvorum-unfinished-notes', 'prod']);
});

it('keeps a file that has appeared since the folder was checked', () => {
  put(folder(), { 'cluster.ts': 'mine' });
  expect(() => createProject(folder(), () => FILES)).toThrow('is not empty');
  expect(entriesOf(folder())).toEqual(['cluster.ts']);
});

describe.each([1, 2, 3])('after a run was killed with %d entries moved', (successes) => {
  beforeEach(() => {
    // A killed process does not clean up.
    jest.spyOn(fs, 'rmSync').mockImplementation(() => undefined);
    failAt('renameSync', successes);
    expect(() => createProject(folder(), () => FILES)).toThrow();
    jest.restoreAllMocks();
    expect(entriesOf(folder())).toHaveLength(successes + 1);
  });

  it('the next one writes its own project', () => {
    requireEmptyFolder(folder(), '.');
    createProject(folder(), () => ({ 'main.ts': 'new', 'README.md': 'new' }));
    expect(entriesOf(folder())).toEqual(['README.md', 'main.ts']);
  });

  it('a file that was edited since stays', () => {
    const edited = join(folder(), 'cluster.ts');
    fs.writeFileSync(edited, 'mine');
    fs.utimesSync(edited, new Date(), new Date(Date.now() + 60_000));
    expect(() => createProject(folder(), () => FILES)).toThrow('is not empty (cluster.ts)');
    expect(fs.readFileSync(edited, 'utf8')).toBe('mine');
  });
});

it('keeps a whole project whose run was killed before it cleaned up', () => {
  jest.spyOn(fs, 'rmSync').mockImplementation(() => undefined);
  createProject(folder(), () => FILES);
  jest.restoreAllMocks();
  expect(() => requireEmptyFolder(folder(), '.')).toThrow('is not empty');
});
