/** Code for the operator's machine must work with the BSD tools of macOS. Code for hosts may use GNU tools. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { BashSource } from '../../../lib/core/output/bash-source';
import { SSH_FUNCTIONS } from '../../../lib/runbooks/script/ssh';
import { pathsBelow } from '../../support/folders';
import { scriptsOf, SHAPES } from '../every-plan';
import { HOST_BLOCK } from '../host-blocks';

const LIB = join(__dirname, '../../../lib');
const GNU_ONLY: readonly (readonly [example: string, pattern: RegExp])[] = [
  ['#!/bin/bash', /^#!\/bin\/bash/],
  [
    'x=$(sha256sum f)',
    /(?:^|[|;&({]|\b(?:then|do|if|else)) *(?:timeout|flock|sha\d+sum|md5sum|tac|nproc|numfmt|getent|setsid|shuf|realpath) /,
  ],
  ['sed -i s/a/b/ f', /\bsed (?:-\w+ )*-(?:[a-zE]*[iz]\b|-\w)/],
  ["sed '1{/a/d}'", /\bsed [^|]*'[^']*\{[^'}]*[a-z/]\}'/],
  ["sed 's/a\\|b//'", /\bsed (?:-[ne] )*'[^']*\\[|+?sSwb]/],
  ['date +%s -d now', /\bdate [^|;)]*(?<= )(?:-d|--\w)|%N\b/],
  ['stat -c %s f', /\bstat -(?:c|-)/],
  ['find . -printf %p', /\bfind .* -(?:printf|regextype|readable)\b/],
  ['readlink -f f', /\breadlink -[fem]/],
  ['base64 -w 0', /\bbase64 (?:-w|(?:-d )?["$/])/],
  ['head -n -1', /\bhead -[nc] ?-/],
  ['tar --transform=x', /\btar .*--(?:transform|wildcards|sort|mtime|warning|occurrence|ignore-failed)/],
  ['grep -oP x', /\bgrep (?:-\w+ )*-\w*P/],
  [
    'mv -T a b',
    /\b(?:cp|mv|ln) -\w*[Tt]\b|\b(?:cp|mv|ln|rm|mkdir|mktemp|cut|du|df|wc|xargs) (?:-\w+ )*--\w|\bxargs -d/,
  ],
  // BSD wc pads its numbers.
  ['case $(wc -l < f) in', /case "?\$\(wc |\bwc [^)]*\)"? !?= /],
];

/** Lines with a fallback say so, or look for the program. `$(at HOST ...)` prints a command for a host. */
function gnuOnlyLines(script: string): readonly string[] {
  return script
    .replace(HOST_BLOCK, '')
    .replace(/if command -v flock .*then\n.*/, '')
    .split('\n')
    .filter((line) => !/^ *#(?!!)|GNU only, with a fallback|command -v |in_time=\(timeout /.test(line))
    .map((line) => line.replace(/\bat "\$.*/, ''))
    .filter((line) => GNU_ONLY.some(([, pattern]) => pattern.test(line)));
}

test.each(GNU_ONLY)('the check finds %s, but not in code for a host', (example) => {
  expect(gnuOnlyLines(example)).toEqual([example]);
  expect(gnuOnlyLines(`on "$1" << 'HOST'\n${example}\nHOST\n`)).toEqual([]);
});

test('runbooks need no GNU tool', () => {
  expect([...new Set(Object.values(SHAPES).flatMap(scriptsOf).flatMap(gnuOnlyLines))]).toEqual([]);
});

test.each([
  'kubeadm/installer',
  'libvirt/scripts',
  'libvirt/runbooks',
  'terraform',
  'deckhouse/dhctl',
  'runbooks/scheduled-backup',
])('the scripts in %s need no GNU tool', (folder) => {
  const forHosts = /inspect-host|on-host\/|destroy\/|grow-disks|prepare-hypervisor/;
  const files = pathsBelow(join(LIB, folder)).filter((name) => name.endsWith('.sh') && !forHosts.test(name));
  const source = files.map((name) => readFileSync(join(LIB, folder, name), 'utf8')).join('\n');
  expect(files).not.toEqual([]);
  expect(gnuOnlyLines(source.replace(/^# \w+.*: runs on .*\n(?:#.*\n)*\w+\(\) \{\n[^]*?^\}/gm, ''))).toEqual([]);
});

describe('without `timeout`', () => {
  const run = (command: string) =>
    spawnSync(
      'bash',
      ['-c', `set -euo pipefail; path=$PATH PATH=/none\n${SSH_FUNCTIONS}\nPATH=$path; type -t timeout; ${command}`],
      {
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'pipe'],
      },
    );

  test('a command keeps its streams and its exit code', () => {
    const outcome = run("echo in | timeout 600 sh -c 'cat; echo error >&2; exit 7' | cat");
    expect(outcome).toMatchObject({ status: 7, stdout: 'function\nin\n', stderr: 'error\n' });
  });

  test('a hung command is ended, with its children', () => {
    const outcome = run('x=$(timeout 0.2 sh -c "(sleep 20; echo survived >&2) & wait" | cat)');
    expect(outcome).toMatchObject({ status: 124, stdout: 'function\n', stderr: '' });
  });
});

test.each([
  ['2026-03-01', '-j 2026-03-01 00:00:00'],
  ['2026-03-01T10:30Z', '-ju 2026-03-01 10:30:00'],
])('BSD date gets the time %s in full', (time, expected) => {
  const parse = new BashSource(readFileSync(join(LIB, 'runbooks/script/run.sh'), 'utf8')).definition('parse_time');
  const script = `date() { echo "$1 $4"; }\n${parse}\nparse_time ${time}`;
  expect(spawnSync('bash', ['-c', script], { encoding: 'utf8' }).stdout).toBe(`${expected}\n`);
});
