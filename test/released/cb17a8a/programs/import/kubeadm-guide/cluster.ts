import type { App } from 'cdk8s';
import { ExistingHosts, MultiMasterCluster } from 'kvorum';
import { ExistingHaproxy, ExistingKeepalived } from 'kvorum/balancer';
import { EtcdConnection } from 'kvorum/etcd';
import { ExistingKubeadm, KubernetesVersion } from 'kvorum/kubeadm';

export function cluster(app: App): void {
  const scope = new MultiMasterCluster(app, 'kubeadm-guide', {
    replicas: 3,
    etcd: {
      external: new EtcdConnection({
        endpoints: ['https://10.50.0.21:2379', 'https://10.50.0.22:2379', 'https://10.50.0.23:2379'],
        clientFiles: {
          caFile: '/etc/kubernetes/pki/etcd/ca.crt',
          certFile: '/etc/kubernetes/pki/apiserver-etcd-client.crt',
          keyFile: '/etc/kubernetes/pki/apiserver-etcd-client.key',
        },
      }),
    },
    distribution: new ExistingKubeadm({
      kubernetesVersion: KubernetesVersion.of('1.34.3'),
      controlPlaneEndpoint: '10.50.0.10:8443',
      networking: { podSubnet: '10.244.0.0/16' },
    }),
    infrastructure: new ExistingHosts({
      masters: [
        { name: 'master-0', address: '10.0.0.10' },
        { name: 'master-1', address: '10.0.0.11' },
        { name: 'master-2', address: '10.0.0.12' },
      ],
    }),
  });

  new ExistingHaproxy({
    global: { log: [{ target: 'stdout', format: 'raw', facility: 'local0' }], daemon: true },
    defaults: {
      mode: 'http',
      log: 'global',
      option: { dontlognull: true, redispatch: true },
      retries: 2,
      timeout: { connect: '4s', client: '40s', server: '40s', check: '8s' },
    },
    frontends: [
      { name: 'kube_api', bind: ['*:8443'], mode: 'tcp', option: { tcplog: true }, default_backend: 'kube_masters' },
    ],
    backends: [
      {
        name: 'kube_masters',
        httpchk: [{ meth: 'GET', uri: '/healthz', ssl: true, status: 200 }],
        mode: 'tcp',
        balance: 'roundrobin',
        server: [
          { name: 'cp1', address: '10.50.0.11', port: 6443, check: true, verify: 'none' },
          { name: 'cp2', address: '10.50.0.12', port: 6443, check: true, verify: 'none' },
          { name: 'cp3', address: '10.50.0.13', port: 6443, check: true, verify: 'none' },
        ],
      },
    ],
  }).writeTo(scope, 'file-haproxy.cfg', 'kubeadm-guide/files/haproxy.cfg');

  new ExistingKeepalived({
    global_defs: ['router_id lb1'],
    vrrp_script: [
      { name: 'api_answers', script: '"/etc/keepalived/api-answers.sh"', interval: 2, weight: -5, fall: 6, rise: 2 },
    ],
    vrrp_instance: [
      {
        name: 'KUBE_API',
        state: 'MASTER',
        interface: 'ens3',
        virtual_router_id: 61,
        priority: 102,
        virtual_ipaddress: ['10.50.0.10'],
        track_script: ['api_answers'],
      },
    ],
  }).writeTo(scope, 'file-keepalived.conf', 'kubeadm-guide/files/keepalived.conf');
}
