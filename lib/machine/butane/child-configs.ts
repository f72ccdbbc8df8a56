import type { CheckContext } from '../ignition/check-context';
import { hasHugeNumber, readConfig, readDocument } from '../ignition/read-config';
import { TREE_MISMATCH, UNUSED_KEY } from '../ignition/rules-of-keys';
import { checkConfig } from '../ignition/validate';
import type { Path } from '../report/path';
import type { FoundInText } from '../report/report-of';
import { ScalarPlaces } from '../report/scalar-places';
import { childOf, offsetOf } from '../report/source-map';
import { rootStruct } from '../schema/dialect-struct';
import type { Spec } from '../schema/versions';
import { formatSpec, ignitionDialect } from '../schema/versions';
import { parseSemver } from '../syntax/semver';
import { encodeText } from '../text-bytes';
import type { RawNode } from '../../yaml/node';
import type { ConfigObject } from '../value';
import { objectOf, stringValueOf } from '../value';
import { BAD_CHILD, CHILD_JSON, CHILD_VERSION } from './rules';
import type { ButaneSource } from './source';

const KEY_RULES = new Set([UNUSED_KEY, TREE_MISMATCH]);

/** Returns the check for a resource at the context's current path that is itself a config for Ignition to merge. */
export function childConfigCheck(
  source: ButaneSource,
  context: CheckContext,
  compat: boolean,
): (child: ConfigObject) => void {
  return (child) => {
    const [first, second] = context.path;
    if (first !== 'ignition' || second !== 'config') return;
    const inline = stringValueOf(child, 'inline');
    if (inline === undefined || child.local !== undefined || child.source !== undefined) return;
    const path = [...context.path];
    const found = checkChildConfig(inline, path, context.spec, compat);
    const places = compat || found.length === 0 ? undefined : mapPositions(source, [...path, 'inline'], inline);
    for (const { inner, ...its } of found) {
      const offset = inner === undefined ? undefined : places?.placeOf(inner);
      context.found.push(offset === undefined ? its : { ...its, offset });
    }
  };
}

/** The findings in an inline config. */
interface FoundInside extends FoundInText {
  /** The offset in the inline config's own text. */
  readonly inner?: number;
}

function checkChildConfig(text: string, path: Path, spec: Spec, compat: boolean): readonly FoundInside[] {
  const document = readDocument(encodeText(text));
  const struct = rootStruct(ignitionDialect(spec));
  const read = document.problem === undefined ? readConfig(document, struct) : undefined;
  const problem = document.problem ?? read?.problem;
  if (problem !== undefined || read === undefined) {
    const whole = [...path, 'inline'];
    const inner = document.problem === undefined ? {} : { inner: document.problemAt };
    return [
      { rule: CHILD_JSON, path: compat ? [] : whole, message: problem!, ...inner },
      { rule: BAD_CHILD, path: whole, message: BAD_CHILD.message },
    ];
  }
  const version = parseSemver(stringValueOf(objectOf(read.config, 'ignition'), 'version') ?? '');
  if (version !== undefined && version !== formatSpec(spec)) {
    const inner = offsetOf(document.root, ['ignition', 'version']);
    return [{ rule: CHILD_VERSION, path: [...path, 'version'], message: CHILD_VERSION.message, inner }];
  }
  const found = checkConfig(read.config, struct, document, spec);
  if (compat) {
    // Upstream looks up the paths of the inner config in the outer text. It finds unused keys with a second parser,
    // which rejects numbers that do not fit in a float.
    return hasHugeNumber(document.root) ? found.filter(({ rule }) => !KEY_RULES.has(rule)) : found;
  }
  return found.map((its) => ({
    ...its,
    path: [...path, 'inline', ...its.path],
    inner: offsetOf(document.root, its.path, its.isKey),
  }));
}

/** Maps positions in an inline config to the enclosing text; undefined if no scalar at the path has that exact value. */
function mapPositions({ root, text, isTyped }: ButaneSource, path: Path, inline: string): ScalarPlaces | undefined {
  if (isTyped) return undefined;
  let node: RawNode | undefined = root;
  for (const step of path) node = node === undefined ? undefined : childOf(node, step);
  return node?.type === 'scalar' && node.value === inline ? new ScalarPlaces(node, text) : undefined;
}
