import { keyOfObject } from '../../../changes/lock/object-keys';
import { isLarge } from '../../drift/applied-object';
import { nameOf, namespaceOf } from '../../drift/live-objects';
import type { Namespaces } from '../../drift/object-namespaces';
import { inNamespace } from '../../drift/object-namespaces';
import type { ClusterObject } from '../../system/kubectl';
import type { ManifestFile } from '../cluster-output';
import type { CommandLine } from './command-line';
import { commandLine, formatCommand } from './command-line';
import { isEncrypted, objectsIn, requireDecrypted } from './manifest-objects';

const CLIENT_SIDE = ['kubectl', 'apply'];
/** The same field manager as on the first master, which applies the Pod network when it creates the cluster. */
const SERVER_SIDE = [...CLIENT_SIDE, '--server-side', '--force-conflicts'];
const ESTABLISHED = ['kubectl', 'wait', '--for=condition=Established', '--timeout=2m'];

/**
 * The commands that send files: Namespaces and CRDs first, then a wait for the CRDs, then the deletion of earlier hooks,
 * then each file in order. Objects that fit are applied on the client side, because the other side would change who owns their fields.
 */
export function manifestCommands(
  files: readonly ManifestFile[],
  namespaces: Namespaces | undefined,
): readonly CommandLine[] {
  const readable = files.filter((file) => !isEncrypted(file));
  const first = readable.flatMap((file) =>
    applyObjects(file, objectsIn(file).filter(goesFirst), 'Namespaces and CRDs'),
  );
  const crds = readable.flatMap((file) => objectsIn(file).filter(isCrd));
  const names = crds.map(({ apiVersion, kind, metadata }) => ({ apiVersion, kind, metadata }));
  const wait = names.length === 0 ? [] : [withInput(ESTABLISHED, () => names, 'these CRDs')];
  const deletions = files
    .flatMap((file) => objectsIn(file).filter((object) => file.replaced?.has(keyOfObject(object))))
    .map((object) => deleteCommand(inNamespace(object, namespaces)));
  return [...first, ...wait, ...deletions, ...files.flatMap((file) => applyInNamespaces(file, namespaces))];
}

/** The command that deletes an object of a built-in kind, and waits until it is gone. */
export function deleteCommand(object: ClusterObject): CommandLine {
  const namespace = namespaceOf(object);
  const options = [...(namespace === undefined ? [] : ['--namespace', namespace]), '--ignore-not-found'];
  return commandLine(['kubectl', 'delete', String(object.kind).toLowerCase(), nameOf(object), ...options]);
}

/** With `--namespace`, kubectl would reject the objects of other namespaces, so the objects themselves get theirs. */
function applyInNamespaces(file: ManifestFile, namespaces: Namespaces | undefined): readonly CommandLine[] {
  const place = (object: ClusterObject): ClusterObject => inNamespace(object, namespaces);
  if (objectsIn(file).every((object) => place(object) === object)) return applyRest(file);
  if (!isEncrypted(file)) return applyRest({ ...file, selected: objectsIn(file).map(place) });
  // A run that does not send the file needs no key.
  const decrypt = (): readonly ClusterObject[] => objectsIn(requireDecrypted(file)).map(place);
  return [{ ...withInput(CLIENT_SIDE, decrypt, `the decrypted objects in ${file.path}`), appliesSecrets: true }];
}

function applyRest(file: ManifestFile): readonly CommandLine[] {
  if (isEncrypted(file)) {
    const pipe = [{ words: ['sops', 'decrypt', file.path] }, commandLine([...CLIENT_SIDE, '--filename', '-'])];
    const words = ['bash', '-o', 'pipefail', '-c', pipe.map(formatCommand).join(' | ')];
    return [{ words, usesApi: true, appliesSecrets: true }];
  }
  const all = objectsIn(file);
  const rest = all.filter((object) => !goesFirst(object));
  // Sending a Namespace twice does no harm, and an operator can repeat a command that names a file.
  const canSendAll = rest.length > 0 && (file.isServerSide === true || !all.some((object) => isLarge(object)));
  return applyObjects(file, canSendAll && file.selected === undefined ? all : rest, 'objects');
}

function applyObjects(file: ManifestFile, objects: readonly ClusterObject[], noun: string): readonly CommandLine[] {
  const sideOf = (object: ClusterObject): readonly string[] => (isServerSide(file, object) ? SERVER_SIDE : CLIENT_SIDE);
  return [SERVER_SIDE, CLIENT_SIDE].flatMap((words) => {
    const some = objects.filter((object) => sideOf(object) === words);
    if (some.length === 0) return [];
    const command =
      file.selected === undefined && some.length === objectsIn(file).length
        ? commandLine([...words, '--filename', file.path])
        : withInput(words, () => some, `${some.length} of the ${noun} in ${file.path}`);
    return [{ ...command, appliesSecrets: file.isSecret }];
  });
}

/** Whether an object is applied on the server side. */
export function isServerSide(file: ManifestFile, object: ClusterObject): boolean {
  return file.isServerSide === true || isLarge(object);
}

function withInput(words: readonly string[], objects: () => readonly ClusterObject[], title: string): CommandLine {
  const text = (): string =>
    objects()
      .map((object) => `${JSON.stringify(object)}\n`)
      .join('');
  return { ...commandLine([...words, '--filename', '-']), input: { title, text } };
}

function goesFirst(object: ClusterObject): boolean {
  return isCrd(object) || (object.kind === 'Namespace' && object.apiVersion === 'v1');
}

function isCrd({ apiVersion, kind }: ClusterObject): boolean {
  return kind === 'CustomResourceDefinition' && String(apiVersion).startsWith('apiextensions.k8s.io/');
}
