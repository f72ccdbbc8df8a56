import { OutputFile } from '../core/output/output-file';
import { ASSUMED_ZONES_FILE } from '../topology/assumed-zones';
import type { ClusterContext } from './cluster-context';

/** Tells the commands and scripts that a new cluster's zones are only a default, so that they check them before they trust them. */
export function writeAssumedZones({ chart, folder }: ClusterContext, zones: readonly string[]): void {
  new OutputFile(chart, ASSUMED_ZONES_FILE, {
    path: `${folder}/${ASSUMED_ZONES_FILE}`,
    content: `${zones.join('\n')}\n`,
  });
}
