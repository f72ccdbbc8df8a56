import type { ReportRule } from '../../report/rule';
import { modeProblem, specialBitsWarning } from '../../syntax/mode';
import { cleanPath, joinPaths } from '../../syntax/node-path';
import type { ConfigObject } from '../../value';
import { isTrue, numberOf, objectOf, objectsOf, stringValueOf } from '../../value';
import type { Check, CheckContext } from '../check-context';
import * as rules from '../rules';
import { addPathProblem } from './paths';

/** Checks the owner of a file. */
export const owner: Check<ConfigObject> = (object, context) => {
  if (numberOf(object, 'id') !== undefined && (stringValueOf(object, 'name') ?? '') !== '')
    context.add(rules.BOTH_ID_AND_NAME);
};

function mode(object: ConfigObject, context: CheckContext): void {
  const value = numberOf(object, 'mode');
  if (value === undefined) return;
  context.addProblem(modeProblem(Number(value)), ['mode'], rules.ILLEGAL_MODE);
}

function checkSpecialBits(object: ConfigObject, context: CheckContext): void {
  const value = numberOf(object, 'mode');
  if (value === undefined || context.spec > 5) return;
  const bits = Number(BigInt.asUintN(32, BigInt(value)));
  context.addProblem(specialBitsWarning(bits), ['mode'], rules.SPECIAL_BITS);
}

/** Checks a directory. */
export const directory: Check<ConfigObject> = (object, context) => {
  addPathProblem(context, ['path'], stringValueOf(object, 'path') ?? '');
  mode(object, context);
  checkSpecialBits(object, context);
};

/** Checks a file. */
export const file: Check<ConfigObject> = (object, context) => {
  directory(object, context);
  if (isTrue(object, 'overwrite') && stringValueOf(objectOf(object, 'contents'), 'source') === undefined) {
    context.add(rules.OVERWRITE_WITHOUT_SOURCE, ['overwrite']);
  }
};

/** Checks a link. */
export const link: Check<ConfigObject> = (object, context) => {
  addPathProblem(context, ['path'], stringValueOf(object, 'path') ?? '');
};

// The limit on repeated findings. A node gets one finding for each link above it, and many links may have the same
// path.
const MOST_REPEATS = 10_000;

/** Checks for conflicts between nodes. */
export const nodesOfStorage: Check<ConfigObject> = (storage, context) => {
  const links = objectsOf(storage, 'links');
  if (links.length === 0) return;
  const above = new PathsAbove(links.map((entry) => stringValueOf(entry, 'path') ?? ''));
  let repeats = MOST_REPEATS;
  const addTimes = (times: number, rule: ReportRule, list: string, i: number): void => {
    if (times === 0) return;
    const more = Math.min(times - 1, repeats);
    repeats -= more;
    for (let n = 0; n <= more; n++) context.add(rule, [list, i]);
  };
  const under = (list: 'directories' | 'files', rule: ReportRule): void => {
    objectsOf(storage, list).forEach((node, i) =>
      addTimes(above.count(stringValueOf(node, 'path') ?? ''), rule, list, i),
    );
  };
  under('directories', rules.DIRECTORY_UNDER_LINK);
  under('files', rules.FILE_UNDER_LINK);
  const directories = new Map<string, number>();
  for (const node of objectsOf(storage, 'directories')) {
    const path = stringValueOf(node, 'path') ?? '';
    directories.set(path, (directories.get(path) ?? 0) + 1);
  }
  links.forEach((node, i) => {
    const path = stringValueOf(node, 'path') ?? '';
    addTimes(above.count(path), rules.LINK_UNDER_LINK, 'links', i);
    const target = stringValueOf(node, 'target') ?? '';
    if (target === '' && context.spec >= 3) return context.add(rules.LINK_WITHOUT_TARGET, ['links', i, 'target']);
    if (!isTrue(node, 'hard')) return;
    const clean = cleanPath(target);
    const absolute = clean.startsWith('/') ? clean : joinPaths(path, target);
    addTimes(directories.get(absolute) ?? 0, rules.HARD_LINK_TO_DIRECTORY, 'links', i);
    for (const kind of ['user', 'group']) {
      const its = objectOf(node, kind);
      for (const name of ['id', 'name']) {
        if (its?.[name] !== undefined) context.add(rules.HARD_LINK_OWNER, ['links', i, kind, name]);
      }
    }
  });
};

/** Counts how many of a set of paths are above a given path, by string comparison only. */
class PathsAbove {
  private readonly paths = new Map<string, number>();
  private readonly lengths = new Set<number>();

  public constructor(paths: readonly string[]) {
    for (const path of paths) {
      this.paths.set(path, (this.paths.get(path) ?? 0) + 1);
      this.lengths.add(path.length);
    }
  }

  public count(path: string): number {
    let count = 0;
    for (let at = path.indexOf('/'); at >= 0; at = path.indexOf('/', at + 1)) {
      if (this.lengths.has(at)) count += this.paths.get(path.slice(0, at)) ?? 0;
    }
    return count;
  }
}
