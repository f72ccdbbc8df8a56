import { basename, dirname, resolve } from 'node:path';

import { quoteBashWord } from '../core/output/bash-word';
import { readDocuments } from '../yaml/kubernetes/documents';
import type { SourceNode } from '../yaml/kubernetes/node';
import type { InputFile } from './input-files';
import { SourceText } from './source-text';

/** What a kustomization file says about other files. All paths are absolute. */
export interface Kustomization {
  readonly folder: string;
  readonly namespace: string | undefined;
  /** The files and folders that it includes. */
  readonly resources: readonly string[];
  readonly patches: readonly string[];
  /** How to get the patched objects. */
  readonly patchAdvice: string;
}

/** Reads a kustomization; undefined for another file. Many kustomizations have no apiVersion, and so are not objects. */
export function readKustomization(file: InputFile): Kustomization | undefined {
  if (!/^(?:kustomization\.ya?ml|Kustomization)$/.test(basename(file.name))) return undefined;
  const root = readDocuments(new SourceText(file).text).find((document) => document.root?.type === 'map')?.root;
  const folder = dirname(file.name);
  const pathsIn = (key: string): readonly string[] => {
    const list = fieldOf(root, key);
    return (list?.type === 'list' ? list.items : []).flatMap((item) => {
      const path = fieldOf(item, 'path') ?? item;
      return path.type === 'scalar' ? [resolve(folder, String(path.value))] : [];
    });
  };
  const namespace = fieldOf(root, 'namespace');
  return {
    folder: resolve(folder),
    namespace: namespace?.type === 'scalar' && namespace.value ? String(namespace.value) : undefined,
    resources: ['resources', 'bases', 'components'].flatMap(pathsIn),
    patches: ['patches', 'patchesStrategicMerge', 'patchesJson6902'].flatMap(pathsIn),
    patchAdvice: `a Kustomize patch; to import its result: kubectl kustomize ${quoteBashWord(folder)} | kvorum import -`,
  };
}

/** The namespaces into which kustomizations put the objects of each path. The outermost kustomization decides. */
export function namespacesByPath(all: readonly Kustomization[]): ReadonlyMap<string, ReadonlySet<string | undefined>> {
  const byFolder = new Map(all.map((one) => [one.folder, one]));
  const included = new Set(all.flatMap(({ resources }) => resources));
  const found = new Map<string, Set<string | undefined>>();
  const pending = all.filter(({ folder }) => !included.has(folder));
  for (const { resources, namespace } of pending) {
    for (const path of resources) {
      const known = found.get(path) ?? new Set();
      if (known.has(namespace)) continue;
      found.set(path, known.add(namespace));
      const inner = byFolder.get(path);
      if (inner !== undefined) pending.push({ ...inner, namespace: namespace ?? inner.namespace });
    }
  }
  return found;
}

function fieldOf(node: SourceNode | undefined, name: string): SourceNode | undefined {
  return node?.type === 'map' ? node.entries.find(({ key }) => key === name)?.value : undefined;
}
