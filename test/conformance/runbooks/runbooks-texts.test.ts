import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { scriptsOf, SHAPES } from '../../runbooks/every-plan';
import { freshFolder } from '../../support/folders';
import { sampleOf } from '../../support/seed';

describeConformance('the runbook scripts', { judges: ['shellcheck'] }, () => {
  const folder = freshFolder();

  test.each(sampleOf(Object.entries(SHAPES)))('%s: shellcheck finds nothing', async (_, shape) => {
    const files = scriptsOf(shape).map((script, i) => {
      const file = join(folder(), `${i}.sh`);
      writeFileSync(file, script);
      return file;
    });
    // A list that the library writes may have one name.
    const outcome = await run(judge('shellcheck'), ['--exclude=SC2043', ...files]);
    expect(outcome).toEqual({ code: 0, stdout: '', stderr: '' });
  });

  test('the commands that run on hosts are valid, too', async () => {
    // Functions and variables that the script sends along; a list of one; sed where bash would do.
    const known = ['SC2154', 'SC2034', 'SC2317', 'SC2086', 'SC2016', 'SC2164', 'SC2043', 'SC2001'];
    const texts = Object.values(SHAPES).flatMap((shape) =>
      scriptsOf(shape).flatMap((script) =>
        [...script.matchAll(/<< 'HOST'(?: \|\| true)?\n([\s\S]*?)\nHOST$/gm)].map(([, body]) => body!),
      ),
    );
    const files = [...new Set(texts)].map((body, i) => {
      const file = join(folder(), `host-${i}.sh`);
      writeFileSync(file, `#!/usr/bin/env bash\nset -euo pipefail\nmain() {\n${body}\n}\nmain\n`);
      return file;
    });
    expect(files.length).toBeGreaterThan(30);
    expect(await run(judge('shellcheck'), [`--exclude=${known.join(',')}`, ...files])).toEqual({
      ...{ code: 0, stdout: '', stderr: '' },
    });
  });
});
