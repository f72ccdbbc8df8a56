import { throwIfProblems } from '../core/errors/diagnostic';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import type { RunbookFile } from '../runbooks/file';
import type { Plan } from '../runbooks/plan';
import type { Refusal } from '../runbooks/refusal';
import { isRefusal } from '../runbooks/refusal';
import type { ClusterLogin } from '../topology/login';
import { LOGIN, LOGIN_FILE, renderLogin } from '../topology/login';
import type { ClusterShape } from './cluster-shape';

/** The files of a plan. Empty for a refusal. */
export function filesOf(plan: Plan | Refusal): readonly RunbookFile[] {
  return isRefusal(plan) ? [] : plan.files();
}

/** The runbooks of a cluster: a script and two documents for each supported operation, and the status script. */
export function runbooksOf(shape: ClusterShape): readonly RunbookFile[] {
  return shape._runbooks().runbooks.files();
}

/**
 * The file that tells the runbooks in its folder how to log in, for example those of an external etcd.
 *
 * @throws KV1201, KV1203 and the other schema errors for an invalid login.
 */
export function loginFileOf(login: ClusterLogin): RunbookFile {
  throwIfProblems('loginFileOf', checkSchema(LOGIN, login, 'login', ANY_TARGET));
  // Runbooks find a host's login by its name.
  const content = renderLogin(login, () => []);
  return { name: LOGIN_FILE, text: () => content };
}
