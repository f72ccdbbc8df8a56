import type * as Runbooks from './cluster-runbooks';

/** Loads the kubeadm runbooks on demand: many programs only check or preview a cluster. */
export function loadRunbooks(): typeof Runbooks {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- loaded for the first cluster that writes runbooks
  return require('./cluster-runbooks') as typeof Runbooks;
}
