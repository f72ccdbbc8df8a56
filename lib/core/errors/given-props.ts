import type { IConstruct } from 'constructs';

import type { KvorumError } from './error';

/** By which prop of a program a construct below another one has a property. */
export interface GivenProp {
  /** The construct, by its path below the one whose props these are. */
  readonly construct: string;
  /** The property there. Those inside of it have the same names in the prop. */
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
 * Remembers where the props of a construct go, so that errors of the constructs below it can name what the program says.
 *
 * @param props What the program gave. Values that are not in it are the library's own, and have no prop.
 * @param given The more specific ones first.
 */
export function rememberProps(
  scope: IConstruct,
  props: Readonly<Record<string, unknown>>,
  given: readonly GivenProp[],
): void {
  known.set(scope, { props, given });
}

/** An error with the prop of the program that it is about, where that has another name. */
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
    if (origin.construct !== construct || !isWithin(property, origin.property)) continue;
    const rest = property.slice(origin.property.length).replace(/^\./, '');
    const joint = rest === '' || rest.startsWith('[') ? '' : '.';
    const prop = `${origin.prop}${joint}${rest}`;
    if (isGiven(props, prop)) return prop;
  }
  return undefined;
}

function isWithin(property: string, whole: string): boolean {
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
