// fails
import { App, Chart } from 'cdk8s';
import { AgeEncryption, EtcdBackup, EtcdVersion } from 'kvorum/etcd';

new EtcdBackup(new Chart(new App(), 'etcd'), 'etcd-backup', {
  version: EtcdVersion.V3_6,
  image: 'registry.k8s.io/etcd:3.6.6-0',
  toolImage: 'docker.io/curlimages/curl:8.14.1',
  hostPath: '/var/lib/etcd/backups',
  encryption: new AgeEncryption({
    image: 'registry.example.com/age:1.2.1',
    recipients: ['age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p'],
  }),
  drill: {},
});
