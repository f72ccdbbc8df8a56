import { Chart } from 'cdk8s';
import { ClusterApp } from 'kvorum';
import { EtcdAlerts, EtcdDefragmentation } from 'kvorum/etcd';

const app = new ClusterApp();
const chart = new Chart(app, 'etcd', { namespace: 'kube-system' });
new EtcdDefragmentation(chart, 'etcd-defragmentation', { toolImage: 'docker.io/curlimages/curl:8.14.1', alerts: {} });
new EtcdAlerts(chart, 'etcd', { members: 3, labels: { release: 'kube-prometheus-stack' } });
app.synth();
