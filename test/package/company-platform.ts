import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import type { Outcome } from './built';
import { checkout, run } from './built';
import { EmptyRepo } from './empty-repo';

/** The example `company-platform`, as it is in the checkout. */
export const COMPANY_PLATFORM = join(checkout, 'examples/company-platform');

const PACKAGES = [
  ...['cdk8s', 'constructs', 'ignore', 'ipaddr.js', 'json-schema-to-typescript'],
  ...['typescript', '@types/node', 'undici-types'],
];

/** The example in a folder of its own, as it comes in the packed package, with that package installed. */
export class CompanyPlatform extends EmptyRepo {
  public constructor() {
    super(PACKAGES);
    cpSync(join(this.folder, 'node_modules/kvorum/examples/company-platform'), this.folder, { recursive: true });
    mkdirSync(join(this.folder, 'node_modules/.bin'));
    symlinkSync('../typescript/bin/tsc', join(this.folder, 'node_modules/.bin/tsc'));
    mkdirSync(join(this.folder, '.home'));
  }

  /** Runs a command as a user who has no secrets. */
  public run(command: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Outcome {
    const { PATH } = process.env;
    const variables = Object.entries({ PATH, HOME: join(this.folder, '.home'), ...env });
    return run('env', ['-i', ...variables.map(([name, value]) => `${name}=${value}`), command, ...args], this.folder);
  }
}
