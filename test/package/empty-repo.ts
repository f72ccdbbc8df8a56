import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import type { Outcome } from './built';
import { checkout, packedArchive, run } from './built';
import { newFolder, removeFolder } from '../support/folders';

/** A folder with nothing but the packed package in its node_modules, as a user gets it, and packages beside it. */
export class EmptyRepo {
  /** The folder. */
  public readonly folder = newFolder();

  /**
   * @param packages Those beside it, by the names that they have in the checkout.
   * @throws when the package cannot be unpacked.
   */
  public constructor(packages: readonly string[]) {
    const target = join(this.folder, 'node_modules/kvorum');
    mkdirSync(target, { recursive: true });
    const { status, stderr } = run('tar', ['-xzf', packedArchive(), '--strip-components=1'], target);
    if (status !== 0) throw new Error(`the package could not be unpacked:\n${stderr}`);
    for (const name of packages) this.link(name, name);
  }

  /** The compiler, with the options of the folder's tsconfig.json unless others are given. */
  public tsc(...args: readonly string[]): Outcome {
    // Checking the compiler's own declarations takes time, and says nothing about ours.
    return this.node(join(this.folder, 'node_modules/typescript/bin/tsc'), '--skipDefaultLibCheck', ...args);
  }

  /**
   * Writes what npm records about an installation. Without a record, `init` and `import` pack the package for each program.
   *
   * @param spec The dependency in package.json.
   * @param resolved Where npm has found it.
   */
  public recordOrigin(spec = '*', resolved?: string): void {
    const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
    const packages = { 'node_modules/kvorum': { version, resolved } };
    writeFileSync(join(this.folder, 'package.json'), JSON.stringify({ dependencies: { kvorum: spec } }));
    writeFileSync(join(this.folder, 'node_modules/.package-lock.json'), JSON.stringify({ packages }));
  }

  /** A program of the folder. */
  public node(...args: readonly string[]): Outcome {
    return run(process.execPath, args, this.folder);
  }

  /** Removes the folder. */
  public remove(): void {
    removeFolder(this.folder);
  }

  /**
   * Makes a package of the checkout one of the folder.
   *
   * @param target Its name in the checkout.
   */
  protected link(name: string, target: string): void {
    const path = join(this.folder, 'node_modules', name);
    mkdirSync(dirname(path), { recursive: true });
    symlinkSync(join(checkout, 'node_modules', target), path);
  }
}
