import { KvorumError, raise } from '../../core/errors/error';
import { show } from '../../core/errors/format';
import type { Schema } from '../../core/schema/schema';
import { instance } from '../../core/schema/schema';
import { ETCD_OF_KUBERNETES, tagOfPatch } from '../../etcd/of-kubernetes';
import { EtcdVersion } from '../../etcd/version';
import { HOST } from './codes/hosts';
import type { KubeadmFeatureGate, KubernetesFacts } from './kubernetes-facts';
import { KUBERNETES } from './kubernetes-facts';

const FORM = /^v?1\.(0|[1-9]\d{0,2})\.(0|[1-9]\d{0,2})$/;
const REGISTRY = 'registry.k8s.io';
const MINORS = Object.keys(KUBERNETES).map(Number);
const OLDEST = Math.min(...MINORS);
const NEWEST = Math.max(...MINORS);
const MARK = Symbol.for('kvorum/KubernetesVersion');

/**
 * A Kubernetes release for kubeadm clusters: 1.31 or later. It determines the images of the control plane, and what
 * kubeadm and the kubelet accept. A release that is newer than the library is treated like the newest known one, with a
 * warning.
 */
export class KubernetesVersion {
  /**
   * Parses a release number. The patch version is required, so that all hosts get the same release, also when one is
   * rebuilt later.
   *
   * @param version `1.36.3`, or `v1.36.3`.
   * @throws KV6510 without a patch level, KV6511 for a version before 1.31.
   */
  public static of(version: string): KubernetesVersion {
    const [, minor, patch] = (typeof version === 'string' ? FORM.exec(version) : null) ?? [];
    if (minor === undefined || patch === undefined) {
      return raise(
        new KvorumError(HOST.unfinishedVersion, undefined, {
          message: 'this is not a Kubernetes version with a patch version',
          given: show(version),
          allowed: 'three numbers, for example 1.36.3',
        }),
      );
    }
    return Number(minor) < OLDEST ? raise(tooOld(version)) : new KubernetesVersion(Number(minor), Number(patch));
  }

  /** Whether `x` is a version, also one from another copy of the library. */
  public static isKubernetesVersion(x: unknown): x is KubernetesVersion {
    return typeof x === 'object' && x !== null && MARK in x;
  }

  private constructor(
    /** The minor version: 36 in 1.36.3. */
    public readonly minor: number,
    /** The patch level: 3 in 1.36.3. */
    public readonly patch: number,
  ) {
    Object.defineProperty(this, MARK, { value: true });
  }

  /** The version number, for example `1.36.3`. */
  public get version(): string {
    return `1.${this.minor}.${this.patch}`;
  }

  /** The tag of its images, for example `v1.36.3`. */
  public get tag(): string {
    return `v${this.version}`;
  }

  /** Whether this is the given minor version or a later one: 1.36.3 is at least 36. */
  public isAtLeast(minor: number): boolean {
    return this.minor >= minor;
  }

  /** The minor version whose data applies: this one, or the newest that the library supports. */
  public get knownMinor(): number {
    return Math.min(this.minor, NEWEST);
  }

  /** The etcd version that kubeadm installs on the masters. */
  public get etcd(): EtcdVersion {
    return EtcdVersion.of(this.tagOf('etcd'));
  }

  /** The pause image. The container runtime must use the same one. */
  public get pauseImage(): string {
    return `${REGISTRY}/pause:${this.tagOf('pause')}`;
  }

  /**
   * The images of a control plane with etcd on the masters, as `kubeadm config images list` prints them.
   *
   * @param repository Where they come from, the `imageRepository` of kubeadm's configuration.
   */
  public images(repository: string = REGISTRY): readonly string[] {
    // Only the official Kubernetes registry keeps CoreDNS in a separate folder.
    const coreDns = repository === REGISTRY ? 'coredns/coredns' : 'coredns';
    return [
      ...['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kube-proxy'].map(
        (program) => `${program}:${this.tag}`,
      ),
      `${coreDns}:${this.tagOf('coreDns')}`,
      `pause:${this.tagOf('pause')}`,
      `etcd:${this.tagOf('etcd')}`,
    ].map((image) => `${repository}/${image}`);
  }

  /** The feature gates of this kubeadm. It rejects other gates. A locked one supports only its default. */
  public get featureGates(): readonly KubeadmFeatureGate[] {
    return this.facts.featureGates;
  }

  /**
   * Whether the kubelet refuses to start on hosts with cgroup v1 unless `failCgroupV1` is false, and kubeadm rejects
   * such hosts. Since 1.35.
   */
  public get refusesCgroupV1(): boolean {
    return this.facts.refusesCgroupV1;
  }

  /**
   * Whether kubeadm mounts the directory of FlexVolume plugins into the controller manager. By default it is below
   * /usr, which is read-only on hosts that boot from Ignition. Until 1.36.
   */
  public get mountsFlexVolumes(): boolean {
    return this.facts.mountsFlexVolumes;
  }

  /** The version number, for example `1.36.3`. */
  public toString(): string {
    return this.version;
  }

  private get facts(): KubernetesFacts {
    return KUBERNETES[this.knownMinor]!;
  }

  private tagOf(image: 'coreDns' | 'etcd' | 'pause'): string {
    const tags = image === 'etcd' ? ETCD_OF_KUBERNETES[this.knownMinor]! : this.facts[image];
    return tagOfPatch(tags, this.minor > NEWEST ? Infinity : this.patch);
  }
}

/** The schema of a KubernetesVersion prop. */
export const KUBERNETES_VERSION: Schema<KubernetesVersion> = instance("KubernetesVersion.of('1.36.3')", (value) =>
  KubernetesVersion.isKubernetesVersion(value),
);

function tooOld(version: string): KvorumError {
  return new KvorumError(HOST.unknownVersion, undefined, {
    message: 'its kubeadm does not read kubeadm.k8s.io/v1beta4, in which configurations are written',
    given: show(version),
    allowed: `1.${OLDEST} and later`,
  });
}
