// An existing kubeadm cluster: the tracked options of its ClusterConfiguration.
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { ExistingKubeadm, KubernetesVersion } from 'kvorum/kubeadm';

const extraEnvs = [{ name: 'GOMAXPROCS', value: '2' }];
const component = {
  extraArgs: { v: '2' },
  extraEnvs,
  extraVolumes: [{ name: 'zone', hostPath: '/etc/localtime', mountPath: '/etc/localtime', readOnly: true, pathType: 'File' }],
};

const app = new ClusterApp();
new MultiMasterCluster(app, 'prod', {
  replicas: 3,
  distribution: new ExistingKubeadm({
    kubernetesVersion: KubernetesVersion.of('1.34.3'),
    clusterName: 'prod',
    controlPlaneEndpoint: 'api.example.org:6443',
    networking: { podSubnet: '10.244.0.0/16', serviceSubnet: '10.100.0.0/16', dnsDomain: 'prod.local' },
    apiServer: { ...component, certSANs: ['k8s.example.org'] },
    controllerManager: component,
    scheduler: component,
    localEtcd: {
      extraArgs: { 'snapshot-count': '5000' },
      extraEnvs,
      imageRepository: 'registry.example.org/etcd',
      imageTag: '3.6.5-0',
      dataDir: '/data/etcd',
      serverCertSANs: ['etcd.example.org'],
      peerCertSANs: ['peer.example.org'],
    },
    dns: { imageRepository: 'registry.example.org/dns', imageTag: 'v1.12.1', disabled: true },
    proxy: { disabled: true },
    imageRepository: 'registry.example.org/k8s',
    featureGates: { ControlPlaneKubeletLocalMode: true },
    certificatesDir: '/data/pki',
    encryptionAlgorithm: 'ECDSA-P256',
    certificateValidityPeriod: '17520h',
    caCertificateValidityPeriod: '175200h',
  }),
  infrastructure: new ExistingHosts({ masters: [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}` })) }),
});
app.synth();
