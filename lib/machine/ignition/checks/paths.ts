import type { Path } from '../../report/path';
import { pathProblem } from '../../syntax/node-path';
import type { CheckContext } from '../check-context';
import * as rules from '../rules';

/** Adds the fault of a path of the host: it must be absolute and normalized. */
export function addPathProblem(context: CheckContext, at: Path, path: string): void {
  context.addProblem(pathProblem(path), at, rules.NO_PATH, rules.RELATIVE_PATH, rules.DIRTY_PATH);
}
