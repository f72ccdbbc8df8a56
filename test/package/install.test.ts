import { copyFileSync, existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import nodeModule from 'node:module';
import { join } from 'node:path';

import { skipWithout } from '../judges/shared';
import type { Outcome } from './built';
import { packedArchive, run } from './built';
import { commitCheckout } from './git-snapshot';
import { newFolder, removeFolder } from '../support/folders';
import { AT_LENGTH } from '../support/seed';

skipWithout({ registry: true });

// What a new user does, with the downloads of npm: from the first command to a cluster, and then as a pipeline on another machine.

let folder: string;
beforeEach(() => (folder = newFolder()));
afterEach(() => removeFolder(folder));

const at = (...path: readonly string[]): string => join(folder, ...path);

function must(cwd: string, command: string, ...args: readonly string[]): Outcome {
  const outcome = run(command, args, cwd, { CI: 'true' });
  expect(outcome).toMatchObject({ status: 0 });
  return outcome;
}

function repository(): string {
  commitCheckout(at('kvorum.git'));
  return `git+file://${at('kvorum.git')}`;
}

function packed(): string {
  copyFileSync(packedArchive(), at('kvorum.tgz'));
  return at('kvorum.tgz');
}

const INSTALL = ['install', '--no-audit', '--no-fund', '--prefer-offline'];

it.each([
  ['the packed file', packed] as const,
  // npm installs all tools of the checkout there, and compiles it.
  ...(AT_LENGTH ? [['a git URL', repository] as const] : []),
])('%s: once installed, it creates a program that a pipeline can install and run', (_, source) => {
  mkdirSync(at('user'));
  const library = source();
  must(at('user'), 'npm', ...INSTALL, '--allow-git=all', library, 'cdk8s', 'constructs');
  must(at('user'), 'npx', '--no-install', 'kvorum', 'init', 'prod', '--yes');
  expect(existsSync(at('user/node_modules/.cache/kvorum'))).toBe('enableCompileCache' in nodeModule);
  // Elsewhere there is nothing but the program.
  renameSync(at('user/prod'), at('clone'));
  rmSync(at('user'), { recursive: true });
  rmSync(library.replace('git+file://', ''), { recursive: true });
  must(at('clone'), 'npm', ...INSTALL);
  must(at('clone'), 'npm', 'run', 'preview');
  expect(existsSync(at('clone/preview/dist/prod.k8s.yaml'))).toBe(true);
});
