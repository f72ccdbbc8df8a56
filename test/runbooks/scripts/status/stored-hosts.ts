/**
 * Runs the unmodified status.sh on stored answers, because its questions take most of the time of a run.
 *
 * The answers in `answers/` were recorded from the real questions on each test's stub hosts. They carry digests of the
 * questions, the stubs and the hosts' files, and a test fails if one of those has changed.
 *
 * - `KVORUM_ANSWERS=update` records what has changed. It keeps only the tests that ran, so do not combine it with `-t`.
 * - `KVORUM_ANSWERS=live` asks the stub hosts in every test, and neither reads nor writes answers.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';

import type { Outcome } from '../../../judges/run';
import { hostBlocks } from '../../host-blocks';
import type { Answers, Recording } from './answer-file';
import { formatRecordings, groupByWord, parseRecordings } from './answer-file';
import { StatusHosts } from './status-hosts';

type Environment = Readonly<Record<string, string>>;

const MODE = process.env.KVORUM_ANSWERS;
/** Whether answers are being recorded. A test that samples its cases must then run all of them. */
export const IS_UPDATING = MODE === 'update';

const TEST_FILE = expect.getState().testPath!;
const ANSWER_FILE = join(__dirname, 'answers', `${basename(TEST_FILE, '.test.ts')}.txt`);
const MARK = '--- kvorum ---\n';
/** Files that no host reads. */
const OPERATOR_FILES = /^(?:home|tmp|calls|connections|[^/]*\.(?:sh|journal))$/;
const STUBS = new Map(
  readdirSync(join(__dirname, '../stubs'))
    .sort()
    .map((name) => [`programs/${name}`, read(__dirname, '../stubs', name)]),
);

const stored = parseRecordings(existsSync(ANSWER_FILE) ? read(ANSWER_FILE) : '');
const used = new Map<string, Recording>();
afterAll(() => {
  if (IS_UPDATING && used.size > 0) writeFileSync(ANSWER_FILE, formatRecordings(used));
});

export class StoredHosts extends StatusHosts {
  /** Set this in a test that needs a whole run, with the questions. */
  public isLive = MODE === 'live';

  public override async look(args: readonly string[] = [], env: Environment = {}): Promise<Outcome> {
    if (this.isLive) return super.look(args, env);
    let name = expect.getState().currentTestName!;
    while (used.has(name)) name += ', again';
    const known = stored.get(name);
    const replayed = known === undefined ? undefined : await this.replay(known, args, env);
    if (replayed !== undefined) {
      used.set(name, known!);
      return replayed;
    }
    if (!IS_UPDATING) {
      const command = `KVORUM_ANSWERS=update npm run test:one ${relative(process.cwd(), TEST_FILE)}`;
      throw new Error(`The stored answers of this test are missing or out of date. Run: ${command}`);
    }
    const { recording, outcome } = await this.record(args, env);
    used.set(name, recording);
    return outcome;
  }

  /** Runs status.sh with its questions, and returns the answers, too. */
  public async record(
    args: readonly string[] = [],
    env: Environment = {},
  ): Promise<{ recording: Recording; outcome: Outcome }> {
    const now = this.resetConnections();
    const { outcome, inputs } = await this.intercept(args, env, { IS_RECORDING: 'yes', FIXED_TIME: String(now) });
    const connections = new Map(this.connectionNames().map((name) => [name, this.readAnswers(name, now)]));
    return { outcome, recording: { cluster: this.describeCluster(), inputs, connections } };
  }

  /** Runs status.sh on recorded answers. Undefined if they belong to other questions or other hosts. */
  public async replay(
    recording: Recording,
    args: readonly string[] = [],
    env: Environment = {},
  ): Promise<Outcome | undefined> {
    if (recording.cluster !== this.describeCluster()) return undefined;
    const now = this.resetConnections();
    for (const [name, answers] of recording.connections) this.writeAnswers(name, answers, now);
    const { outcome, inputs } = await this.intercept(args, env, { IS_RECORDING: '' });
    return inputs === recording.inputs ? outcome : undefined;
  }

