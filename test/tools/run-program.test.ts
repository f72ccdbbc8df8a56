import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { LIBRARY_VERSION } from '../../lib/core/version';
import { planProgram } from '../../lib/tools/project/run-program';
import { freshFolder } from '../support/folders';

const folder = freshFolder();

/** Plans a program whose library reports this version. */
function planWith(library: string | undefined): Promise<number> {
  writeFileSync(join(folder(), 'app.json'), JSON.stringify({ library, errors: [] }));
  const command = 'mkdir "$KVORUM_PLAN_FOLDER/1" && cp app.json "$KVORUM_PLAN_FOLDER/1"';
  return planProgram(
    { command, env: {} },
    { folder: folder(), seconds: 60 },
    { write: () => undefined },
    (apps) => apps.length,
  );
}

it('reads the plan of a library with the version of the command', async () => {
  expect(await planWith(LIBRARY_VERSION)).toBe(1);
});

it.each([
  [undefined, '0.5.0 or earlier'],
  ['99.0.0', '99.0.0'],
])('rejects the plan of a library with the version %s', async (library, shown) => {
  await expect(planWith(library)).rejects.toThrow(
    `the program uses kvorum ${shown}, but this command is kvorum ${LIBRARY_VERSION}: run \`npm install\``,
  );
});
