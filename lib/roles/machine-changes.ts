import type { RunbookCluster } from '../runbooks/cluster';
import type { Procedure } from '../runbooks/procedure';

/** What has to happen to the machines of a running cluster, as far as only its infrastructure can tell. */
export interface MachineChanges {
  /** Whether the program declares the machine of a master lost. */
  readonly hasLostMasters: boolean;
  /** The infrastructure's own runbooks for the change. The distribution proves and writes them. */
  readonly procedures: (cluster: RunbookCluster) => readonly Procedure[];
}
