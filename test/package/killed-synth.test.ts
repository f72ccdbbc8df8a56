import { spawn } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { itOnLinux } from '../judges/shared';
import { checkout, run } from './built';
import { newFolder, removeFolder, foldersBelow, modesBelow, textsBelow } from '../support/folders';
import { AT_LENGTH, randomNumbers, SEED } from '../support/seed';

// The compiled library under real signals, and two of it at once.

const programs = join(checkout, 'test/package/programs');
const library = join(checkout, 'build/index.js');
const COMMAND = ['-r', join(programs, 'kill-at.cjs'), join(programs, 'versions.cjs'), library];
const OWN_HANDLER = join(programs, 'own-handler.cjs');

let folder: string;
beforeAll(() => (folder = newFolder()));
afterAll(() => removeFolder(folder));
const at = (...path: string[]): string => join(folder, ...path);

interface Tree {
  readonly texts: Record<string, string>;
  readonly modes: Record<string, string>;
  readonly folders: readonly string[];
}

const treeOf = (path: string): Tree => ({
  texts: textsBelow(path),
  modes: modesBelow(path),
  folders: foldersBelow(path),
});

/** Synthesizes to its end. */
function synth(path: string, version: string, env: NodeJS.ProcessEnv = {}): string {
  const { status, stderr } = run(process.execPath, [...COMMAND, path, version], folder, env);
  expect({ status, stderr }).toMatchObject({ status: 0 });
  return stderr;
}

let one: Tree;
let two: Tree;
let changes: number;
beforeAll(() => {
  synth(at('one'), 'one');
  one = treeOf(at('one'));
  cpSync(at('one'), at('two'), { recursive: true });
  synth(at('two'), 'two', { COUNT_TO: at('count') });
  two = treeOf(at('two'));
  changes = Number(readFileSync(at('count'), 'utf8'));
});

/** Two synths after a kill: one that may have something to tell, and one that must not. */
function expectWhole(path: string, isSeenTwice = true): void {
  synth(path, 'two');
  expect(foldersBelow(path).filter((name) => name.includes('.kvorum-run-'))).toEqual([]);
  const { texts } = treeOf(path);
  const isOwn = ([name]: readonly [string, string]): boolean => !/report\.json$|\.written\.json$/.test(name);
  expect(Object.fromEntries(Object.entries(texts).filter(isOwn))).toEqual(
    Object.fromEntries(Object.entries(two.texts).filter(isOwn)),
  );
  if (!isSeenTwice) return;
  expect(synth(path, 'two')).toBe('');
  expect(treeOf(path)).toEqual(two);
}

const KILLS = AT_LENGTH ? 200 : 15;
const INTERRUPTS = AT_LENGTH ? 50 : 5;
const LONG = AT_LENGTH ? 1_800_000 : 300_000;
const PAIRS = AT_LENGTH ? 20 : 6;

test(
  `${KILLS} kills at random changes: the next synth leaves its own files and nothing else (seed ${SEED})`,
  () => {
    const random = randomNumbers();
    const path = at('killed');
    for (let i = 0; i < KILLS; i++) {
      removeFolder(path);
      cpSync(at('one'), path, { recursive: true });
      const killAt = 1 + random(changes);
      const env = { KILL_AT: String(killAt), KILL_SIGNAL: 'SIGKILL' };
      const { status } = run(process.execPath, [...COMMAND, path, 'two'], folder, env);
      expect({ killAt, status }).toEqual({ killAt, status: null });
      expectWhole(path, i % 4 === 0);
    }
  },
  LONG,
);

