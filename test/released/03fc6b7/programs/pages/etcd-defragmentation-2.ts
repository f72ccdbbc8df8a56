// fails
import { App, Chart } from 'cdk8s';
import { EtcdDefragmentation } from 'kvorum/etcd';

new EtcdDefragmentation(new Chart(new App(), 'etcd'), 'etcd-defragmentation', {
  toolImage: 'docker.io/curlimages/curl:8.14.1',
  endpoint: 'https://127.0.0.1:2379',
});
