import { readFileSync } from 'node:fs';

import { onceFor } from '../../core/once-for';
import { YamlError } from '../../yaml/error';
import { readObjects } from '../../yaml/kubernetes/objects';
import { CommandError } from '../system/errors';
import type { ClusterObject } from '../system/kubectl';
import type { ManifestFile } from './cluster-output';

/** What tasks send to the cluster. */
export interface SentObjects {
  /** The objects, with the real values of their secrets. */
  readonly objects: readonly ClusterObject[];
  /** The paths of the files that sops has encrypted. Their objects are not in `objects`. */
  readonly encryptedFiles: readonly string[];
}

/**
 * Reads the manifests of tasks. A file that several tasks send counts once.
 *
 * @throws CommandError if a file is not YAML.
 */
export function objectsOf(tasks: readonly { readonly manifests: readonly ManifestFile[] }[]): SentObjects {
  const files = [...new Map(tasks.flatMap(({ manifests }) => manifests.map((file) => [file.path, file]))).values()];
  return {
    objects: files.filter((file) => !isEncrypted(file)).flatMap((file) => objectsIn(file)),
    encryptedFiles: files.filter(isEncrypted).map(({ path }) => path),
  };
}

/** The objects of a file, which is parsed once after each synth. sops leaves only their kinds and metadata readable. */
export const objectsIn = onceFor(({ path, selected }: ManifestFile): readonly ClusterObject[] => {
  try {
    return selected ?? readObjects(readFileSync(path, 'utf8'));
  } catch (e) {
    throw e instanceof YamlError ? new CommandError(`cannot read ${path}: ${e.message}`) : e;
  }
});

/** Whether sops has encrypted a file. */
export function isEncrypted({ path, selected }: ManifestFile): boolean {
  return selected === undefined && path.includes('-secrets.sops.');
}
