import type { App } from 'cdk8s';
import { ExistingHosts, MultiMasterCluster, OutputFile } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { existingFile } from 'kvorum/existing';
import { ExistingKubeadm, KubernetesVersion } from 'kvorum/kubeadm';

export function cluster(app: App): void {
  const scope = new MultiMasterCluster(app, 'kubeadm', {
    replicas: 3,
    audit: AuditPolicy.fromFile('audit-policy.yaml'),
    distribution: new ExistingKubeadm({
      kubernetesVersion: KubernetesVersion.of('1.31.4'),
      clusterName: 'pay',
      controlPlaneEndpoint: 'api.pay.example.com:6443',
      imageRepository: 'registry.example.com/k8s',
      networking: { dnsDomain: 'cluster.local', podSubnet: '10.233.64.0/18', serviceSubnet: '10.233.0.0/18' },
      apiServer: {
        certSANs: ['api.pay.example.com', '10.40.0.5'],
        extraArgs: {
          'audit-log-path': '/var/log/kubernetes/audit.log',
          'audit-log-maxage': '30',
          'audit-policy-file': '/etc/kubernetes/audit-policy.yaml',
          'oidc-issuer-url': 'https://sso.example.com/realms/pay',
          'oidc-client-id': 'kubernetes',
          'enable-admission-plugins': 'NodeRestriction,PodNodeSelector',
        },
        extraVolumes: [
          {
            name: 'audit-policy',
            hostPath: '/etc/kubernetes/audit-policy.yaml',
            mountPath: '/etc/kubernetes/audit-policy.yaml',
            readOnly: true,
          },
          { name: 'audit-log', hostPath: '/var/log/kubernetes', mountPath: '/var/log/kubernetes' },
        ],
      },
      controllerManager: { extraArgs: { 'bind-address': '0.0.0.0', 'node-monitor-grace-period': '40s' } },
      scheduler: { extraArgs: { 'bind-address': '0.0.0.0' } },
      localEtcd: {
        dataDir: '/var/lib/etcd',
        extraArgs: { 'quota-backend-bytes': '8589934592', 'auto-compaction-retention': '8' },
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
  new OutputFile(scope, 'file-kubeletconfiguration.yaml', {
    path: 'kubeadm/files/kubeletconfiguration.yaml',
    content: existingFile('files/kubeletconfiguration.yaml'),
  });
}
