import type { KvorumError } from '../core';
import { EMERGENCY_FILE, isEmergency } from '../core/errors/emergency';
import { findingType } from '../core/errors/finding-type';
import { printWarning } from '../core/errors/warn';
import { PendingFile } from './synth/pending-file';

const NOTE =
  'The program has errors. These files were written for an emergency, without the manifests. Fix the errors, and run it again.\n';

/** The files of an emergency run. GitOps would deliver manifests at any time, so the program's errors still stop those. */
export function emergencyFiles(files: readonly PendingFile[], clusters: readonly string[]): readonly PendingFile[] {
  const markers = clusters.map((name) => PendingFile.ofApp('files', `${name}/${EMERGENCY_FILE}`, NOTE));
  return [...files.filter(({ folder }) => folder !== 'manifests'), ...markers];
}

/** Prints the errors that an emergency run tolerates as warnings, and returns the others. */
export function withoutTolerated(errors: readonly KvorumError[]): readonly KvorumError[] {
  if (!isEmergency()) return errors;
  const tolerated = new Set(errors.filter(({ code }) => findingType(code)?.level === 'warning'));
  for (const { message } of tolerated) printWarning(`warning ${message}`);
  return errors.filter((error) => !tolerated.has(error));
}
