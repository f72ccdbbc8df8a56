import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

import { keyOfObject } from '../../../changes/lock/object-keys';
import { onceFor } from '../../../core/once-for';
import { YamlError } from '../../../yaml/error';
import { readObjects } from '../../../yaml/kubernetes/objects';
import { CommandError } from '../../system/errors';
import type { ClusterObject } from '../../system/kubectl';
import type { ClusterOutput, ManifestFile } from '../cluster-output';

/** The keys of the objects that tasks send. */
export function keysOf(tasks: readonly { readonly manifests: readonly ManifestFile[] }[]): ReadonlySet<string> {
  return new Set(objectsOf(tasks).map(keyOfObject));
}

/** The objects that tasks send. */
export function objectsOf(tasks: readonly { readonly manifests: readonly ManifestFile[] }[]): readonly ClusterObject[] {
  return tasks.flatMap(({ manifests }) => manifests.flatMap((file) => objectsIn(file)));
}

/**
 * The objects of a file, with the real values of their secrets. sops leaves only their kinds and metadata readable. A
 * file is parsed once after each synth.
 *
 * @throws CommandError if it is not YAML.
 */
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

/** A file whose objects are decrypted in memory, if necessary. Undefined if sops fails. */
export const decrypted = onceFor((file: ManifestFile): ManifestFile | undefined => {
  if (!isEncrypted(file)) return file;
  const { status, stdout } = spawnSync('sops', ['decrypt', file.path], { encoding: 'utf8', maxBuffer: 2 ** 28 });
  return status === 0 ? { ...file, isSecret: true, selected: readObjects(stdout) } : undefined;
});

/**
 * Narrows a file to some of its objects. Undefined if none is left.
 *
 * @throws CommandError if it has to be decrypted for that, and sops fails.
 */
export function selectObjects(file: ManifestFile, isSelected: (key: string) => boolean): ManifestFile | undefined {
  const keys = objectsIn(file).map(keyOfObject);
  if (!keys.some(isSelected)) return undefined;
  if (keys.every(isSelected)) return file;
  const readable = requireDecrypted(file);
  return { ...readable, selected: objectsIn(readable).filter((object) => isSelected(keyOfObject(object))) };
}

/** Some of the objects that tasks send, with their real values. Those that sops cannot decrypt are left out. */
export function readableObjects(
  tasks: readonly { readonly manifests: readonly ManifestFile[] }[],
  isSelected: (key: string) => boolean,
): readonly ClusterObject[] {
  const select = (file: ManifestFile): readonly ClusterObject[] =>
    objectsIn(file).filter((object) => isSelected(keyOfObject(object)));
  const files = new Set(tasks.flatMap(({ manifests }) => manifests));
  return [...files].flatMap((file) => (select(file).length === 0 ? [] : (decrypted(file) ?? []))).flatMap(select);
}

/**
 * Changes some objects of a cluster before they are sent. A file that sops cannot decrypt stays as it is.
 *
 * @param revise Returns undefined to leave the object out.
 */
export function reviseObjects(
  cluster: ClusterOutput,
  isSelected: (key: string) => boolean,
  revise: (object: ClusterObject) => ClusterObject | undefined,
): ClusterOutput {
  const reviseFile = onceFor((file: ManifestFile): ManifestFile => {
    const readable = objectsIn(file).map(keyOfObject).some(isSelected) ? decrypted(file) : undefined;
    if (readable === undefined) return file;
    const selected = objectsIn(readable).flatMap<ClusterObject>((object) =>
      isSelected(keyOfObject(object)) ? (revise(object) ?? []) : object,
    );
    return { ...readable, selected };
  });
  return { ...cluster, manifestsOf: (step) => cluster.manifestsOf(step).map(reviseFile) };
}

/**
 * A file whose objects are readable.
 *
 * @throws CommandError if sops fails.
 */
export function requireDecrypted(file: ManifestFile): ManifestFile {
  const readable = decrypted(file);
  if (readable === undefined) throw new CommandError(`\`sops decrypt ${file.path}\` has failed: run it to see why`);
  return readable;
}
