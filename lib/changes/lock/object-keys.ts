import type { Change } from '../change';
import { FILE, kindOf, RESOURCE } from './tracked-fields';

/** Whole objects are not shown: it is said that they come or go. */
export function presence(before: unknown, after: unknown): Pick<Change, 'before' | 'after'> {
  if (before === undefined) return { after: 'new' };
  return after === undefined ? { before: 'removed' } : {};
}

export function withoutAbsent<T extends object>(values: T): T {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined)) as T;
}

/** `NodeGroup/worker spec.kubelet` is a property of an object; `StaticInstance/master-1` an object. */
export function split(key: string): readonly string[] {
  const at = key.indexOf(' ');
  return at < 0 ? [key] : [key.slice(0, at), key.slice(at + 1)];
}

/** Resources are called as Terraform calls them, and files by their paths. */
export function subjectOf(object: string): string {
  return [RESOURCE, FILE].includes(kindOf(object)) ? object.slice(object.indexOf('/') + 1) : object.replace('/', ' ');
}

export function keysOf(a: object, b: object): readonly string[] {
  return [...new Set([...Object.keys(a), ...Object.keys(b)])].sort();
}
