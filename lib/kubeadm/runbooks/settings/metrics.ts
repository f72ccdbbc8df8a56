import { BashSource } from '../../../core/output/bash-source';
import { METRICS_MARK, METRICS_PORTS } from '../../facts/metrics';
import { PATCHES } from '../../facts/paths';
import source from './metrics.sh';

const BASH = new BashSource(source);

/** Defines `write_metrics_patches FOLDER` on a master, in POSIX sh. It needs the variable `address`. */
export const WRITE_METRICS_PATCHES = BASH.definition('write_metrics_patches', {
  etcd_port: METRICS_PORTS.etcd,
  scheduler_port: METRICS_PORTS['kube-scheduler'],
});

/** Defines `plan_patches` on a master. */
export const PLAN_PATCHES = [
  WRITE_METRICS_PATCHES,
  BASH.definition('plan_patches', { patches: PATCHES, mark: METRICS_MARK }),
].join('\n');

/**
 * Lines for a master that print the `patches` of an `InitConfiguration`, as `$settings` needs them. They need `PLAN_PATCHES`.
 *
 * @param folder The folder for the manifests, as a shell expression. The patches get one next to it.
 */
export function printPlannedPatches(folder: string): string {
  return BASH.body('with_planned_patches', { folder });
}

/** The lines with which `apply_settings` keeps the patches of `printPlannedPatches` on the master. */
export const KEEP_PATCHES = {
  unless_patches_stored: BASH.body('unless_patches_stored', { patches: PATCHES }),
  store_patches: BASH.body('store_patches', { patches: PATCHES }),
};
