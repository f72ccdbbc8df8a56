import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { removeUnusedFunctions } from '../../../lib/runbooks/script/link';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { scriptsOf, SHAPES } from '../../runbooks/every-plan';
import { HOST_BLOCK, hostBlocks } from '../../runbooks/host-blocks';
import { freshFolder } from '../../support/folders';
import { sampleOf } from '../../support/seed';

const NO_FINDINGS = { code: 0, stdout: '', stderr: '' };

/** Lines with an intended finding that appears only in an assembled script. */
const INTENDED = {
  // pgrep fails while etcd is stopped, and `export` is meant to hide that.
  SC2155: /^export PATH=.*\$\(pgrep /gm,
  // status.sh does not call these functions on hosts without etcd, or without Kubernetes.
  SC2317: /^ *(?:is_uniform|prevent_bootstrap|has_problem_before|unblock_or)\(\) /gm,
  // new_address is emptied only for one call.
  SC2030: /^dead_address=\$\(new_address= /gm,
  SC2031: /^if \[ -n "\$new_address" \] && ! grep /gm,
};

function markIntendedLines(code: string): string {
  return Object.entries(INTENDED).reduce(
    (text, [id, line]) => text.replace(line, `# shellcheck disable=${id}\n$&`),
    code,
  );
}

/** The distinct blocks that run on hosts, each with the variables that its script sends along, and the functions that it calls. */
function hostPrograms(scripts: readonly string[]): readonly string[] {
  const seen = new Set<string>();
  return scripts.flatMap((script) => {
    const lists = [...script.matchAll(/\bshared=(?:'|"\$shared )([\w ]+)/g)];
    const sent = new Set(['host', 'address', ...lists.flatMap(([, names]) => names!.split(' '))]);
    const functions = [...script.matchAll(HOST_BLOCK)].find((match) => match[2] === 'FUNCTIONS')?.[3] ?? '';
    const blocks = hostBlocks(script).filter((block) => block !== functions);
    return blocks.flatMap((block) => {
      const code = removeUnusedFunctions(functions + block, [functions]);
      const used = [...new Set(code.match(/\w+/g))].filter((word) => sent.has(word));
      // Most programs differ only in how they combine the same lines.
      const traits = [`${used.toSorted().join()}\n${block}`, ...code.split('\n')];
      if (traits.every((trait) => seen.has(trait))) return [];
      for (const trait of traits) seen.add(trait);
      // With a constant value, shellcheck would not ask for quotes.
      const variables = used.map((name) => `${name}=$1\n`).join('');
      return `#!/usr/bin/env bash\nset -euo pipefail\n${variables}main() {\n${markIntendedLines(code)}}\nmain\n`;
    });
  });
}

/** The distinct programs that run on the operator's machine. To shellcheck, host blocks and translations are only strings. */
function operatorPrograms(scripts: readonly string[]): readonly string[] {
  const programs = scripts.map((script) =>
    markIntendedLines(script)
      .replace(HOST_BLOCK, '$1$2')
      .replace(/^plan=\w+$/m, 'plan=0')
      .replace(/^ *'[^'\n]*'\) printf '%s\\n' '[^'\n]*' ;;\n/gm, ''),
  );
  return [...new Set(programs)];
}

describeConformance('the runbook scripts', { judges: ['shellcheck'] }, () => {
  const folder = freshFolder();

  function shellcheck(programs: readonly string[], excluded: readonly string[]): ReturnType<typeof run> {
    const files = programs.map((program, i) => {
      const file = join(folder(), `${i}.sh`);
      writeFileSync(file, program);
      return file;
    });
    // SC2043: a list that the library writes may have one name.
    return run(judge('shellcheck'), [`--exclude=${['SC2043', ...excluded].join()}`, ...files]);
  }

  // Unused shared variables and functions; code for an inner shell; cd under `set -e`; sed where bash would do.
  const EXCLUDED_ON_HOSTS = ['SC2034', 'SC2317', 'SC2016', 'SC2164', 'SC2001'];

  const checked = new Set<string>();
  test.each(sampleOf(Object.entries(SHAPES)))('%s: shellcheck finds nothing', async (_, shape) => {
    const programs = operatorPrograms(scriptsOf(shape)).filter((program) => !checked.has(program));
    for (const program of programs) checked.add(program);
    expect(await shellcheck(programs, [])).toEqual(NO_FINDINGS);
  });

  test('the commands that run on hosts are valid, too', async () => {
    const programs = hostPrograms(Object.values(SHAPES).flatMap(scriptsOf));
    expect(programs.length).toBeGreaterThan(30);
    expect(await shellcheck(programs, EXCLUDED_ON_HOSTS)).toEqual(NO_FINDINGS);
  });

  test.each([
    ['ls $sent', ['SC2086']],
    ['ls "$kept"', ['SC2154']],
    ['ls "$sent"', null],
    ['list', ['SC2154']],
    ['folder=/; list', null],
  ])('%s on a host has the findings %j', async (command, codes) => {
    const functions = `read << 'FUNCTIONS'\nlist() { ls "$folder"; }\nFUNCTIONS\n`;
    const script = `shared='sent'\nsent=a kept=b\n${functions}on "$1" << 'HOST'\n${command}\nHOST\n`;
    const { stdout } = await shellcheck(hostPrograms([script]), EXCLUDED_ON_HOSTS);
    expect(stdout.match(/SC\d+(?= \()/g)).toEqual(codes);
  });
});
