import { HIDDEN, PATH_FORM } from '../secrets/misplaced-secret';
import { BashSource } from './bash-source';
import source from './prelude.sh';

const BASH = new BashSource(source);

/** The functions of the prelude, each with those that it calls. A script may have its own `print_progress`. */
const DEPENDENCIES = {
  ask_yes_no: ['read_answer'],
  ask_to_type: ['read_answer'],
  take_lock: [],
  with_progress: ['repeat_progress', 'end_progress'],
  print_progress: [],
  runbook_command: [],
  show_path: [],
  shorten_errors: [],
  is_same_ca: [],
  ignore_login_proxy: [],
  with_login_proxy: [],
  finish_packages: [],
} as const;

/** Defines functions of `prelude.sh`. */
export function prelude(...names: readonly (keyof typeof DEPENDENCIES)[]): string {
  const needed = new Set(names.flatMap((name) => [...DEPENDENCIES[name], name]));
  return [...needed].map((name) => BASH.definition(name, { hidden: HIDDEN, path_form: PATH_FORM.source })).join('\n');
}

/** The command with which a shell on a host begins. Afterwards only `with_login_proxy` uses the proxy of the login. */
export const IGNORE_LOGIN_PROXY = BASH.body('ignore_login_proxy');

/** One way in which a script fails. */
export interface Failure {
  /** The name of the function. @default 'fail' */
  readonly name?: string;
  /** Printed before the message. Shell variables in it are expanded. @default - nothing */
  readonly prefix?: string;
  /** The exit code. @default 1 */
  readonly code?: number;
}

/** Defines a function that prints its arguments to standard error, and exits. It also works in a POSIX shell. */
export function defineFail({ name = 'fail', prefix = '', code = 1 }: Failure = {}): string {
  return BASH.definition('fail', { prefix, code }).replace('fail', name);
}
