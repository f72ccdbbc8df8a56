import type { IConstruct } from 'constructs';

import type { Finding } from '../../core';
import type { PendingFile } from './pending-file';

/** Files and findings that belong to an app as a whole. */
export interface SynthAdditions {
  readonly files: readonly PendingFile[];
  readonly findings: readonly Finding[];
}

type Contributor = (app: IConstruct, constructs: readonly IConstruct[]) => SynthAdditions;

const contributors = new Set<Contributor>();

/** Lets a higher module take part in every synth, even that of an app without constructs. */
export function addToEverySynth(contributor: Contributor): void {
  contributors.add(contributor);
}

/** Call it after every object is rendered. */
export function collectAdditions(app: IConstruct, constructs: readonly IConstruct[]): readonly SynthAdditions[] {
  return [...contributors].map((contribute) => contribute(app, constructs));
}
