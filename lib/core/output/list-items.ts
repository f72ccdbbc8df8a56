import type { Fields } from '../schema/fields-at';
import { fieldAt, fieldsAt, stringAt } from '../schema/fields-at';
import { isPlain } from '../schema/type-guards';
import { HOOK } from './helm-hooks';

/** The objects of a `List`, or of a typed one such as `ConfigMapList`. Undefined for any other manifest. */
export function listItemsOf(manifest: unknown): readonly Fields[] | undefined {
  const kind = stringAt(manifest, 'kind') ?? '';
  // A template that loops over nothing leaves `items` empty.
  const items = fieldAt(manifest, 'items') ?? (kind === 'List' ? [] : undefined);
  if (!kind.endsWith('List') || !Array.isArray(items) || !items.every(isPlain)) return undefined;
  const type = kind === 'List' ? {} : { apiVersion: fieldAt(manifest, 'apiVersion'), kind: kind.replace(/List$/, '') };
  const hook = stringAt(manifest, 'metadata', 'annotations', HOOK);
  return items.flatMap((item) => {
    const typed = { ...type, ...item };
    const object = hook === undefined ? typed : asHook(typed, hook);
    return listItemsOf(object) ?? [object];
  });
}

/** Helm reads the annotation of the document, so it applies to every item. */
function asHook(item: Fields, hook: string): Fields {
  const annotations = { ...fieldsAt(item, 'metadata', 'annotations'), [HOOK]: hook };
  return { ...item, metadata: { ...fieldsAt(item, 'metadata'), annotations } };
}
