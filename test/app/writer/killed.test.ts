import fs from 'node:fs';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Chart } from 'cdk8s';
import { TerraformStack } from 'cdktf';

import { ClusterApp } from '../../../lib/app';
import { OutputFile, SecretValue } from '../../../lib/core';
import { codesOf } from '../../support/errors';
import { entriesOf, foldersBelow, modesBelow, removeFolder, textsBelow } from '../../support/folders';
import { AT_LENGTH } from '../../support/seed';
import { stderrOf } from '../../support/stderr';
import { configMap } from '../objects';
import { underFailure } from './failing-fs';
import { runFolder } from './run-folder';

// A synth that is killed at each of its changes on disk, and what the next one makes of it. A landing tries every third.
const STEP = AT_LENGTH ? 1 : 3;

const folder = runFolder();
const at = (...path: string[]): string => join(folder(), ...path);

type Version = 'one' | 'two';

/** A program of which nearly everything differs by version: files, folders that become files and the reverse, secrets. */
function program(version: Version, extra: (app: ClusterApp) => void = () => undefined): ClusterApp {
  const app = new ClusterApp({ outdir: at('out/dist') });
  const files = {
    one: ['kept', 'tree/a', 'tree/b', 'only-one/deep/x', 'turn/inner', 'leaf'],
    two: ['kept', 'tree/a', 'tree/c', 'only-two/deep/y', 'turn', 'leaf/inner'],
  };
  configMap(new Chart(app, 'prod'), 'settings', { version });
  configMap(new Chart(app, `only-${version}`), 'other', { version });
  for (const path of files[version])
    new OutputFile(app, `file ${path.replaceAll('/', ' ')}`, { path, content: `${version} ${path}\n` });
  const secrets = version === 'one' ? ['keys/a', 'keys/b'] : ['keys/a'];
  for (const path of secrets) {
    const content = SecretValue.unsafePlainText(`SENTINEL ${version}`);
    new OutputFile(app, `secret ${path.replaceAll('/', ' ')}`, { path, content });
  }
  extra(app);
  return app;
}

const refused = (version: Version): ClusterApp =>
  program(
    version,
    (app) => new OutputFile(app, 'broken', { path: 'broken', content: SecretValue.fromEnv('KVORUM_TEST_NOT_SET') }),
  );

interface Tree {
  readonly texts: Record<string, string>;
  readonly modes: Record<string, string>;
  readonly folders: readonly string[];
}

const tree = (): Tree => ({
  texts: textsBelow(at('out')),
  modes: modesBelow(at('out')),
  folders: foldersBelow(at('out')),
});

let one: Tree;
let two: Tree;
beforeEach(() => {
  program('one').synth();
  cpSync(at('out'), at('before'), { recursive: true });
  one = tree();
  program('two').synth();
  two = tree();
});

function startAgain(): void {
  removeFolder(at('out'));
  cpSync(at('before'), at('out'), { recursive: true });
}

/** Kills the second version at its changes in turn. */
function atEveryChange(check: (at: number) => void): number {
  for (let i = 1; ; i += STEP) {
    startAgain();
    const { reached } = underFailure({ at: i, how: 'kill' }, () => program('two').synth());
    if (!reached) return i - 1;
    check(i);
  }
}

const CUT =
  /KV1554: an earlier synth was killed (while it was moving its files into place|before it moved any file into place)/;

