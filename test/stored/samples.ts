import { cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

import * as cdk8s from 'cdk8s';
import * as root from 'kvorum';
import * as deckhouse from 'kvorum/deckhouse';
import * as machine from 'kvorum/machine';

import type { Library } from './programs';

export const CHECKOUT = join(__dirname, '../..');
const RELEASED = join(CHECKOUT, 'test/released');

/** Today's library. */
export const library = { ...cdk8s, ...root, ...deckhouse, ...machine } as Library;

/** The path of a file or a folder that scripts/record-stored.cjs has recorded. */
export const samplePath = (release: string, sample: string): string => join(RELEASED, release, 'stored', sample);

/** The releases that have a sample. */
export const releasesWith = (sample: string): readonly string[] =>
  readdirSync(RELEASED).filter((release) => existsSync(samplePath(release, sample)));

/** Copies a sample, so that a test may change it. */
export function copySample(release: string, sample: string, target: string): void {
  cpSync(samplePath(release, sample), target, { recursive: true });
}
