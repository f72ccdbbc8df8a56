// fails
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';

new MultiMasterCluster(new ClusterApp(), 'prod', {
  replicas: 3,
  infrastructure: new ExistingHosts({ masters: [{ name: 'master-0', address: '10.0.0.10' }] }),
});