describe('A synth that is killed at any of its changes', () => {
  it('is followed by a synth that leaves only its own files', () => {
    const said = new Set<string>();
    const count = atEveryChange(() => {
      const printed = stderrOf(() => program('two').synth());
      said.add(CUT.exec(printed)?.[1] ?? printed);
      const texts = textsBelow(at('out'));
      // The report of this one says it, too.
      expect(texts['kvorum.out/report.json']!.includes('KV1554')).toBe(CUT.test(printed));
      expect(stderrOf(() => program('two').synth())).toBe('');
      expect(tree()).toEqual(two);
    });
    expect(count).toBeGreaterThan(60);
    expect(said).toEqual(
      new Set(['', 'while it was moving its files into place', 'before it moved any file into place']),
    );
  });

  it('is followed by one that is refused, and even then the files are all of one version', () => {
    const seen = new Set<string>();
    atEveryChange(() => {
      stderrOf(() => expect(codesOf(() => refused('one').synth())).toEqual(['KV1101']));
      const now = tree();
      seen.add(now.texts['kvorum.out/kept'] ?? '');
      expect([one, two]).toContainEqual(now);
    });
    expect(seen).toEqual(new Set(['one kept\n', 'two kept\n']));
  });

  it('is recovered from even if the next synth is killed too', () => {
    atEveryChange((i) => {
      if (i % 3 !== 1) return;
      underFailure({ at: 1 + ((i * 7) % 40), how: 'kill' }, () => stderrOf(() => program('two').synth()));
      stderrOf(() => program('two').synth());
      stderrOf(() => program('two').synth());
      expect(tree()).toEqual(two);
    });
  });

  it('is recovered from even if it was the first synth', () => {
    for (let i = 1; ; i += STEP) {
      removeFolder(at('out'));
      if (!underFailure({ at: i, how: 'kill' }, () => program('two').synth()).reached) break;
      stderrOf(() => program('two').synth());
      stderrOf(() => program('two').synth());
      const { texts, modes } = tree();
      expect(Object.keys(texts)).toEqual(Object.keys(two.texts).sort());
      expect([texts, modes]).toEqual([two.texts, two.modes]);
    }
  });
});

