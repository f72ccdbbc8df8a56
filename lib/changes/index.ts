export { ClusterChanges } from './cluster-changes';
export { CHANGES } from './codes';
export { Lock } from './lock/lock';
