import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { textsBelow } from '../support/folders';
import { COMPANY_PLATFORM, CompanyPlatform } from './company-platform';

let repo: CompanyPlatform;
const pathOf = (file: string): string => join(repo.folder, file);
const preview = () => repo.run(process.execPath, ['main.js'], { KVORUM_PREVIEW: '1', KVORUM_FAIL_ON_WARNINGS: '1' });

/** Runs an action while a file has a mistake. */
function withMistake<T>(file: string, from: string, to: string, action: () => T): T {
  const text = readFileSync(pathOf(file), 'utf8');
  expect(text).toContain(from);
  writeFileSync(pathOf(file), text.replace(from, to));
  try {
    return action();
  } finally {
    writeFileSync(pathOf(file), text);
  }
}

beforeAll(() => {
  repo = new CompanyPlatform();
  expect(repo.tsc()).toMatchObject({ status: 0, stdout: '' });
});
afterAll(() => repo.remove());

test('its module is what the command generates: if not, run `kvorum import-modules schemas` in the example', () => {
  rmSync(pathOf('imports/cost-report.ts'));
  expect(repo.node('node_modules/kvorum/build/cli/main.js', 'import-modules', 'schemas')).toMatchObject({ status: 0 });
  const module = (folder: string): string => readFileSync(join(folder, 'imports/cost-report.ts'), 'utf8');
  expect(module(repo.folder)).toBe(module(COMPANY_PLATFORM));
});

test('its tests pass', () => {
  expect(repo.run(process.execPath, ['--test', '--test-reporter=tap', 'test.js'])).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('# pass 3'),
  });
});

test('its preview needs no secrets, has no warnings, and matches the golden output', () => {
  expect(preview()).toMatchObject({ status: 0 });
  expect(existsSync(pathOf('dist'))).toBe(false);
  const golden = join(COMPANY_PLATFORM, 'golden/preview/dist');
  const isVisible = (path: string): boolean => !/(?:^|\/)\.[^/]*$/.test(path);
  if (process.env.UPDATE_GOLDEN === '1') {
    rmSync(golden, { recursive: true, force: true });
    cpSync(pathOf('preview/dist'), golden, { recursive: true, filter: isVisible });
  }
  const written = Object.entries(textsBelow(pathOf('preview/dist'))).filter(([path]) => isVisible(path));
  expect(Object.fromEntries(written)).toEqual(textsBelow(golden));
});

test("the README's mistakes are caught", () => {
  expect(withMistake('main.js', 'replicas: 3', 'replicas: 1', preview)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('ACME-1 [prod/cluster]: it has only one master'),
  });
  const compile = () => repo.tsc('--noEmit');
  expect(
    withMistake('environment.ts', '{ costCenter, token', '{ costCentre: costCenter, token', compile).stdout,
  ).toContain("'costCentre' does not exist");
});