/** Sends a signal while the program is paused at a change on disk; gives how it ended. */
async function interrupted(
  path: string,
  signal: NodeJS.Signals,
  change: number,
  before: readonly string[] = [],
): Promise<{ readonly code: number | null; readonly signal: NodeJS.Signals | null; readonly stdout: string }> {
  const env = { ...process.env, PAUSE_AT: String(change) };
  const child = spawn(process.execPath, [...before, ...COMMAND, path, 'two'], {
    cwd: folder,
    env,
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  let stdout = '';
  child.stdout.on('data', (text: Buffer) => {
    if (stdout === '') {
      child.kill(signal);
      child.stdin.destroy();
    }
    stdout += String(text);
  });
  return new Promise((resolve) => child.on('close', (code, by) => resolve({ code, signal: by, stdout })));
}

test(
  `${INTERRUPTS} times Ctrl-C, a closed terminal or kill: the process ends by it, and the next synth is whole (seed ${SEED})`,
  async () => {
    const random = randomNumbers();
    const path = at('interrupted');
    const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
    for (let i = 0; i < INTERRUPTS; i++) {
      removeFolder(path);
      cpSync(at('one'), path, { recursive: true });
      const signal = signals[i % signals.length]!;
      expect(await interrupted(path, signal, 1 + random(changes))).toMatchObject({ signal });
      expectWhole(path);
    }
  },
  LONG,
);

test("a program's own handler runs when the synth is done, and nothing is left", async () => {
  const path = at('handled');
  cpSync(at('one'), path, { recursive: true });
  const { code, stdout } = await interrupted(path, 'SIGINT', 20, ['-r', OWN_HANDLER]);
  expect({ code, stdout }).toEqual({ code: 7, stdout: 'ready\nown handler\n' });
  expect(treeOf(path)).toEqual(two);
});

test('a synth adds no signal handler', () => {
  const script = `const { ClusterApp } = require(${JSON.stringify(library)});
    const added = []; const on = process.on.bind(process);
    process.on = process.addListener = process.once = (name, f) => { added.push(name); return on(name, f); };
    new ClusterApp().synth(); console.log(added.filter((name) => /^SIG/.test(name)).length);`;
  const quiet = newFolder();
  try {
    expect(run(process.execPath, ['-e', script], quiet).stdout).toBe('0\n');
  } finally {
    removeFolder(quiet);
  }
});

/** Runs both versions at once. */
async function pair(
  paths: readonly [string, string],
  env: readonly [NodeJS.ProcessEnv, NodeJS.ProcessEnv] = [{}, {}],
): Promise<(number | null)[]> {
  const versions = ['one', 'two'] as const;
  return Promise.all(
    versions.map(
      (version, i) =>
        new Promise<number | null>((resolve) => {
          const child = spawn(process.execPath, [...COMMAND, paths[i]!, version], {
            cwd: folder,
            env: { ...process.env, ...env[i] },
            stdio: 'ignore',
          });
          child.on('close', resolve);
        }),
    ),
  );
}

test(`${PAIRS} pairs at once in one folder: the files are those of one`, async () => {
  for (let i = 0; i < PAIRS; i++) {
    const path = at('pair');
    removeFolder(path);
    if (i % 2 === 1) cpSync(at('one'), path, { recursive: true });
    expect(await pair([path, path])).toEqual([0, 0]);
    const { texts } = treeOf(path);
    const versions = new Set(Object.values(texts).flatMap((text) => /VERSION (\w+)/.exec(text)?.[1] ?? []));
    expect(versions.size).toBe(1);
    const [version] = versions;
    expect(texts).toEqual((version === 'one' ? one : two).texts);
    expect(foldersBelow(path).filter((name) => name.includes('.kvorum-run-'))).toEqual([]);
  }
});

test('pairs that share only dist/ do not mix its files either', async () => {
  for (let i = 0; i < 4; i++) {
    removeFolder(at('shared'));
    const own = [{ OWN_FOLDER: at('shared/a') }, { OWN_FOLDER: at('shared/b') }] as const;
    expect(await pair([at('shared'), at('shared')], own)).toEqual([0, 0]);
    const dist = Object.values(textsBelow(at('shared/dist'))).map((text) => /version: (\w+)/.exec(text)?.[1]);
    expect(new Set(dist).size).toBe(1);
  }
});

const memory = '/dev/shm';
itOnLinux('an output folder in another file system is staged there', () => {
  const elsewhere = join(memory, `kvorum-test-${process.pid}`);
  const env = { OWN_FOLDER: at('apart') };
  try {
    synth(elsewhere, 'one', env);
    synth(elsewhere, 'two', { ...env, COUNT_TO: at('count-apart') });
    const expected = [treeOf(elsewhere), treeOf(at('apart'))];
    const count = Number(readFileSync(at('count-apart'), 'utf8'));
    for (const part of [0.2, 0.5, 0.7, 0.9]) {
      for (const path of [elsewhere, at('apart')]) removeFolder(path);
      synth(elsewhere, 'one', env);
      const outcome = run(process.execPath, [...COMMAND, elsewhere, 'two'], folder, {
        ...env,
        KILL_AT: String(Math.round(part * count)),
        KILL_SIGNAL: 'SIGKILL',
      });
      expect(outcome.status).toBe(null);
      synth(elsewhere, 'two', env);
      synth(elsewhere, 'two', env);
      expect([treeOf(elsewhere), treeOf(at('apart'))]).toEqual(expected);
    }
  } finally {
    removeFolder(elsewhere);
  }
});
