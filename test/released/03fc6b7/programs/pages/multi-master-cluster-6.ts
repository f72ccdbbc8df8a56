// fails
import { ClusterApp, MultiMasterCluster } from 'kvorum';

const app = new ClusterApp();
// @ts-expect-error 2 is none of 1, 3, 5, 7 and '2+arbiter'
new MultiMasterCluster(app, 'prod', { replicas: 2 });
