import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import type { Outcome } from './built';
import { checkout, run } from './built';
import { EmptyRepo } from './empty-repo';

/** A plain cdk8s app with single constructs, and with the compiler options of cdk8s-cli's own template. */
export const PLATFORM_REPO = join(checkout, 'test/package/programs/platform-repo');

const PACKAGES = ['cdk8s', 'cdk8s-plus-28', 'constructs', 'ignore', 'ipaddr.js', '@types/node', 'undici-types'];

/** The subpaths that load cdktf, an optional peer. */
const WITH_CDKTF = ['./yandex'];

/** That app in a folder of its own, with the packed package in its node_modules as a user gets it. */
export class PlatformRepo extends EmptyRepo {
  private hasCdktf = false;

  public constructor() {
    super(PACKAGES);
    cpSync(PLATFORM_REPO, this.folder, { recursive: true, filter: (path) => !path.includes('golden') });
    // The compiler that cdk8s-cli's own template asks for.
    this.link('typescript', 'typescript-of-cdk8s');
  }

  /** Puts cdktf beside the package. */
  public addCdktf(): void {
    this.link('cdktf', 'cdktf');
    this.hasCdktf = true;
  }

  /** Every subpath of the package whose peers are there, for example `./etcd`. */
  public get subpaths(): readonly string[] {
    const { exports } = JSON.parse(readFileSync(join(this.folder, 'node_modules/kvorum/package.json'), 'utf8')) as {
      exports: Record<string, { types?: string }>;
    };
    return Object.entries(exports)
      .flatMap(([path, { types }]) => (types === undefined ? [] : [path]))
      .filter((path) => this.hasCdktf || !WITH_CDKTF.includes(path));
  }

  /** Writes a program that imports all of them. */
  public importAll(file: string): void {
    const lines = this.subpaths.map(
      (path, i) =>
        `import * as module${i} from 'kvorum${path.slice(1)}';\nexport const names${i}: string[] = Object.keys(module${i});`,
    );
    mkdirSync(dirname(join(this.folder, file)), { recursive: true });
    writeFileSync(join(this.folder, file), `${lines.join('\n')}\n`);
  }

  /** The program, written for a release. */
  public synth(release: string): Outcome {
    return run(process.execPath, ['main.js'], this.folder, { DECKHOUSE_RELEASE: release });
  }
}
