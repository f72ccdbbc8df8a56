// fails
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 1,
  infrastructure: new ExistingHosts({
    masters: [{ name: 'master-0', address: '10.0.0.10' }],
    ssh: { user: 'ubuntu' },
  }),
});
