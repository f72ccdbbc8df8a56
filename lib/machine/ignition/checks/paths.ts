import type { Path } from '../../report/path';
import { pathProblem } from '../../syntax/node-path';
import type { CheckContext } from '../check-context';
import * as rules from '../rules';

/** Reports a host path that is not absolute and normalized. */
export function addPathProblem(context: CheckContext, at: Path, path: string): void {
  context.addProblem(pathProblem(path), at, rules.NO_PATH, rules.RELATIVE_PATH, rules.DIRTY_PATH);
}
