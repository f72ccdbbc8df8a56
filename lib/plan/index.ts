export { ClusterChanges } from './cluster-changes';
export { CHANGES } from '../changes/codes';
export { Lock, readLock } from '../changes/lock/lock';
export { describeSharedMachines, isEntryOf } from '../changes/lock/same-cluster';
