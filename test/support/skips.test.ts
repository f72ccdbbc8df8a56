import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import config from '../../jest.config.cjs';
import { checkout, run } from '../package/built';
import { freshFolder } from './folders';

const folder = freshFolder();

/** Runs a test file with the project's settings, as an ordinary user on a Mac without programs or shared data. */
function runJest(source: string, KVORUM_CONFORMANCE = '') {
  const head = `const { skipWithout } = require(${JSON.stringify(require.resolve('../judges/shared'))});
    Object.defineProperties(process, { platform: { value: 'darwin' }, getuid: { value: () => 501 } });`;
  writeFileSync(join(folder(), 'a.js'), head + source);
  const settings = { ...config.projects[0], reporters: config.reporters, roots: [folder()], testMatch: ['**/a.js'] };
  const env = { KVORUM_CONFORMANCE, KVORUM_JUDGES: folder(), KVORUM_SHARED: folder(), PATH: folder() };
  return run(process.execPath, [require.resolve('jest/bin/jest'), '--config', JSON.stringify(settings)], checkout, env);
}

it('skips a block with its hooks, and ends the run with what is missing', () => {
  const { status, stderr } = runJest(`it('runs', () => {});
    describe('block', () => {
      skipWithout({ judges: ['cdk8s'], shared: ['upstream'], linux: true, root: true, registry: true });
      beforeAll(() => process.exit(3));
      describe('inner', () => it('is skipped', () => process.exit(4)));
    });`);
  expect([status, stderr]).toEqual([0, expect.stringContaining('1 passed')]);
  expect(stderr.trimEnd().split('\n').slice(-5)).toEqual(
    [
      'no Linux: ',
      'no cdk8s: run scripts/judges.sh cdk8s-cli (1 file)',
      'no npm registry: ',
      'no root: ',
      `no upstream in ${folder()}: run node scripts/download-shared.mjs`,
    ].map((text) => expect.stringContaining(text)),
  );
});

it('says nothing if nothing is missing', () => {
  const outcome = runJest("skipWithout({ shared: ['a.js'] }); it('runs', () => {});");
  expect(outcome).toMatchObject({ status: 0, stderr: expect.not.stringContaining('skipped') });
});

it('fails in the gate', () => {
  const outcome = runJest('skipWithout({ root: true });', 'required');
  expect(outcome).toMatchObject({ status: 1, stderr: expect.stringContaining('no root: ') });
});
