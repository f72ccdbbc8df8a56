export { ClusterChanges } from './cluster-changes';
export { CHANGES } from '../changes/codes';
export { Lock } from '../changes/lock/lock';
