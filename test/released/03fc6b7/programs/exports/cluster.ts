import * as exported from 'kvorum/cluster';
export type { MultiMasterClusterProps, MultiMasterCluster } from 'kvorum/cluster';

console.log(["MultiMasterCluster"].filter((name) => !(name in exported)));
