/** Clusters for the lab: three masters and a worker, with the runtime and the images that the lab has. */
import type { IApiEndpoint, IInfrastructure } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { BalancerPrograms, KeepalivedEndpoint, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, ContainerRuntime, KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import { CI_RELEASE } from '../judges/kubernetes/releases';
import { ENDPOINT, hosts, kubeadm, lab, MASTERS } from '../kubeadm/clusters';
import { ignitionLab } from './cluster-lab';
import type { Program } from './kubeadm-cluster';
import { VIRTUAL_IP } from './kubeadm-cluster';

const programs = BalancerPrograms.inImage();

/** An object that shows that the manifest of the network was applied. */
const MANIFEST = `apiVersion: v1
kind: ConfigMap
metadata:
  name: pod-network
  namespace: kube-system
`;

/** A virtual address on the masters. */
export function keepalived(): KeepalivedEndpoint {
  const place = { on: 'masters', interface: 'eth0', subnet: '10.150.0.0/24', programs } as const;
  return new KeepalivedEndpoint({ ...ENDPOINT, ...place, virtualIp: VIRTUAL_IP });
}

/** A balancer on each host, with or without the virtual address for people. */
export function nodeLocal(isPublic: boolean): NodeLocalEndpoint {
  return new NodeLocalEndpoint({ ...ENDPOINT, programs, ...(isPublic ? { public: keepalived() } : {}) });
}

/** Options of a cluster of the lab. */
export interface LabClusterOptions {
  /**
   * In the phase `steady` no host begins a cluster: all masters wait for another to answer.
   *
   * @default 'bootstrap'
   */
  readonly phase?: 'bootstrap' | 'steady';
  /**
   * The number of masters.
   *
   * @default 3
   */
  readonly masters?: 1 | 3;
  /**
   * Where the hosts come from.
   *
   * @default - they exist
   */
  readonly infrastructure?: IInfrastructure;
  /**
   * Addresses of masters that have moved.
   *
   * @default - none has
   */
  readonly addresses?: Readonly<Record<string, string>>;
  /**
   * More props of the distribution.
   *
   * @default - none
   */
  readonly kubeadm?: Partial<KubeadmProps>;
  /**
   * The audit policy.
   *
   * @default - the recommended one
   */
  readonly audit?: AuditPolicy;
}

/** A cluster with an endpoint. */
export function clusterWith(endpoint: () => IApiEndpoint, options: LabClusterOptions = {}): Program {
  const { phase = 'bootstrap', masters = 3, audit = AuditPolicy.recommended() } = options;
  return (app, secrets) => {
    const distribution = kubeadm({
      kubernetesVersion: KubernetesVersion.of(CI_RELEASE),
      phase,
      secrets: ClusterSecrets.fromDirectory(secrets),
      runtime: ContainerRuntime.containerd({ version: '1.6.20', mirrors: ignitionLab.servers.registryMirrors }),
      // They need a Pod network.
      coreDns: false,
      kubeProxy: false,
      network: ClusterNetwork.manifest(MANIFEST, { podSubnet: '10.244.0.0/16' }),
      ...options.kubeadm,
    });
    const places = MASTERS.slice(0, masters).map((host) => ({
      ...host,
      address: options.addresses?.[host.name] ?? host.address,
    }));
    const infrastructure = options.infrastructure ?? hosts({ masters: places });
    return lab(app, distribution, { replicas: masters, infrastructure, endpoint: endpoint(), audit });
  };
}
