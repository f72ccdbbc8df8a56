import { S3Backend } from 'cdktf';
import type { Construct } from 'constructs';
import { Findings, MultiMasterCluster } from 'kvorum';
import type { ClusterApp } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { ContainerRuntime, KubernetesPrograms } from 'kvorum/kubeadm';
import { MachineOs, TimeSync } from 'kvorum/machine';
import { LibvirtHosts } from 'kvorum/libvirt';
import { YandexCloud } from 'kvorum/yandex';

import { ENDPOINT, hosts, kubeadm, lab } from '../kubeadm/clusters';
import type { Program } from './program';
import { inApp, takenApart } from './program';

const endpoint = (): object => ({ ...ENDPOINT, programs: BalancerPrograms.inImage() });

const backend = (stack: Construct): void => {
  new S3Backend(stack, { bucket: 'state', key: stack.node.id });
};
const sha256 = 'a'.repeat(64);

const IN_IMAGE = { kubernetes: true, haproxy: true, keepalived: true };

/** Programs around clusters whose machines boot from Ignition. */
export const KUBEADM_PROGRAMS: readonly Program[] = [
  takenApart(
    inApp(
      'Kubeadm',
      () => ({
        ...{ serviceSubnet: '10.96.0.0/12', dnsDomain: 'cluster.localx', imageRepository: 'registry.example.org/k8sx' },
        ...{ imageArchives: ['/var/lib/images/kx.tar'] },
        nodeFailure: { grace: '41s', evictAfter: '61s' },
        extraArgs: { apiServer: { 'request-timeout': '59s' }, kubelet: { 'max-pods': '111' } },
        files: [{ flag: 'egress-selector-config-file', path: '/etc/kubernetes/egressx.yaml', content: 'contx' }],
      }),
      (app, props) => lab(app, kubeadm(props)),
    ),
  ),
  inApp('NodeLocalEndpoint', endpoint, (app, props) => lab(app, kubeadm(), { endpoint: new NodeLocalEndpoint(props) })),
  inApp(
    'KubernetesPrograms that are downloaded',
    () => ({ baseUrl: 'https://mirror.example.org/kx', sha256: { kubeadm: sha256, kubelet: sha256, kubectl: sha256 } }),
    (app, props) => lab(app, kubeadm({ programs: KubernetesPrograms.download(props) })),
  ),
  inApp(
    'KubernetesPrograms of a system extension',
    () => ({ url: 'https://mirror.example.org/kx.raw', sha256 }),
    (app, props) => lab(app, kubeadm({ programs: KubernetesPrograms.sysext(props) })),
  ),
  inApp(
    'ContainerRuntime',
    () => ({
      version: '2.1',
      mirrors: [{ registry: 'docker.io', mirror: 'mirror.example.org:5000/hubx', plainHttp: true }],
      proxy: { url: 'http://proxy.example.org:3128', noProxy: ['lanx.example.org'] },
    }),
    (app, props) => {
      const os = MachineOs.altContainer({ contains: { ...IN_IMAGE, containerd: '2.1', cniPlugins: '/opt/cni/bin' } });
      return lab(app, kubeadm({ runtime: ContainerRuntime.containerd(props) }), { infrastructure: hosts({ os }) });
    },
  ),
  takenApart(
    inApp(
      'LibvirtHosts',
      () => ({
        os: MachineOs.altContainer({ contains: IN_IMAGE }),
        image: { file: 'images/k8s.qcow2', sha256: 'ab'.repeat(32) },
        hypervisors: [{ name: 'kvmone', uri: 'qemu+ssh://root@10.150.0.3/system', uplink: 'enolink' }],
        ...{ bridge: 'brlan', subnet: '10.150.0.0/24', gateway: '10.150.0.1', dns: ['10.150.0.2'] },
        masters: { memory: 4096, cores: 2, addresses: ['10.150.0.161'], extraDisks: { datax: 5 } },
        ...{ prefix: 'prefixx', pool: { name: 'poolx', path: '/srv/poolx' }, cpu: 'Skylake', retired: ['worker09'] },
        parts: [new TimeSync({ servers: ['ntp.example.org'] })],
      }),
      (app: ClusterApp, props: object) =>
        lab(app, kubeadm(), { replicas: 1, infrastructure: new LibvirtHosts(props as never) }),
    ),
  ),
  takenApart(
    inApp(
      'YandexCloud',
      () => ({
        ...{
          folderId: 'b1g4c2a3g6vkffp3qacq',
          os: MachineOs.altContainer({ contains: IN_IMAGE }),
          imageId: 'fd8k5kam36qhmnojj8je',
        },
        ...{ network: { cidr: '10.10.0.0/16' }, masters: { cores: 4, memory: 8 } },
        ...{ workers: { count: 1, cores: 4, memory: 16 }, apiClients: ['10.0.0.0/8'], sshClients: ['10.1.0.0/16'] },
        ...{
          labels: { teamx: 'infra' },
          retired: ['master-4'],
          parts: [new TimeSync({ servers: ['ntp.example.org'] })],
        },
      }),
      (app: ClusterApp, props: object) => {
        Findings.of(app).acknowledge('KV7124', 'the configs are erased');
        return new MultiMasterCluster(app, 'prod', {
          ...{
            replicas: 3,
            distribution: kubeadm({ phase: 'steady' }),
            infrastructure: new YandexCloud({ ...props, backend } as never),
          },
          endpoint: new NodeLocalEndpoint(endpoint() as never),
        });
      },
    ),
  ),
];
