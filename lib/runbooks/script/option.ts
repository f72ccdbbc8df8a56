import { quoteBashWord } from '../../core/output/bash-word';
import type { RunbookCluster } from '../cluster';
import type { RunbookText } from '../text';
import { text } from '../text';

/** A script option, in addition to those that all scripts have. */
export interface ScriptOption {
  /** Its name: `dead` is `--dead`. */
  readonly name: string;
  /**
   * The shell variable that holds it.
   *
   * @default - its name
   */
  readonly variable?: string;
  /**
   * - `master`: the name of one of the masters.
   * - `masters`: comma-separated master names.
   * - `host`: one of `hosts`.
   * - `names`: comma-separated names from `hosts`.
   * - `address`: a host address.
   * - `file`: an existing file.
   * - `folder`: an existing folder.
   * - `time`: a time such as `2026-03-01 10:00`, or anything else that GNU date parses, stored as seconds since 1970.
   * - `word`: letters, digits and . _ - only.
   * - `flag`: takes no value. Its variable is `yes` if it is given.
   */
  readonly type: 'master' | 'masters' | 'host' | 'names' | 'address' | 'file' | 'folder' | 'time' | 'word' | 'flag';
  /**
   * The names that a `host` or `names` option accepts.
   *
   * @default - none
   */
  readonly hosts?: readonly string[];
  /** One line for the help. */
  readonly help: RunbookText;
  /**
   * Its default value, as a shell expression.
   *
   * @default - it is required
   */
  readonly otherwise?: string;
  /**
   * What to do if the file of a `file` option cannot be read.
   *
   * @default - the error only names the file
   */
  readonly ifUnreadable?: string;
}

/**
 * Work that was done after this time is not repeated. Checks pass it to hosts as the variable `age`, in seconds, because their
 * clocks may differ.
 */
export const SINCE: ScriptOption = {
  name: 'since',
  type: 'time',
  help: text(
    'do not repeat work that was done after this time (default: the start of this run, or of the unfinished one that it resumes)',
  ),
  otherwise: '$(start_of_run)',
};

/** The shell variable that holds an option. */
export function variableOf({ name, variable = name }: ScriptOption): string {
  return variable;
}

/** The branch of the script's `case` that reads an option. */
export function branchOf(option: ScriptOption): string {
  const variable = variableOf(option);
  return option.type === 'flag'
    ? `--${option.name}) ${variable}=yes ;;`
    : `--${option.name}) value "$@" && ${variable}=$2 && shift ;;`;
}

/** Code that sets an option's default, and rejects a value of the wrong type. */
export function checkOf(option: ScriptOption, { arbiter }: RunbookCluster): readonly string[] {
  // The arbiter is last in the list, and is not a master.
  const masters = arbiter === undefined ? '$masters' : `\${masters% ${arbiter}}`;
  const { name, type, otherwise, ifUnreadable } = option;
  const advice = ifUnreadable === undefined ? '' : quoteBashWord(`. ${ifUnreadable}`);
  const variable = variableOf(option);
  const missing =
    otherwise === undefined
      ? `if [ -z "$${variable}" ]; then refuse '--${name} is missing'; fi`
      : `if [ -z "$${variable}" ]; then ${variable}=${otherwise}; fi`;
  if (type === 'flag') return [missing];
  const known = (option.hosts ?? []).join(' ');
  const eachOf = (names: string): string =>
    `for one in \${${variable}//,/ }; do if [[ " ${names} " != *" $one "* ]]; then refuse "--${name}: $one is not one of ${names}"; fi; done`;
  const word = `if [[ ! $${variable} =~ ^[A-Za-z0-9._-]${otherwise === "''" ? '*' : '+'}$ ]]; then refuse "--${name}: only letters, digits and . _ - are allowed"; fi`;
  const checks: Readonly<Record<typeof type, string>> = {
    master: `case " ${masters}  " in *" $${variable} "*) ;; *) refuse "--${name}: $${variable} is not one of ${masters}" ;; esac`,
    masters: eachOf(masters),
    names: eachOf(known),
    address: `if [[ ! $${variable} =~ ^[a-z0-9][a-z0-9.-]*$ ]]; then refuse "--${name}: $${variable} is not an address"; fi`,
    file: [
      `if [ ! -r "$${variable}" ]; then refuse "--${name}: $(show_path "$${variable}") cannot be read"${advice}; fi`,
      `is_known "$(dirname "$${variable}")/format" || refuse "--${name}: $${variable} has a newer format than this script supports. Use the runbooks of the newer kvorum"`,
    ].join('\n'),
    folder: `if [ ! -d "$${variable}" ]; then refuse "--${name}: $(show_path "$${variable}") is not a directory"; fi`,
    time: `if [[ ! $${variable} =~ ^[0-9]+$ ]]; then ${variable}=$(parse_time "$${variable}") || refuse "--${name}: not a valid date or time"; fi`,
    word,
    host: `if [[ " ${known} " != *" $${variable} "* ]]; then refuse "--${name}: $${variable} is not one of ${known}"; fi`,
  };
  return otherwise === "''" ? [checks[type]] : [missing, checks[type]];
}
