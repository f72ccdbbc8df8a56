import type { TagsByPatch } from '../../etcd/of-kubernetes';

/** A feature gate of kubeadm, in one version. */
export interface KubeadmFeatureGate {
  /** The name, as `featureGates` of a ClusterConfiguration has it. */
  readonly name: string;
  /** Whether it is enabled if the configuration does not set it. */
  readonly enabledByDefault: boolean;
  /** Whether the gate is generally available, and so locked to its default. The library rejects any other value. */
  readonly locked: boolean;
}

/**
 * The component versions that the kubeadm of a minor version installs, except etcd (`etcd/of-kubernetes.ts`), and the
 * requirements of its kubelet.
 */
export interface KubernetesFacts {
  readonly coreDns: TagsByPatch;
  readonly pause: TagsByPatch;
  readonly featureGates: readonly KubeadmFeatureGate[];
  /** Whether the kubelet, by default, does not start on a host with cgroup v1. */
  readonly refusesCgroupV1: boolean;
  /** Whether kubeadm mounts the directory of FlexVolume plugins into the controller manager. */
  readonly mountsFlexVolumes: boolean;
}

/** The oldest external etcd that the newest patch releases of kubeadm accept. Some earlier ones accept 3.5.11. */
export const OLDEST_EXTERNAL_ETCD = '3.5.24';

/** The first release in which a v1 configuration can limit anonymous requests to certain paths. */
export const LIMITED_ANONYMOUS = 34;

/** The first release whose kubelet does not work with containerd 1.x. */
export const NEEDS_CONTAINERD_2 = 38;

/** The oldest release in which a new cluster gets no warning. All earlier ones have reached their end of life. */
export const OLDEST_FOR_NEW_CLUSTERS = 34;

type GateState = 'on' | 'off' | 'locked';

function gates(states: Readonly<Record<string, GateState>>): readonly KubeadmFeatureGate[] {
  return Object.entries(states).map(([name, state]) => ({
    name,
    enabledByDefault: state !== 'off',
    locked: state === 'locked',
  }));
}

/**
 * The facts by minor version. Tests compare them with kubeadm and the kubelet of one patch release of each.
 */
export const KUBERNETES: Readonly<Record<number, KubernetesFacts>> = {
  31: {
    coreDns: { 0: 'v1.11.1', 1: 'v1.11.3' },
    pause: { 0: '3.10' },
    featureGates: gates({
      ControlPlaneKubeletLocalMode: 'off',
      EtcdLearnerMode: 'on',
      PublicKeysECDSA: 'off',
      RootlessControlPlane: 'off',
      WaitForAllControlPlaneComponents: 'off',
    }),
    refusesCgroupV1: false,
    mountsFlexVolumes: true,
  },
  32: {
    coreDns: { 0: 'v1.11.3' },
    pause: { 0: '3.10' },
    featureGates: gates({
      ControlPlaneKubeletLocalMode: 'off',
      EtcdLearnerMode: 'locked',
      NodeLocalCRISocket: 'off',
      PublicKeysECDSA: 'off',
      RootlessControlPlane: 'off',
      WaitForAllControlPlaneComponents: 'off',
    }),
    refusesCgroupV1: false,
    mountsFlexVolumes: true,
  },
  33: {
    coreDns: { 0: 'v1.12.0' },
    pause: { 0: '3.10' },
    featureGates: gates({
      ControlPlaneKubeletLocalMode: 'on',
      NodeLocalCRISocket: 'off',
      PublicKeysECDSA: 'off',
      RootlessControlPlane: 'off',
      WaitForAllControlPlaneComponents: 'on',
    }),
    refusesCgroupV1: false,
    mountsFlexVolumes: true,
  },
  34: {
    coreDns: { 0: 'v1.12.1' },
    pause: { 0: '3.10.1' },
    featureGates: gates({
      ControlPlaneKubeletLocalMode: 'on',
      NodeLocalCRISocket: 'on',
      PublicKeysECDSA: 'off',
      RootlessControlPlane: 'off',
      WaitForAllControlPlaneComponents: 'locked',
    }),
    refusesCgroupV1: false,
    mountsFlexVolumes: true,
  },
  35: {
    coreDns: { 0: 'v1.13.1' },
    pause: { 0: '3.10.1' },
    featureGates: gates({
      ControlPlaneKubeletLocalMode: 'locked',
      NodeLocalCRISocket: 'on',
      PublicKeysECDSA: 'off',
      RootlessControlPlane: 'off',
    }),
    refusesCgroupV1: true,
    mountsFlexVolumes: true,
  },
  36: {
    coreDns: { 0: 'v1.14.2' },
    pause: { 0: '3.10.2' },
    featureGates: gates({ NodeLocalCRISocket: 'locked', PublicKeysECDSA: 'off', RootlessControlPlane: 'off' }),
    refusesCgroupV1: true,
    mountsFlexVolumes: false,
  },
  37: {
    coreDns: { 0: 'v1.14.6' },
    pause: { 0: '3.10.2' },
    featureGates: gates({ RootlessControlPlane: 'off' }),
    refusesCgroupV1: true,
    mountsFlexVolumes: false,
  },
};
