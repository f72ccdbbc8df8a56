/** The flags and exit codes of the scripts that an operator runs. They are found by running the scripts. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { basename, join } from 'node:path';

import { link, write } from '../lab/files';
import { newFolder, removeFolder } from '../support/folders';
import type { Outcome } from './written';

/** What a release has recorded of one script. */
export interface ScriptRecord {
  readonly program: string;
  readonly path: string;
  /** The exit codes that its usage explains. */
  readonly exitCodes: readonly string[];
  /** How it ends, by its arguments. */
  readonly runs: Readonly<Record<string, string>>;
}

const OPERATOR_SCRIPT = /\/(?:runbooks\/[^/]+|apply|bootstrap|prepare-hypervisor)\.sh$/;
const UNKNOWN = '--no-such-flag';
const REJECTED = ', unknown flag';
/** Values for the flags that accept only certain ones. */
const CHOICES: Readonly<Record<string, string>> = { '--write-bridge': 'NetworkManager', '--runbook-step': 'repair' };
/** All that the scripts find. Without ssh, curl, virsh and the like, they reach nothing and stop early. */
const TOOLS =
  'awk basename bash cat cp cut date dirname env find grep gzip head id ls mkdir mktemp mv rm sed sort tail tar tee timeout touch tr wc';

/** Records the scripts that programs have written. Of those with the same name and flags, it takes the first. */
export function recordScripts(outcomes: Readonly<Record<string, Outcome>>): readonly ScriptRecord[] {
  const records = new Map<string, ScriptRecord>();
  for (const [program, { files }] of Object.entries(outcomes)) {
    for (const [path, , text] of files.filter(([name]) => OPERATOR_SCRIPT.test(name))) {
      const lines = ['', '--help', UNKNOWN, ...flagsOf(text)];
      const kind = [basename(path), ...lines].join();
      if (!records.has(kind))
        records.set(kind, { program, path, exitCodes: exitCodesOf(text), runs: run(path, text, lines) });
    }
  }
  return [...records.values()];
}

/** How a script differs from its record. It may have more flags and exit codes. */
export function compareScript({ path, exitCodes, runs }: ScriptRecord, text: string): readonly string[] {
  const now = run(path, text, Object.keys(runs));
  return [
    ...exitCodes
      .filter((code) => !exitCodesOf(text).includes(code))
      .map((code) => `${path}: exit code ${code} is gone`),
    ...Object.keys(runs)
      .filter((line) => now[line] !== runs[line] && !runs[line]!.endsWith(REJECTED))
      .map((line) => `${path} ${line}: ${runs[line]} -> ${now[line]}`),
  ];
}

/** The flags in the usage at the top of a script, each with the name of its value as a value. */
function flagsOf(text: string): readonly string[] {
  const usage = text
    .split('\n')
    .slice(0, 30)
    .filter((line) => /^(?:# )? {2}(?:\S+\.sh |--)/.test(line));
  const flags = new Map<string, string>();
  for (const line of usage) {
    const [synopsis = ''] = line.replace(/^[# ]+/, '').split('  ');
    for (const [words, flag = ''] of synopsis.matchAll(/(--[a-z-]+)(?: \w[\w-]*)?/g)) {
      if (!flags.has(flag)) flags.set(flag, flag in CHOICES ? `${flag} ${CHOICES[flag]}` : words);
    }
  }
  return [...flags.values()];
}

function exitCodesOf(text: string): readonly string[] {
  return /Exit codes?:.*/.exec(text)?.[0].match(/(?<=[:,;] )\d+/g) ?? [];
}

const toolPaths = spawnSync('bash', ['-c', `type -P ${TOOLS}`], { encoding: 'utf8' }).stdout.match(/.+/g)!;
/** How scripts have ended. Several releases lead to the same script, with mostly the same flags. */
const endings = new Map<string, { status: number | null; stderr: string }>();

/** Runs a script once with each line of arguments, in a folder of its own. */
function run(path: string, text: string, lines: readonly string[]): Readonly<Record<string, string>> {
  const folder = newFolder();
  const env = { HOME: folder, TMPDIR: folder, PATH: join(folder, 'bin') };
  const digest = createHash('sha256').update(text).digest('hex');
  const start = (line: string) => {
    const args = line.split(' ').filter(Boolean);
    const key = `${path} ${digest} ${line}`;
    if (!endings.has(key))
      endings.set(key, spawnSync('bash', [path, ...args], { cwd: folder, env, input: '', encoding: 'utf8' }));
    const { status, stderr } = endings.get(key)!;
    const flag = stderr.includes(line) ? line : args[0]!;
    return { status, complaints: (line === '' ? stderr : stderr.replaceAll(flag, 'FLAG')).split('\n') };
  };
  try {
    for (const tool of toolPaths) link(join(env.PATH, basename(tool)), tool);
    write(join(folder, path), text, 0o755);
    const usual = start('').complaints;
    const rejection = start(UNKNOWN).complaints.find((complaint) => !usual.includes(complaint));
    return Object.fromEntries(
      lines.map((line) => {
        const { status, complaints } = start(line);
        const isRejected = line !== UNKNOWN && rejection !== undefined && complaints.includes(rejection);
        return [line, `exit code ${status}${isRejected ? REJECTED : ''}`];
      }),
    );
  } finally {
    removeFolder(folder);
  }
}
