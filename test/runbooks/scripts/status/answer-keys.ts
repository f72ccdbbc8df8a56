/** Finds the answer keys in the text of a status.sh. A key that no host prints reads as "no problem", so a typo would hide a finding. */
import { HOST_BLOCK, hostBlocks } from '../../host-blocks';

const PROGRAMS = [
  ...['etcd', 'kubelet', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'],
  ...['haproxy', 'keepalived'],
];
/** A key about a program ends with its name, with a shell variable, or, in awk, with the hyphen. */
const PROGRAM_SUFFIX = new RegExp(`-(?:${PROGRAMS.join('|')}|\\$\\w+)?$`);

/** The ways to read an answer. The group has one key, or several with spaces between them. */
const READS = [
  /\$\{answers\[\S+ ([^\]$][^\]]*)\]/g,
  /(?<![{\w])has_failed "?(\w[\w$-]*)/g,
  /\blines_of "[^"]+" ["']?([\w-]+)/g,
  /\b(?:grep|sed) (?:-\w+ )*["'](?:s?\/)?\^?([\w-]+) (?=.*(?:\$work|\$answer_file|\$\{compared))/g,
  /\breport_difference .* "\^([\w-]+) /g,
  /\$1 [!=]= "([\w-]+)"/g,
  /\bcolumns=\(([^)]+)\)/g,
  /\bfor key in ([^;]+);/g,
];

/** The ways in which code on a host prints one. */
const PRINTS = [
  /\b(?:echo|print|count)[ (]["']([a-z-]+(?:(?<=-)\$\w+)?)/g,
  /(?<=printf '%s\\n'.*) ["']([a-z][\w$-]*) /g,
  /(?<=printf '%s %s\\n'.*) ([a-z-]+) "/g,
  /-printf '([a-z-]+) /g,
  /(?<=\bsed .*)[/#]([a-z-]+)(?: [&/$]|\/')/g,
  /\b(?:request|post|ask_for_rights|ask_for_metadata|try|list|print_digests) "?([a-z-]+)/g,
  // The templates of kubectl.
  /(?:^|\})([a-z-]+)(?= ?\{| yes$)/gm,
];

/** The answers that the operator's side of the script adds. */
const ADDITIONS = [/printf '\\n([a-z-]+) /g, /(?<!\{)answers\[\S+ ([a-z-]+)\]=/g];

/** The keys that a script's verdicts read. */
export function keysRead(script: string): readonly string[] {
  return findKeys(script.replace(HOST_BLOCK, ''), READS);
}

/** The keys that a script's questions can produce. */
export function keysProduced(script: string): readonly string[] {
  return [...findKeys(hostBlocks(script).join(''), PRINTS), ...findKeys(script, ADDITIONS)];
}

function findKeys(bash: string, patterns: readonly RegExp[]): readonly string[] {
  const code = bash.replace(/^ *#.*/gm, '');
  const keys = patterns.flatMap((pattern) => [...code.matchAll(pattern)].flatMap((match) => match[1]!.split(' ')));
  return [...new Set(keys.map((key) => key.replace(PROGRAM_SUFFIX, '-PROGRAM')))];
}
