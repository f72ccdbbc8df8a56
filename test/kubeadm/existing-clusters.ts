import type { MultiMasterClusterProps } from 'kvorum';
import { ExistingHosts, MultiMasterCluster } from 'kvorum';
import type { ExistingKubeadmProps } from 'kvorum/kubeadm';
import { ExistingKubeadm, KubernetesVersion } from 'kvorum/kubeadm';

import type { Program } from '../cluster/changed-programs';

export const WORKER = { name: 'w0', address: '10.0.0.20' };

export const mastersOf = (length: number) =>
  Array.from({ length }, (_, i) => ({ name: `cp${i}.example.org`, address: `10.0.0.1${i}` }));

/** A kubeadm cluster that somebody has set up by hand. */
export function byHand(
  props: Partial<ExistingKubeadmProps> = {},
  cluster: Partial<MultiMasterClusterProps> = {},
): Program {
  const masters = mastersOf(Number(cluster.replicas ?? 3));
  return (app) => {
    new MultiMasterCluster(app, 'prod', {
      replicas: 3,
      distribution: new ExistingKubeadm({
        kubernetesVersion: KubernetesVersion.of('1.34.4'),
        controlPlaneEndpoint: '10.0.0.5:8443',
        ...props,
      }),
      infrastructure: new ExistingHosts({ masters }),
      ...cluster,
    });
  };
}

/** The same with a worker. */
export function withWorker(
  props: Partial<ExistingKubeadmProps> = {},
  cluster: Partial<MultiMasterClusterProps> = {},
): Program {
  return (app) =>
    byHand(props, { ...cluster, infrastructure: new ExistingHosts({ masters: mastersOf(3), workers: [WORKER] }) })(app);
}

/** Another value for each setting that the cluster stores. */
export const SETTINGS = {
  clusterName: 'shop',
  apiServer: {
    certSANs: ['api.example.org'],
    extraArgs: { 'service-account-issuer': ['https://a.example.org', 'https://b.example.org'] },
  },
  controllerManager: { extraEnvs: [{ name: 'GOGC', value: '50' }] },
  scheduler: {
    extraVolumes: [
      { name: 'zone', hostPath: '/etc/localtime', mountPath: '/etc/localtime', readOnly: true, pathType: 'File' },
    ],
  },
  localEtcd: {
    extraArgs: { 'snapshot-count': '5000' },
    serverCertSANs: ['etcd.example.org'],
    peerCertSANs: ['etcd.example.org'],
  },
  dns: { imageRepository: 'registry.example.org/dns', imageTag: 'v1.12.1' },
  proxy: { disabled: true },
  imageRepository: 'registry.example.org/k8s',
  featureGates: { RootlessControlPlane: false },
  encryptionAlgorithm: 'ECDSA-P256',
  certificateValidityPeriod: '4380h0m0s',
  caCertificateValidityPeriod: '43800h',
} satisfies Partial<ExistingKubeadmProps>;
