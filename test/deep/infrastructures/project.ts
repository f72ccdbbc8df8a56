import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { checkout } from '../../package/built';

/** The words that start the compiled command. */
export const KVORUM = [process.execPath, join(checkout, 'build/cli/main.js')] as const;

/** A user's project for `kvorum apply`, with the compiled library. */
export class Project {
  public constructor(public readonly folder: string) {
    mkdirSync(this.path('node_modules'), { recursive: true });
    symlinkSync(checkout, this.path('node_modules/kvorum'));
    writeFileSync(this.path('cdk8s.yaml'), 'app: node main.cjs\n');
  }

  public path(file: string): string {
    return join(this.folder, file);
  }

  public read(file: string): string {
    return readFileSync(this.path(file), 'utf8');
  }

  /** @param lines They have `app`, and the exports of the named modules as global variables. */
  public writeProgram(modules: readonly string[], lines: string): void {
    const imports = ['kvorum', ...modules.map((name) => `kvorum/${name}`)].map((name) => `{ ...require('${name}') }`);
    const program = [
      `Object.assign(globalThis, ${imports.join(', ')});`,
      'const app = new ClusterApp();',
      lines,
      'app.synth();',
    ];
    writeFileSync(this.path('main.cjs'), program.join('\n'));
  }
}
