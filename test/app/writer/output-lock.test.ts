import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import { mkdirSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';

import { Chart } from 'cdk8s';

import { ClusterApp } from '../../../lib/app';
import { OutputLock } from '../../../lib/app/writer/output-lock';
import { RunName } from '../../../lib/app/writer/run-name';
import { OutputFile } from '../../../lib/core';
import { itOnLinux } from '../../judges/shared';
import { codesOf, errorOf } from '../../support/errors';
import { entriesOf, foldersBelow } from '../../support/folders';
import { stderrOf } from '../../support/stderr';
import { configMap } from '../objects';
import { runFolder } from './run-folder';

const folder = runFolder();
const at = (...path: string[]): string => join(folder(), ...path);

const patience = OutputLock.patience;
beforeEach(() => (OutputLock.patience = 60));
afterEach(() => {
  OutputLock.patience = patience;
  jest.restoreAllMocks();
});

function program(): ClusterApp {
  const app = new ClusterApp({ outdir: at('dist') });
  configMap(new Chart(app, 'prod'), 'settings');
  return app;
}

/** The name of a run of another process, made from that of this one. */
function nameOf(other: {
  readonly pid?: number;
  readonly started?: string;
  readonly host?: string;
  readonly thread?: number;
}): string {
  const [, since, pid, thread, started, rest] = /-([0-9a-z]{9})-(\d+)-(\d+)-(\w*)-(.*)$/.exec(
    RunName.ofThisThread().text,
  )!;
  const where = other.host === undefined ? rest! : rest!.replace(hostname(), other.host);
  return `.kvorum-run-${since}-${other.pid ?? pid}-${other.thread ?? thread}-${other.started ?? started}-${where}`;
}

/** When a process was started, as the lock names it. */
function startedOf(pid: number): string {
  return fs
    .readFileSync(`/proc/${pid}/stat`, 'latin1')
    .replace(/^.*\) /s, '')
    .split(' ')[19]!;
}

const pidOfDead = (): number => spawnSync('true').pid;
describe('a lock held by a running process', () => {
  let other: ReturnType<typeof spawn>;
  beforeEach(() => (other = spawn('sleep', ['60'], { stdio: 'ignore' })));
  afterEach(async () => {
    other.kill('SIGKILL');
    await once(other, 'close');
  });
  const live = (): string => nameOf({ pid: other.pid!, started: startedOf(other.pid!) });

  itOnLinux('refuses the synth after some time, and names it; nothing is written', () => {
    mkdirSync(at('kvorum.out', live()), { recursive: true });
    const before = Date.now();
    const error = errorOf(() => program().synth());
    expect(Date.now() - before).toBeGreaterThanOrEqual(60);
    expect(error.code).toBe('KV1549');
    expect(error.message).toContain(
      `another synth writes to ${at('kvorum.out')}: process ${other.pid} on ${hostname()}, since 2`,
    );
    expect(entriesOf(folder())).toEqual(['kvorum.out']);
    expect(entriesOf(at('kvorum.out'))).toHaveLength(1);
  });

  itOnLinux('refuses it also when the clock of the program stands still', () => {
    mkdirSync(at('kvorum.out', live()), { recursive: true });
    jest.spyOn(Date, 'now').mockReturnValue(0);
    expect(codesOf(() => program().synth())).toEqual(['KV1549']);
  });

  itOnLinux('in one folder of the output is enough: another program may share only the manifests', () => {
    mkdirSync(at('dist', live()), { recursive: true });
    expect(errorOf(() => program().synth()).message).toContain(`another synth writes to ${at('dist')}`);
    expect(entriesOf(folder())).toEqual(['dist']);
  });

  itOnLinux('is no hindrance when it ends in time', () => {
    OutputLock.patience = 2000;
    mkdirSync(at('kvorum.out', live()), { recursive: true });
    const wait = jest.spyOn(Atomics, 'wait').mockImplementation(() => {
      fs.rmdirSync(
        at(
          'kvorum.out',
          entriesOf(at('kvorum.out')).find((name) => name.includes(`-${other.pid}-`))!,
        ),
      );
      return 'timed-out';
    });
    expect(stderrOf(() => program().synth())).toBe('');
    expect(wait).toHaveBeenCalledTimes(1);
    expect(entriesOf(at('kvorum.out'))).toEqual(['.written.json', 'report.json']);
  });

  itOnLinux('is not touched by a synth that is refused for another reason', () => {
    const name = live();
    mkdirSync(at('kvorum.out', name), { recursive: true });
    writeFileSync(at('kvorum.out', name, '0.tmp'), 'theirs');
    const app = program();
    configMap(new Chart(app, 'again'), 'settings');
    expect(codesOf(() => app.synth())).toEqual(['KV1504']);
    expect(entriesOf(at('kvorum.out', name))).toEqual(['0.tmp']);
  });
});

