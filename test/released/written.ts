// What is compared of a program's output: test/released/COMMIT/written/PROGRAM/.
import { createHash } from 'node:crypto';

/** What scripts/run-programs.cjs notes of a program. */
export interface Outcome {
  /** What it printed to stdout. */
  readonly printed: string;
  /** The codes of the error that ended it, or the error. Empty when it came to its end. */
  readonly error: string;
  /** The files that it wrote: path, mode, text. */
  readonly files: readonly (readonly [string, number, string])[];
}

/** Texts by their names: `stdout`, `error`, or a path with its mode, unless that is 644. */
export type Written = ReadonlyMap<string, string>;

/** What is compared of an outcome. */
export function writtenOf({ printed, error, files }: Outcome): Written {
  const parts = files.flatMap(([path, mode, text]) => {
    const name = mode === 0o644 ? path : `${path} ${mode.toString(8)}`;
    const { rest, hostFiles } = takeHostFiles(path, text);
    return [
      [name, comparedText(path, rest)] as const,
      ...hostFiles.map(([file, content]) => [`${path}.files${file}`, comparedText(file, content)] as const),
    ];
  });
  return new Map([
    ...(error === '' ? [] : [['error', `${error}\n`] as const]),
    ...(printed === '' ? [] : [['stdout', withoutWords(printed)] as const]),
    ...parts,
  ]);
}

/** How each kind of machine config holds the files of a host: what precedes a text, with the path in it, and then the text. */
const HOST_FILES: readonly (readonly [config: RegExp, file: RegExp, decode: (text: string) => string])[] = [
  [
    /\.bu$/,
    /^( {4}- path: (\S+)\n(?: {6}.*\n){1,6}? {8}inline: \|\n)((?: {10}.*\n|\n)+)/gm,
    (text) => text.replace(/^ {10}/gm, ''),
  ],
  [
    /\.ign$/,
    /("path":"([^"]+)"[^{}]*\{[^{}]*"source":"data:;base64,)([\w+/=]+)(?=")/g,
    (text) => Buffer.from(text, 'base64').toString(),
  ],
  [
    /\/install\.sh$/,
    /^( {2}put_text (\/\S+) \S+ \S+ \S+ )'((?:[^']|'\\'')*)'$/gm,
    (text) => text.replaceAll("'\\''", "'"),
  ],
];

/** Takes the long files out of a machine config. Most hosts have the same ones, which are then stored once. */
function takeHostFiles(path: string, text: string) {
  const hostFiles: [string, string][] = [];
  const form = HOST_FILES.find(([config]) => config.test(path));
  if (form === undefined) return { rest: text, hostFiles };
  const [, pattern, decode] = form;
  const rest = text.replace(pattern, (whole, opening: string, file: string, encoded: string) => {
    const content = decode(encoded);
    if (content.split('\n').length < 15) return whole;
    hostFiles.push([file, content]);
    return opening;
  });
  // An installer ends with functions that are the same for all hosts.
  const [config = '', functions] = rest.includes('\nput_files() {') ? rest.split(/^(?=fail\(\) \{$)/m) : [rest];
  if (functions !== undefined) hostFiles.push(['/functions', rest.slice(config.length)]);
  return { rest: config, hostFiles };
}

/** The library's own programs and pages, which any release may rewrite. scripts.ts checks the flags of those that people run. */
const OWN_FILES = /(?:^|\/)(?:apply|bootstrap|prepare-hypervisor|init|join|mark-nodes|scale-masters)\.sh$|\/BOOT\.md$/;
/** The same for the script of a container. Its settings are in the container's variables, which are compared. */
const OWN_COMMANDS = /^( +)- -c\n\1- \|-?\n((?:\1 .*\n|\n)+)/gm;

/** A plan may list a file only if it has changed, and the digest tells that. */
const digestOf = (text: string): string => `own text ${createHash('sha256').update(text).digest('hex').slice(0, 12)}`;

/** An installer's header, its functions, and the lines that group its commands. */
const INSTALLER_CODE = [
  /^[^]*?\n(?=export http_proxy=|packages=\()/,
  /(?<=\ndisabled_units=.*\n)[^]*?^set_up_(?:accounts|host)\(\) \{\n/m,
  /^\}\n\n# shellcheck disable=SC2016,SC1003 .*\n\w+\(\) \{\n|^ {2}(?:set_up_accounts|put_sudo_rules)\n/gm,
];
/** The commands and arguments with which an installer tracks what it delivers. */
const INSTALLER_TRACKING =
  /^ {2}(?::|record_(?:user|grants) .*|retire_users_except.*)\n|(?<=^ {2}put_download .*) \/etc\/kvorum\/installer\/\S+$/gm;

/** Reduces an installer to a digest and what it delivers. Otherwise a new line of code would hide all later differences. */
export function withoutInstallerCode(name: string, text: string): string {
  if (name.endsWith('/install.sh.files/functions')) return digestOf(text);
  if (!text.includes('\nput_files() {')) return text;
  const delivered = [...INSTALLER_CODE, INSTALLER_TRACKING].reduce((rest, code) => rest.replace(code, ''), text);
  return `${digestOf(text)}\n${delivered}`;
}

function comparedText(path: string, text: string): string {
  if (text.trim() === '') return '(empty)\n';
  // No plan lists a runbook. What the lock has of a cluster has tests of its own.
  if (/\/runbooks\/|\/(shape|plan)\.json$/.test(path)) return '';
  if (OWN_FILES.test(path)) return `${digestOf(text)}\n`;
  if (path.endsWith('.k8s.yaml')) {
    return text.replace(OWN_COMMANDS, (_, indent, script) => `${indent}- -c\n${indent}- ${digestOf(script)}\n`);
  }
  // Digests and lists of all files: what pipelines read is the form.
  if (path.endsWith('/report.json')) return `${fieldsOf(JSON.parse(text)).join('\n')}\n`;
  return text;
}

/** The fields of a value, each with its type. */
function fieldsOf(value: unknown, at = ''): readonly string[] {
  if (typeof value !== 'object' || value === null) return [`${at}: ${typeof value}`];
  const inner = Array.isArray(value)
    ? value.flatMap((item) => fieldsOf(item, `${at}[]`))
    : Object.entries(value).flatMap(([key, item]) => fieldsOf(item, `${at}.${key}`));
  return [...new Set(inner)].sort();
}

/** Wording is no part of what is promised: of a message, the code stays. */
function withoutWords(printed: string): string {
  return printed.replace(/(\bKV\d{4})(?: \[[^\]\n]*\])?: .*(?:\n {2}(?:prop|given|allowed|change): .*)*/g, '$1: ...');
}
