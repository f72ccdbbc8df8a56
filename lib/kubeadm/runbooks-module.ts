import type * as Runbooks from './cluster-runbooks';

/** The runbooks of the platform. Many programs only check or preview a cluster, and do not load them. */
export function runbooksModule(): typeof Runbooks {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- loaded for the first cluster that writes runbooks
  return require('./cluster-runbooks') as typeof Runbooks;
}
