import { throwYamlError } from '../error';
import { readDocuments } from './documents';
import type { SourceNode } from './node';

/** A Kubernetes object as plain data. */
export type ManifestObject = Readonly<Record<string, unknown>>;

/**
 * The objects that kubectl finds in a manifest, with the items of each `List` in place of the list.
 *
 * @throws YamlError if a document cannot be read.
 */
export function readObjects(text: string): readonly ManifestObject[] {
  return readDocuments(text).flatMap(({ root, problem, start }) => {
    if (problem !== undefined) throwYamlError(problem.message, start + problem.offset);
    return root?.type === 'map' ? withoutLists(valueOf(root) as ManifestObject) : [];
  });
}

function withoutLists(object: ManifestObject): readonly ManifestObject[] {
  const { kind, items } = object;
  return String(kind).endsWith('List') && Array.isArray(items) ? items.flatMap(withoutLists) : [object];
}

function valueOf(node: SourceNode): unknown {
  if (node.type === 'scalar') return node.value;
  if (node.type === 'list') return node.items.map(valueOf);
  return Object.fromEntries(node.entries.map(({ key, value }) => [key, valueOf(value)]));
}