  private async intercept(
    args: readonly string[],
    env: Environment,
    mode: Environment,
  ): Promise<{ outcome: Outcome; inputs: string }> {
    const files = this.describeFiles('');
    const hook = { BASH_ENV: join(__dirname, 'stored-ssh.sh'), CONNECTIONS: this.path('connections') };
    const outcome = await super.look(args, { ...env, ...hook, ...mode });
    // The cluster's digest covers the questions, so that editing one does not change a line for every test.
    const questions = new Set(hostBlocks(this.statusScript).join('').split('\n'));
    const requests = this.connectionNames().map((name) => [
      name,
      this.find(`connections/${name}.in`)!
        .split('\n')
        .filter((line) => !questions.has(line)),
    ]);
    return { outcome, inputs: digest([files, env, requests]) };
  }

  private describeCluster(): string {
    const code = [...hostBlocks(this.statusScript), ...STUBS.values(), read(__dirname, '../../stub-shell.sh')];
    return `of ${this.addresses.length}, questions ${digest(code.map((text) => text.replace(/^ *# .*\n/gm, '')))}`;
  }

  /** The names and contents of the files that hosts can read, without what differs from run to run. */
  private describeFiles(folder: string): readonly string[] {
    const entries = readdirSync(this.path(folder), { withFileTypes: true }).flatMap((entry) => {
      const path = join(folder, entry.name);
      if (OPERATOR_FILES.test(path)) return [];
      if (entry.isDirectory()) {
        const inside = this.describeFiles(path);
        return inside.length > 0 ? inside : [path];
      }
      // In a host's record, modes depend on the umask, and the digest of record.sh on the temporary folder.
      const text = read(this.path(path))
        .replace(/^(\w{64}) \d+ /gm, '$1 ')
        .replace(/^\w{64}(?= \S*\/record\.sh$)/m, '');
      if (text === STUBS.get(path)) return [];
      return `${path}\n${text.replace(/\d{4}-\d\d-\d\dT[\d:]{8}\.\d{3}Z/g, (time) => String(Date.parse(time) - this.createdAt))}`;
    });
    return entries.map((entry) => entry.replaceAll(this.path(''), '')).sort();
  }

  /** Empties the folder of `stored-ssh.sh`, and returns the time in seconds. */
  private resetConnections(): number {
    rmSync(this.path('connections'), { recursive: true, force: true });
    mkdirSync(this.path('connections'));
    return Math.floor(Date.now() / 1000);
  }

  private connectionNames(): readonly string[] {
    return readdirSync(this.path('connections'))
      .flatMap((file) => (file.endsWith('.in') ? basename(file, '.in') : []))
      .sort();
  }

  private readAnswers(name: string, now: number): Answers {
    const [out = '', err = '', status = ''] = ['out', 'err', 'status'].map((kind) =>
      this.find(`connections/${name}.${kind}`),
    );
    const text = [
      out.split(MARK)[1] ?? '',
      err.replace(/^./gm, 'ssh-error $&'),
      Number(status) === 0 ? '' : `ssh-exit ${status}`,
    ]
      .join('\n')
      .replaceAll(this.path(''), '{lab}')
      .replace(/(?<=^(?:clock|backup) )\d{10}/gm, (time) => `{now ${Number(time) - now}}`)
      .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, (time) => {
        const minutes = Math.round((Date.parse(time) / 1000 - now) / 60);
        return Math.abs(minutes) < 60 ? `{minutes ${minutes}}` : time;
      });
    return groupByWord(text.split('\n').filter((line) => line !== ''));
  }

  private writeAnswers(name: string, answers: Answers, now: number): void {
    const {
      'ssh-error': err = '',
      'ssh-exit': status = '0',
      'early end': earlyEnd,
      ...words
    } = Object.fromEntries(answers);
    // status.sh accepts the early answers only if their end comes last.
    const out = [...Object.values(words), ...(earlyEnd === undefined ? [] : [earlyEnd]), '']
      .join('\n')
      .replaceAll('{lab}', this.path(''))
      .replace(/\{now (-?\d+)\}/g, (_, offset: string) => String(now + Number(offset)))
      .replace(/\{minutes (-?\d+)\}/g, (_, offset: string) =>
        new Date((now + Number(offset) * 60) * 1000).toISOString().replace('.000', ''),
      );
    this.keep(`connections/${name}.out`, MARK + out);
    this.keep(`connections/${name}.err`, err.replace(/^ssh-error (.*)\n?/gm, '$1\n'));
    this.keep(`connections/${name}.status`, `${status.replace('ssh-exit ', '')}\n`);
  }
}

function read(...path: readonly string[]): string {
  return readFileSync(join(...path), 'utf8');
}

function digest(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 10);
}
