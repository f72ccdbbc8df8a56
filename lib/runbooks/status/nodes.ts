import { BashFile } from '../bash-file';
import source from './nodes.sh';

/** The checks and diagnoses of `status.sh` for the nodes of a Kubernetes cluster. */
export const NODES = new BashFile(source);
