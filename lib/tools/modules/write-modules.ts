import { lstatSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { CommandError } from '../system/errors';
import { createFolders, writeOutput } from '../system/files';
import type { RenderedModule } from './render-module';
import { GENERATED_MARK } from './render-module';

/** The file of a module's construct. */
export function moduleFile(folder: string, { name }: RenderedModule): string {
  return join(folder, `${name}.ts`);
}

/**
 * Writes one file for each module. The other files in the folder stay.
 *
 * @throws CommandError, before anything is written, if a file that the command has not written is in the way.
 */
export function writeModules(folder: string, modules: readonly RenderedModule[]): void {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() === false)
    throw new CommandError(`${folder} is not a folder: pass another one with --output`);
  const foreign = modules.map((module) => moduleFile(folder, module)).filter((file) => !isReplaceable(file));
  if (foreign.length > 0) {
    throw new CommandError(
      `kvorum import-modules has not written ${foreign.join(', ')}, and replaces only its own files. Rename it, or pass another folder with --output`,
    );
  }
  createFolders(folder);
  for (const module of modules) writeOutput(moduleFile(folder, module), module.text);
}

function isReplaceable(file: string): boolean {
  const stats = lstatSync(file, { throwIfNoEntry: false });
  if (stats === undefined) return true;
  // A tool may have put a license above the mark.
  return (
    stats.isFile() &&
    readFileSync(file, 'utf8')
      .split(/^\ufeff|\r?\n/)
      .includes(GENERATED_MARK)
  );
}
