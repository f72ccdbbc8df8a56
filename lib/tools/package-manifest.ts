import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';

/** The fields of the package's own package.json that are read. */
export interface PackageManifest {
  readonly version: string;
  readonly files: readonly string[];
  readonly peerDependencies: Readonly<Record<string, string>>;
  readonly devDependencies: Readonly<Record<string, string>>;
}

/** The package's own package.json. */
export function packageManifest(): PackageManifest {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- the file is next to build/, outside of the sources
  return require('../../package.json') as PackageManifest;
}

/** The folder of the package. This file is two levels below it, both in lib/ and in build/. */
export function packageFolder(): string {
  return resolve(__dirname, '../..');
}

/** The folder of the package, ready to be packed: the built command of a checkout first adds missing declarations. */
export function completePackageFolder(): string {
  const folder = packageFolder();
  const script = join(folder, 'scripts/build.mjs');
  const isBuiltCheckout = __dirname.startsWith(join(folder, 'build')) && existsSync(script);
  if (isBuiltCheckout && !existsSync(join(folder, 'build/index.d.ts'))) execFileSync(process.execPath, [script]);
  return folder;
}

export function packageVersion(): string {
  return packageManifest().version;
}
