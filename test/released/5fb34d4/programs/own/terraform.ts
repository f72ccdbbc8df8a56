// A stack beside the manifests.
import { TerraformOutput, TerraformStack } from 'cdktf';
import { ClusterApp, MultiMasterCluster } from 'kvorum';

const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'prod', { replicas: 3 });
const stack = new TerraformStack(app, 'machines');
new TerraformOutput(stack, 'masters', { value: cluster.replicas });
cluster.addDependency(stack as never);
app.synth();
