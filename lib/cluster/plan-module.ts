import type * as PlanModule from '../plan';

/** Loads the module that compares with the lock. Programs without a lock do not load it. */
export function planModule(): typeof PlanModule {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- loaded for the first cluster that is deployed
  return require('../plan') as typeof PlanModule;
}
