import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import type { OutputRequest, PlannedApp } from '../../app/planned-app';
import { PLAN_FOLDER, PLAN_OUTPUT, PLANNED_APP } from '../../app/planned-app';
import { CHANGES } from '../../changes/codes';
import { EMERGENCY } from '../../core/errors/emergency';
import { styleOf, styleVariables } from '../../core/terminal/style';
import { LIBRARY_VERSION } from '../../core/version';
import { CommandError } from '../system/errors';
import { requireTemporarySpace } from '../system/files';
import type { ShellOptions } from '../system/shell';
import { runShell } from '../system/shell';
import type { TextSink } from '../system/text-sink';
import type { Program } from './program';

/** What the operator is told after an emergency run. */
export const EMERGENCY_NOTE =
  'The program has errors (`kvorum plan` shows them). They do not concern its scripts, so those were written, but no manifests.\n';

/** An app of a program that was run to get its plan. */
export interface AppPlan extends PlannedApp {
  /** The folder with its cluster records. It exists until the plan has been read. */
  readonly folder: string;
}

/** Options of `planProgram`. */
export interface ProgramOptions extends Omit<ShellOptions, 'env'> {
  /**
   * The clusters whose output the program also writes, with their secrets.
   *
   * @default - none
   */
  readonly writes?: OutputRequest;
  /**
   * Whether apps with errors are read too. Their plans may be incomplete.
   *
   * @default false
   */
  readonly allowsErrors?: boolean;
  /**
   * Whether errors that do not concern the scripts are tolerated. No manifest is written then.
   *
   * @default false
   */
  readonly isEmergency?: boolean;
}

/**
 * Runs a program so that it writes its plan to a private folder instead of writing its output.
 *
 * @param read Reads the plan. The folder is removed afterwards.
 * @param err Receives the program's messages.
 * @throws CommandError if the program fails, times out, has no app, or uses another version of the library. Changes that
 * a cluster rejects are in the plan.
 */
export async function planProgram<T>(
  program: Program,
  options: ProgramOptions,
  err: TextSink,
  read: (apps: readonly AppPlan[]) => T,
): Promise<T> {
  const { command, compiler, env } = program;
  requireTemporarySpace();
  if (compiler !== undefined) await run(compiler, { ...options, env }, err);
  const place = mkdtempSync(join(tmpdir(), 'kvorum-plan-'));
  try {
    let problem: ProgramFailed | undefined;
    try {
      const requests = {
        [PLAN_FOLDER]: place,
        [PLAN_OUTPUT]: JSON.stringify(options.writes) ?? '',
        [EMERGENCY]: options.isEmergency === true ? '1' : '',
      };
      await run(command, { ...options, env: { ...env, ...requests, ...styleVariables(styleOf(err)) } }, err);
    } catch (e) {
      if (!(e instanceof ProgramFailed)) throw e;
      problem = e;
    }
    const apps = appsIn(place);
    apps.forEach(checkLibraryVersion);
    const codes = [...new Set(apps.flatMap(({ errors }) => errors))];
    const isRefused = codes.length > 0 && codes.every((code) => code === CHANGES.refused.code);
    if (isRefused || (codes.length > 0 && options.allowsErrors === true)) return read(apps);
    if (codes.length > 0) throw new CommandError(`the program has errors, so there is no plan: ${codes.join(', ')}`);
    if (problem !== undefined) throw problem;
    if (apps.length === 0) {
      throw new CommandError(
        `\`${command}\` has synthesized no ClusterApp: call app.synth() at its end, or name the output of another program with --output`,
      );
    }
    return read(apps);
  } finally {
    rmSync(place, { recursive: true, force: true });
  }
}

/** One of the program's commands has failed. */
class ProgramFailed extends CommandError {}

async function run(command: string, options: ProgramOptions & Pick<Program, 'env'>, err: TextSink): Promise<void> {
  const { status, isLate, printed } = await runShell(command, options, err);
  if (status === 0) return;
  // Compilers also print errors to the standard output.
  if (printed !== '') err.write(printed.endsWith('\n') ? printed : `${printed}\n`);
  throw new ProgramFailed(
    isLate
      ? `\`${command}\` did not finish within ${options.seconds} seconds: raise the limit with --timeout`
      : `\`${command}\` failed${status === null ? '' : ` with exit code ${status}`}, so there is no plan`,
  );
}

/** The plan's files have no stable format. Releases before 0.6.0 do not write their version. */
function checkLibraryVersion({ library = '0.5.0 or earlier' }: Partial<PlannedApp>): void {
  if (library === LIBRARY_VERSION) return;
  throw new CommandError(
    `the program uses kvorum ${library}, but this command is kvorum ${LIBRARY_VERSION}: run \`npm install\`, and start the project's own command with \`npx kvorum\``,
  );
}

function appsIn(place: string): readonly AppPlan[] {
  const folders = readdirSync(place).sort();
  return folders.flatMap((name): readonly AppPlan[] => {
    const folder = join(place, name);
    const about = join(folder, PLANNED_APP);
    return existsSync(about) ? [{ ...(JSON.parse(readFileSync(about, 'utf8')) as PlannedApp), folder }] : [];
  });
}
