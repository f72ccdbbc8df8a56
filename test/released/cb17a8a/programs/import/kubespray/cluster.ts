import type { App } from 'cdk8s';
import { ExistingHosts, MultiMasterCluster, OutputFile } from 'kvorum';
import { EtcdConnection } from 'kvorum/etcd';
import { existingFile } from 'kvorum/existing';
import { ExistingKubeadm, KubernetesVersion } from 'kvorum/kubeadm';

export function cluster(app: App): void {
  const scope = new MultiMasterCluster(app, 'kubespray', {
    replicas: 3,
    etcd: {
      external: new EtcdConnection({
        endpoints: ['https://10.60.0.11:2379', 'https://10.60.0.12:2379', 'https://10.60.0.13:2379'],
        clientFiles: {
          caFile: '/etc/ssl/etcd/ssl/ca.pem',
          certFile: '/etc/ssl/etcd/ssl/node-node1.pem',
          keyFile: '/etc/ssl/etcd/ssl/node-node1-key.pem',
        },
      }),
    },
    distribution: new ExistingKubeadm({
      kubernetesVersion: KubernetesVersion.of('1.34.3'),
      clusterName: 'cluster.local',
      encryptionAlgorithm: 'RSA-2048',
      certificateValidityPeriod: '8760h',
      caCertificateValidityPeriod: '87600h',
      dns: { disabled: true, imageRepository: 'registry.k8s.io/coredns', imageTag: 'v1.12.1' },
      networking: { dnsDomain: 'cluster.local', serviceSubnet: '10.233.0.0/18', podSubnet: '10.233.64.0/18' },
      controlPlaneEndpoint: '10.60.0.11:6443',
      certificatesDir: '/etc/kubernetes/ssl',
      imageRepository: 'registry.k8s.io',
      apiServer: {
        extraArgs: {
          'etcd-compaction-interval': '5m0s',
          'anonymous-auth': 'True',
          'authorization-mode': 'Node,RBAC',
          'bind-address': '::',
          'service-cluster-ip-range': '10.233.0.0/18',
          profiling: 'False',
        },
        extraVolumes: [
          {
            name: 'usr-share-ca-certificates',
            hostPath: '/usr/share/ca-certificates',
            mountPath: '/usr/share/ca-certificates',
            readOnly: true,
          },
        ],
        certSANs: ['kubernetes.default.svc.cluster.local', '10.233.0.1', 'localhost', '127.0.0.1', '::1', 'node1'],
      },
      controllerManager: {
        extraArgs: { 'cluster-cidr': '10.233.64.0/18', 'node-cidr-mask-size-ipv4': '24', 'bind-address': '::' },
      },
      scheduler: {
        extraArgs: { 'bind-address': '::', config: '/etc/kubernetes/kubescheduler-config.yaml' },
        extraVolumes: [
          {
            name: 'kubescheduler-config',
            hostPath: '/etc/kubernetes/kubescheduler-config.yaml',
            mountPath: '/etc/kubernetes/kubescheduler-config.yaml',
            readOnly: true,
          },
        ],
      },
    }),
    infrastructure: new ExistingHosts({
      masters: [
        { name: 'master-0', address: '10.0.0.10' },
        { name: 'master-1', address: '10.0.0.11' },
        { name: 'master-2', address: '10.0.0.12' },
      ],
    }),
  });

  // These are copied to the output, and not applied.
  new OutputFile(scope, 'file-kubeproxyconfiguration.yaml', {
    path: 'kubespray/files/kubeproxyconfiguration.yaml',
    content: existingFile('files/kubeproxyconfiguration.yaml'),
  });
  new OutputFile(scope, 'file-kubeletconfiguration.yaml', {
    path: 'kubespray/files/kubeletconfiguration.yaml',
    content: existingFile('files/kubeletconfiguration.yaml'),
  });
}
