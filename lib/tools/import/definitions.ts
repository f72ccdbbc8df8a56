import { basename, dirname, resolve } from 'node:path';

import { quoteBashWord } from '../../core/output/bash-word';
import type { InputFile } from '../../existing/input-files';
import type { Inventory } from '../../existing/inventory';
import { withoutRepeats } from '../../existing/repeated-objects';
import type { SourceObject } from '../../existing/source-object';
import { SourceText } from '../../existing/source-text';
import { readDocuments } from '../../yaml/kubernetes/documents';
import type { SourceNode } from '../../yaml/kubernetes/node';

/** A definition that is not imported, because the input has a different definition of the same object. */
export interface Rival {
  readonly object: SourceObject;
  readonly taken: SourceObject;
  /** Why the other one was taken, and how to import this one. */
  readonly reason: string;
}

/**
 * Keeps only the first definition of each object in an inventory. A Kustomize patch is a partial object, so it never
 * displaces a whole one.
 */
export function keepOneDefinition(inventory: Inventory, files: readonly InputFile[]): readonly Rival[] {
  const patches = new Map(files.flatMap(patchesIn));
  const overlayOf = (object: SourceObject): string | undefined => patches.get(resolve(inputOf(object).name));
  const { unique, problems } = withoutRepeats([
    ...inventory.objects.filter((object) => overlayOf(object) === undefined),
    ...inventory.objects.filter((object) => overlayOf(object) !== undefined),
  ]);
  inventory.keepOnly(unique);
  return problems.map(({ object, first: taken }) => {
    const overlay = overlayOf(object);
    const advice =
      overlay !== undefined
        ? `This one is a patch; to import its result: kubectl kustomize ${quoteBashWord(overlay)} | kvorum import -`
        : inputOf(object) === inputOf(taken)
          ? 'It comes first; to import this one, remove that one from the file'
          : 'It was read first; to import this one, name its file or folder before the others';
    return { object, taken, reason: `the program has the definition at ${placeOf(taken)}. ${advice}` };
  });
}

/** The input file, even for an object inside a Secret or a ConfigMap. */
export function inputOf({ file }: SourceObject): InputFile {
  return (file.outer?.file ?? file).input;
}

/** `file:line` in the input file. */
export function placeOf({ file: { outer }, place }: SourceObject): string {
  return outer === undefined ? place : `${outer.file.name}:${outer.file.lineOf(outer.span.start)}`;
}

/** The paths that a kustomization names as patches, each with its folder. Many have no apiVersion, and so are not objects. */
function patchesIn(file: InputFile): readonly (readonly [path: string, folder: string])[] {
  if (!/^(?:kustomization\.ya?ml|Kustomization)$/.test(basename(file.name))) return [];
  const root = readDocuments(new SourceText(file).text).find((document) => document.root?.type === 'map')?.root;
  const folder = dirname(file.name);
  return ['patches', 'patchesStrategicMerge'].flatMap((key) => {
    const list = childNode(root, key);
    return (list?.type === 'list' ? list.items : []).flatMap((item) => {
      const path = childNode(item, 'path') ?? item;
      return path.type === 'scalar' ? [[resolve(folder, String(path.value)), folder] as const] : [];
    });
  });
}

function childNode(node: SourceNode | undefined, name: string): SourceNode | undefined {
  return node?.type === 'map' ? node.entries.find(({ key }) => key === name)?.value : undefined;
}
