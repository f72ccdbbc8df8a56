import type { IConstruct } from 'constructs';

import type { KvorumError } from './error';

/** Maps a property of a descendant construct to the prop in the program that sets it. */
export interface GivenProp {
  /** The descendant's path, relative to the construct that received the props. */
  readonly construct: string;
  /** The descendant's property. Nested properties have the same names in the prop. */
  readonly property: string;
  /** The prop. */
  readonly prop: string;
}

interface Known {
  readonly props: Readonly<Record<string, unknown>>;
  readonly given: readonly GivenProp[];
}

const known = new WeakMap<IConstruct, Known>();

/**
 * Records where a construct passes its props, so that errors in its descendants can name the prop in the program.
 *
 * @param props The props from the program. Other values come from the library and have no prop.
 * @param given The mappings, most specific first.
 */
export function rememberProps(
  scope: IConstruct,
  props: Readonly<Record<string, unknown>>,
  given: readonly GivenProp[],
): void {
  known.set(scope, { props, given });
}

/** Adds the name of the program's prop to an error, if it differs from the name of the property. */
export function withProp(root: IConstruct, error: KvorumError): KvorumError {
  let scope: IConstruct | undefined = root;
  const steps = error.path
    .slice(root.node.path.length)
    .split('/')
    .filter((step) => step !== '');
  for (;;) {
    const found = known.get(scope);
    const prop = found && propOf(found, steps.join('/'), error.property);
    if (prop !== undefined) return error._about(prop);
    const step = steps.shift();
    scope = step === undefined ? undefined : scope.node.tryFindChild(step);
    if (scope === undefined) return error;
  }
}

function propOf({ props, given }: Known, construct: string, property: string): string | undefined {
  for (const origin of given) {
    if (origin.construct !== construct || !isPartOfProperty(property, origin.property)) continue;
    const rest = property.slice(origin.property.length).replace(/^\./, '');
    const joint = rest === '' || rest.startsWith('[') ? '' : '.';
    const prop = `${origin.prop}${joint}${rest}`;
    if (isGiven(props, prop)) return prop;
  }
  return undefined;
}

function isPartOfProperty(property: string, whole: string): boolean {
  return whole === '' || property === whole || [`${whole}.`, `${whole}[`].some((start) => property.startsWith(start));
}

function isGiven(props: unknown, path: string): boolean {
  let at = props;
  for (const key of path.match(/[^.[\]]+/g) ?? []) {
    if (typeof at !== 'object' || at === null || !Object.hasOwn(at, key)) return false;
    at = (at as Readonly<Record<string, unknown>>)[key];
  }
  return true;
}
