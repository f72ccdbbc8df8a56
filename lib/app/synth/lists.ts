import type { ApiObjectProps } from 'cdk8s';
import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { listItemsOf } from '../../core/output/list-items';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, stringAt } from '../../core/schema/fields-at';

const unpacked = new WeakMap<ApiObject, readonly ApiObject[]>();

/**
 * Gives each item of a List a construct below the List, so that rules, the lock and the secret file see single objects.
 * What depends on the List then depends on its items.
 *
 * @returns Whether there was a List.
 */
export function unpackLists(objects: readonly ApiObject[]): boolean {
  const lists = objects.filter(({ kind }) => String(kind).endsWith('List'));
  for (const list of lists) {
    // A List may have been patched since an earlier synth.
    for (const { node } of unpacked.get(list) ?? []) list.node.tryRemoveChild(node.id);
    unpacked.delete(list);
    const items = listItemsOf(manifestOf(list));
    if (items?.every(hasType) === true) unpacked.set(list, createItems(list, items));
  }
  return lists.length > 0;
}

/** Whether the items of a List are written instead of it. */
export function isUnpacked(object: ApiObject): boolean {
  return unpacked.has(object);
}

/** The construct that has created an object, such as `Helm`. */
export function sourceOf(object: IConstruct): IConstruct {
  const { scope } = object.node;
  return scope === undefined || !ApiObject.isApiObject(object) ? object : sourceOf(scope);
}

/** The props keep their secrets, which rendering would replace with placeholders. */
function manifestOf(list: ApiObject): unknown {
  const { props, patches } = list as unknown as { readonly props: Fields; readonly patches: readonly unknown[] };
  if (patches.length === 0 && Array.isArray(props.items)) return props;
  try {
    return list.toJson();
  } catch {
    // The synth renders it again, and reports why that fails.
    return undefined;
  }
}

function hasType(item: Fields): boolean {
  return typeof fieldAt(item, 'kind') === 'string' && /^[^/]+(?:\/[^/]+)?$/.test(stringAt(item, 'apiVersion') ?? '');
}

function createItems(list: ApiObject, items: readonly Fields[]): readonly ApiObject[] {
  return items.map((item, i) => {
    const parts = [stringAt(item, 'metadata', 'name'), item.kind, stringAt(item, 'metadata', 'namespace')];
    const id = parts.filter(Boolean).join('-').toLowerCase();
    return new ApiObject(list, list.node.tryFindChild(id) === undefined ? id : `${id}-${i}`, item as ApiObjectProps);
  });
}
