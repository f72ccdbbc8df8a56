import type { RunbookCluster } from '../runbooks/cluster';
import type { Procedure } from '../runbooks/procedure';

/** The changes to a running cluster's machines that only its infrastructure can determine. */
export interface MachineChanges {
  /** Whether the program declares a master's machine as lost. */
  readonly hasLostMasters: boolean;
  /** The infrastructure's own runbooks for the change. The distribution proves and writes them. */
  readonly procedures: (cluster: RunbookCluster) => readonly Procedure[];
}
