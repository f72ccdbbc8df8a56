import { resolve } from 'node:path';

import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import type { Finding } from '../../core';
import { KvorumError } from '../../core';
import { CORE } from '../../core/errors/codes';
import { show } from '../../core/errors/format';
import { markedClusterOf, markedClusters } from '../../topology/cluster-mark';
import { APP } from '../codes';
import type { OutputPlaces } from '../writer/output';
import { realPath } from '../writer/real-path';
import { RUN_PREFIX } from '../writer/run-name';
import { LIST_NAME, SECRET_LIST_NAME } from '../writer/written-list';
import { constructLabel } from './dependencies';
import type { PendingFile } from './pending-file';
import type { RenderedDocument } from './render';

/** Finds objects that would overwrite each other when all files of a cluster are applied. Each cluster is checked separately. */
export function findDuplicateObjects(root: IConstruct, documents: readonly RenderedDocument[]): Finding[] {
  const several = markedClusters(root).length > 1;
  const first = new Map<string, ApiObject>();
  const findings: Finding[] = [];
  for (const { object, manifest } of documents) {
    const identity = manifestIdentity(manifest);
    if (object === undefined || identity === undefined) continue;
    const home = several ? (markedClusterOf(object)?.node.path ?? '') : '';
    const key = `${home}\0${identity}`;
    const known = first.get(key);
    if (known === undefined) {
      first.set(key, object);
      continue;
    }
    const message = `${describeManifest(manifest)} is also created by ${known.node.path}`;
    const details = { message, fix: 'rename one of them, or acknowledge it when they go to different clusters' };
    findings.push({ type: APP.duplicateObject, scope: object, details });
  }
  return findings;
}

/**
 * Finds files that would overwrite each other.
 *
 * @param places The output folders. One may be inside another.
 */
export function validatePath(pending: readonly PendingFile[], places: OutputPlaces): KvorumError[] {
  const roots: OutputPlaces = {
    manifests: realPath(places.manifests),
    files: realPath(places.files),
    terraform: realPath(places.terraform),
  };
  const keyOf = (file: PendingFile, path: string): string => placeKey(roots[file.folder], path);
  const reserved = new Set(
    [roots.files, roots.terraform].flatMap((home) => RESERVED.map((name) => placeKey(home, name))),
  );
  const files = new Map<string, PendingFile>();
  const folders = new Map<string, PendingFile>();
  const problems: KvorumError[] = [];
  const clash = (file: PendingFile, message: string): void => {
    problems.push(new KvorumError(APP.duplicatePath, file.sources[0], { message, given: file.path }));
  };
  for (const file of pending) {
    const unusable = unusablePath(file.path, places[file.folder]);
    if (unusable !== undefined) {
      problems.push(new KvorumError(CORE.filePath, file.sources[0], { message: unusable, given: show(file.path) }));
      continue;
    }
    const key = keyOf(file, file.path);
    const parts = file.path.split('/');
    const above = parts.slice(0, -1).map((_, i) => keyOf(file, parts.slice(0, i + 1).join('/')));
    const twin = files.get(key);
    if ([key, ...above].some((k) => reserved.has(k)) || parts.some(isRunFolder))
      clash(file, `the path ${file.path} is taken by the app's own record of what it wrote`);
    else if (twin !== undefined) {
      // The app's own files come last and have no construct. The problem is reported at a construct, where it can be
      // fixed.
      const [at, other] = file.sources.length === 0 ? [twin, file] : [file, twin];
      clash(at, `the path ${at.path} is also taken by ${describeTwin(other, at)}`);
    } else files.set(key, file);
    for (const folder of above) if (!folders.has(folder)) folders.set(folder, file);
  }
  for (const [key, file] of files) {
    const below = folders.get(key);
    if (below !== undefined)
      clash(file, `${file.path} is a file here and a folder for ${below.path} of ${sourceOf(below)}`);
  }
  return problems;
}

function unusablePath(path: string, root: string): string | undefined {
  const parts = path.split('/');
  if (parts.some((part) => part === '' || part === '.' || part === '..')) {
    return 'the path of a file leads out of its folder, or has an empty segment';
  }
  if (parts.some((part) => Buffer.byteLength(part) > LONGEST_NAME)) {
    return `a name in the path of a file is longer than ${LONGEST_NAME} bytes`;
  }
  return Buffer.byteLength(resolve(root, path)) > LONGEST_PATH
    ? `the path of a file is longer than ${LONGEST_PATH} bytes, its folder included`
    : undefined;
}

// The file name limit of common file systems.
const LONGEST_NAME = 255;
const LONGEST_PATH = 4095;

/**
 * On case-insensitive file systems, `A` and `a` are the same file. Some also treat the two Unicode encodings of an
 * accented letter as equal.
 */
function placeKey(root: string, path: string): string {
  return `${root}/${path}`.normalize('NFC').toLowerCase();
}

const RESERVED = [LIST_NAME, SECRET_LIST_NAME];
const isRunFolder = (name: string): boolean => name.toLowerCase().startsWith(RUN_PREFIX);

function describeTwin(twin: PendingFile, file: PendingFile): string {
  if (twin.folder !== file.folder) return `${sourceOf(twin)} (${twin.path} of another output folder)`;
  return twin.path === file.path ? sourceOf(twin) : `${sourceOf(twin)} (${twin.path}: one file where case is ignored)`;
}

function sourceOf(file: PendingFile): string {
  const [source] = file.sources;
  return source === undefined ? 'the app itself' : constructLabel(source);
}

interface ManifestHead {
  readonly apiVersion?: unknown;
  readonly kind?: unknown;
  readonly metadata?: { readonly name?: unknown; readonly namespace?: unknown };
}

function manifestIdentity(manifest: unknown): string | undefined {
  if (typeof manifest !== 'object' || manifest === null) return undefined;
  const { apiVersion, kind, metadata } = manifest as ManifestHead;
  if (typeof apiVersion !== 'string' || typeof kind !== 'string' || typeof metadata?.name !== 'string')
    return undefined;
  const group = apiVersion.includes('/') ? apiVersion.split('/')[0] : '';
  const { name, namespace } = metadata;
  // None of the parts can contain a slash, because the API server would reject it.
  return `${String(group)}/${kind}/${typeof namespace === 'string' ? namespace : ''}/${name}`;
}

function describeManifest(manifest: unknown): string {
  const { kind, metadata } = manifest as ManifestHead;
  const namespace = typeof metadata?.namespace === 'string' ? `${metadata.namespace}/` : '';
  return `the ${String(kind)} ${namespace}${String(metadata?.name)}`;
}