describe('The leftover state of a killed synth', () => {
  /** Kills it after its first file has got its name. */
  function killMidway(): void {
    startAgain();
    const isMove = (method: string, path: string): boolean => method === 'renameSync' && path.endsWith('.tmp');
    expect(underFailure({ at: 3, how: 'kill', counts: isMove }, () => program('two').synth()).reached).toBe(true);
  }
  const runFolders = (): string[] => entriesOf(at('out/kvorum.out')).filter((name) => name.startsWith('.kvorum-run-'));

  it('is in one folder that only its owner can look into', () => {
    killMidway();
    const [run, ...others] = runFolders();
    expect(others).toEqual([]);
    expect(modesBelow(at('out/kvorum.out', run!))).toMatchObject({ 'journal.json': '0600' });
    expect(foldersBelow(at('out')).filter((path) => path.endsWith(run!))).toEqual([`dist/${run}`, `kvorum.out/${run}`]);
    expect(entriesOf(at('out/dist', run!))).toEqual([]);
  });

  it('is not touched if a newer library version wrote it', () => {
    killMidway();
    const [run] = runFolders();
    const journal = at('out/kvorum.out', run!, 'journal.json');
    writeFileSync(journal, readFileSync(journal, 'utf8').replace('"version":1', '"version":2'));
    const before = tree();
    expect(codesOf(() => program('two').synth())).toEqual(['KV1556']);
    expect(tree()).toEqual(before);
    expect(runFolders()).toEqual([run]);
  });

  it('loses no file that somebody has changed since', () => {
    killMidway();
    writeFileSync(at('out/kvorum.out/only-one/deep/x'), 'edited by hand');
    stderrOf(() => codesOf(() => refused('one').synth()));
    expect(readFileSync(at('out/kvorum.out/only-one/deep/x'), 'utf8')).toBe('edited by hand');
  });

  it('is not completed if another file is now in the way, which is reported', () => {
    killMidway();
    mkdirSync(at('out/kvorum.out/only-two/deep/y'));
    const printed = stderrOf(() => expect(codesOf(() => program('two').synth())).toEqual(['KV1542']));
    expect(printed).toMatch(
      /KV1554: .*: it is not finished: .*only-two\/deep\/y is in the way: a file is needed there\n$/,
    );
    expect(runFolders()).toEqual([]);
  });

  it.each([
    ['a path that leads out', (text: string) => text.replaceAll('only-two/deep/y', '../../outside')],
    ['a folder that is not of this program', (text: string) => text.replaceAll('"../dist"', '"../../elsewhere"')],
    ['half of it', (text: string) => text.slice(0, text.length >> 1)],
    ['no record', () => '[]'],
  ])('is not obeyed when the journal holds %s', (_, change) => {
    killMidway();
    const journal = at('out/kvorum.out', runFolders()[0]!, 'journal.json');
    writeFileSync(journal, change(readFileSync(journal, 'utf8')));
    stderrOf(() => codesOf(() => refused('one').synth()));
    expect(entriesOf(folder())).toEqual(['before', 'out']);
    expect(runFolders()).toEqual([]);
    stderrOf(() => program('two').synth());
    stderrOf(() => program('two').synth());
    expect(textsBelow(at('out/kvorum.out'))['only-two/deep/y']).toBe('two only-two/deep/y\n');
  });

  it('is reported if its content is gone too, as after a power cut', () => {
    killMidway();
    const run = at('out/kvorum.out', runFolders()[0]!);
    const { folders } = JSON.parse(readFileSync(join(run, 'journal.json'), 'utf8'));
    writeFileSync(join(run, folders['.'].files['tree/c'].temporary), '');
    const printed = stderrOf(() => program('two').synth());
    expect(printed).toMatch(/KV1554.*except for tree\/c, which hold something else by now/);
    stderrOf(() => program('two').synth());
    expect(textsBelow(at('out'))).toEqual(two.texts);
  });

  it('is also removed from the stack folder, and after a rejected synth', () => {
    startAgain();
    const stack = (app: ClusterApp): TerraformStack => new TerraformStack(app, 'infra');
    expect(underFailure({ at: 30, how: 'kill' }, () => program('two', stack).synth()).reached).toBe(true);
    expect(foldersBelow(at('out')).filter((path) => path.includes('.kvorum-run-'))).toHaveLength(3);
    expect(stderrOf(() => codesOf(() => refused('one').synth()))).toMatch(CUT);
    expect(tree().texts).toEqual(one.texts);
    expect(foldersBelow(at('out')).filter((path) => path.includes('.kvorum-run-'))).toEqual([]);
  });

  it('is reported if it cannot be removed', () => {
    killMidway();
    const run = runFolders()[0]!;
    jest.spyOn(fs, 'rmSync').mockImplementation(() => {
      throw Object.assign(new Error(), { code: 'EACCES' });
    });
    const printed = stderrOf(() => program('two').synth());
    jest.restoreAllMocks();
    expect(printed).toContain(
      `KV1554: an earlier synth was killed, and its folder ${at('out/kvorum.out', run)} cannot be removed`,
    );
    stderrOf(() => program('two').synth());
    expect(runFolders()).toEqual([]);
  });

  it('is reported once, and not after a completed synth', () => {
    killMidway();
    expect(stderrOf(() => program('two').synth())).toMatch(CUT);
    expect(stderrOf(() => program('two').synth())).toBe('');
  });
});

describe('A change that fails', () => {
  it('gives a coded error, leaves no temporary file, and the next synth is complete', () => {
    for (let i = 1; ; i++) {
      startAgain();
      const how = i % 2 === 0 ? 'ENOSPC' : 'EIO';
      const { reached, error } = underFailure({ at: i, how }, () => program('two').synth());
      if (!reached) break;
      if (error !== undefined) expect(error).toMatchObject({ code: 'KV1545' });
      if (String(error).includes('nothing was written')) expect(tree().texts).toEqual(one.texts);
      stderrOf(() => program('two').synth());
      expect(textsBelow(at('out'))).toMatchObject({ 'kvorum.out/kept': 'two kept\n' });
      expect(foldersBelow(at('out')).filter((path) => path.includes('.kvorum-run-'))).toEqual([]);
    }
  });

  it('because of a mount point falls back to a copy', () => {
    startAgain();
    const isMove = (method: string, path: string): boolean => method === 'renameSync' && /\d\.tmp$/.test(path);
    for (let i = 1; underFailure({ at: i, how: 'EXDEV', counts: isMove }, () => program('two').synth()).reached; i++) {
      expect(tree()).toEqual(two);
      startAgain();
    }
  });
});
