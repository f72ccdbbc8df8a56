import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { KvorumError } from '../../core/errors/error';
import { isEmergency } from '../../core/errors/emergency';
import { APP } from '../codes';
import type { PendingFile, Reveal } from '../synth/pending-file';
import type { OutputFolder } from '../synth/rendered-file';
import type { Output } from './ended-runs';
import { containsPath, realPath } from './real-path';
import type { FolderContent } from './writer';
import { Writer } from './writer';
import { LIST_NAME } from './written-list';

/** The folders of the three kinds of output. */
export type OutputPlaces = Readonly<Record<OutputFolder, string>>;

/**
 * The folders that a run may write to, grouped by the list of written files that they share. A cdktf run must not touch
 * the other folders.
 *
 * @param onlyStacks Whether `cdktf synth` runs the program.
 * @param hasStacks Whether there are files for the stacks folder. If there never were any, the folder is not ours.
 */
export function outputsOf(places: OutputPlaces, onlyStacks: boolean, hasStacks: boolean): Output[] {
  const outputs: Output[] = [];
  if (!onlyStacks) outputs.push({ home: places.files, folders: [places.manifests, places.files] });
  if (hasStacks || existsSync(join(places.terraform, LIST_NAME))) {
    outputs.push({ home: places.terraform, folders: [places.terraform] });
  }
  return outputs;
}

/**
 * The files to be written: a writer for each list of written files.
 *
 * @param owns Whether the run may replace or remove a file of an earlier synth.
 */
export function writersOf(
  app: object,
  places: OutputPlaces,
  outputs: readonly Output[],
  pending: readonly PendingFile[],
  reveal: Reveal,
  owns: (folder: OutputFolder, path: string) => boolean,
): Writer[] {
  const content = (folder: OutputFolder): FolderContent => ({
    name: places[folder],
    owns: (path) => owns(folder, path),
    isKept: folder === 'manifests' && isEmergency(),
    files: pending
      .filter((d) => d.folder === folder)
      .map((d) => ({
        path: d.path,
        mode: d.mode,
        secret: d.isSecret,
        content: () => d.content(reveal),
        hash: () => d.hash(reveal),
      })),
  });
  return outputs.map(({ home }) =>
    home === places.files
      ? new Writer(home, [content('manifests'), content('files')], app)
      : new Writer(home, [content('terraform')], app),
  );
}

/** Validates the locations of the output folders. */
export function validatePlace(places: OutputPlaces): KvorumError[] {
  const real: OutputPlaces = {
    manifests: realPath(places.manifests),
    files: realPath(places.files),
    terraform: realPath(places.terraform),
  };
  const problem = (message: string): KvorumError => new KvorumError(APP.outdirsOverlap, undefined, { message });
  const problems = (['files', 'terraform'] as const)
    .filter((folder) => containsPath(real.manifests, real[folder]))
    .map((folder) => problem(`${places[folder]} is inside ${places.manifests}, which is for manifests only`));
  if (real.files === real.terraform) {
    problems.push(problem(`${places.files} is used for both the Terraform stacks and all other files`));
  }
  const working = realPath('.');
  for (const folder of ['manifests', 'files', 'terraform'] as const) {
    if (!containsPath(real[folder], working)) continue;
    const message = `${places[folder]} ${real[folder] === working ? 'is' : 'holds'} the working folder`;
    problems.push(new KvorumError(APP.workingFolder, undefined, { message }));
  }
  return problems;
}
