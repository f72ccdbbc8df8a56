import { addToEverySynth } from '../app/synth/additions';
import { compareSingleConstructs } from './single-constructs/compare';

export type { MultiMasterClusterProps } from './cluster-props';
export { MultiMasterCluster } from './multi-master-cluster';

addToEverySynth(compareSingleConstructs);
