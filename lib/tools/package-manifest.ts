import { resolve } from 'node:path';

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

export function packageVersion(): string {
  return packageManifest().version;
}
