import type { IConstruct } from 'constructs';

import { isDeckhouseKind } from '../../kinds';
import type { ObjectView } from './object-view';

/** An object of a tree with the construct that it comes from. */
export interface RenderedObject<T> extends ObjectView<T> {
  readonly scope: IConstruct;
  /** Whether the library created it. Hand-written objects of its kinds are read, but not checked. */
  readonly own: boolean;
  /** The whole object. */
  readonly manifest: Readonly<Record<string, unknown>>;
  /**
   * Maps a property to its location in the program, for a group that dhctl creates from its own document.
   *
   * @default - the property itself
   */
  readonly at?: (property: string) => string;
}

/** Whether an object is hand-written although the library has a class for its kind. It is not checked against the schema. */
export function isReadOnly({ own, kind }: RenderedObject<unknown>): boolean {
  return !own && isDeckhouseKind(kind);
}

/** Whether an object has the same kind name as a Deckhouse kind but a different API group. */
export function isNamesake({ own, kind, manifest }: RenderedObject<unknown>): boolean {
  return (isDeckhouseKind(kind) || kind.endsWith('InstanceClass')) && !isOfDeckhouse({ own, manifest });
}

/** The API group of an object. */
export function groupOf(manifest: Readonly<Record<string, unknown>>): string {
  const [group = '', version] = String(manifest.apiVersion).split('/');
  return version === undefined ? '' : group;
}

/** The location of an object's property in the program. */
export function propertyAt({ at }: RenderedObject<unknown>, property: string): string {
  return at === undefined ? property : at(property);
}

/** Whether an object is in the API group of Deckhouse. */
export function isOfDeckhouse({ own, manifest }: Pick<RenderedObject<unknown>, 'own' | 'manifest'>): boolean {
  return own || groupOf(manifest) === 'deckhouse.io';
}