describe('a lock is taken over', () => {
  function expectTakenOver(name: string): void {
    mkdirSync(at('kvorum.out', name), { recursive: true });
    mkdirSync(at('dist', name), { recursive: true });
    expect(stderrOf(() => program().synth())).toBe('');
    expect(foldersBelow(folder())).toEqual(['dist', 'kvorum.out']);
  }

  test('from a process that is gone', () => expectTakenOver(nameOf({ pid: pidOfDead(), started: '1' })));

  itOnLinux('of a process whose number another one has by now', () =>
    expectTakenOver(nameOf({ pid: process.ppid, started: '1' })),
  );

  itOnLinux('of a process of our own number that was started earlier', () => expectTakenOver(nameOf({ started: '1' })));

  test('from this thread, which writes synchronously', () => expectTakenOver(nameOf({})));
});

describe('a lock whose owner cannot be checked', () => {
  test.each([['another host', { host: 'builder-7.example.org' }]])(
    'from %s blocks the synth, and the error explains what to do',
    (_, other) => {
      const name = nameOf({ pid: pidOfDead(), ...other });
      mkdirSync(at('kvorum.out', name), { recursive: true });
      const { code, message, fix } = errorOf(() => program().synth());
      expect(code).toBe('KV1549');
      expect(message).toContain('on builder-7.example.org, since');
      expect(fix).toContain(`remove ${at('kvorum.out', name)}`);
      expect(entriesOf(at('kvorum.out'))).toEqual([name]);
    },
  );

  test('from another thread of this process blocks the synth', () => {
    mkdirSync(at('kvorum.out', nameOf({ thread: 7 })), { recursive: true });
    expect(codesOf(() => program().synth())).toEqual(['KV1549']);
  });

  test('is not confused with a folder that has a similar name', () => {
    mkdirSync(at('kvorum.out/.kvorum-run-mine'), { recursive: true });
    expect(stderrOf(() => program().synth())).toBe('');
    expect(entriesOf(at('kvorum.out'))).toContain('.kvorum-run-mine');
  });
});

test('of two concurrent runs, the older one continues and the newer one backs off', () => {
  const older = RunName.ofThisThread().text;
  const younger = RunName.ofThisThread().text;
  expect(older < younger).toBe(true);
  expect(RunName.parse(older)!.text).toBe(older);
});

test.each(['.kvorum-run-x/file', 'deep/.KVORUM-RUN-x'])('no file may have the name of a lock (%s)', (path) => {
  const app = program();
  new OutputFile(app, 'file', { path, content: '' });
  expect(codesOf(() => app.synth())).toEqual(['KV1505']);
});

test('the folders created by a rejected synth are removed', () => {
  const app = program();
  jest.spyOn(fs, 'accessSync').mockImplementation((path) => {
    if (String(path) === at('dist')) throw Object.assign(new Error(), { code: 'EROFS' });
  });
  expect(codesOf(() => app.synth())).toEqual(['KV1543']);
  expect(entriesOf(folder())).toEqual([]);
});
