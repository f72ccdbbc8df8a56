import { ExistingHosts, MultiMasterCluster, type ClusterApp } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, Kubeadm, KubernetesVersion } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export const cluster = (app: ClusterApp): MultiMasterCluster =>
  new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    audit: AuditPolicy.recommended(),
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.36.3'),
      // Create them with `npx kvorum secrets init secrets`.
      secrets: ClusterSecrets.fromDirectory('secrets'),
      network: ClusterNetwork.flannel({ podSubnet: '10.244.0.0/16' }),
      // The CIS benchmark, verified kubelets, Pod Security baseline, and automatic certificate renewal.
      hardening: true,
      // /etc/hosts lists only the masters and the host itself, so a new worker changes no other worker.
      hostsFile: 'masters',
      // A stopping API server ends its watches, instead of waiting a minute for them.
      drainWatches: true,
      // A containerd that supports this Kubernetes version. To update it, edit these versions and apply.
      runtime: ContainerRuntime.containerdRelease({
        containerd: { version: '2.3.4' },
        runc: { version: '1.4.3' },
        cniPlugins: { version: '1.9.1' },
      }),
    }),
    // A snapshot every six hours, on the masters. Add offCluster to copy them to another place, too.
    // A backup must leave 17 % of the disk free, because the kubelet evicts Pods below 15 %.
    etcd: { backup: { minimumFree: 17 } },
    // The namespace of the cluster's manifests. The backup needs privileged Pods.
    namespace: 'kube-system',
    // Running hosts with nothing but the operating system, SSH, and sudo without a password.
    infrastructure: new ExistingHosts({
      os: MachineOs.debian({ release: '13' }),
      masters: [
        { name: 'master-0', address: '10.0.0.10' },
        { name: 'master-1', address: '10.0.0.11' },
        { name: 'master-2', address: '10.0.0.12' },
      ],
      workers: [{ name: 'worker-0', address: '10.0.0.20' }],
    }),
    // How scripts log in: as root, or as a user with sudo without a password. Also: port, keyFile, jumpHost.
    login: { user: 'ops' },
    // Each node reaches the API through its own haproxy. The port cannot change later.
    // kubectl uses the virtual IP: a free address in the masters' subnet, which moves if a master fails.
    endpoint: new NodeLocalEndpoint({ port: 7445, public: { virtualIp: '10.0.0.100', subnet: '10.0.0.0/24' } }),
  });
