import { supportsContainerd } from '../../kubeadm/facts/containerd-support';
import { KubernetesVersion } from '../../kubeadm/facts/kubernetes-version';

/** The containerd releases that a new program can get, newest first. The series 2.1 and 2.2 have reached their end of life. */
const CONTAINERD = ['2.3.9', '2.0.15'];

/** The versions that a new program downloads with `ContainerRuntime.containerdRelease`, by option. */
export type RuntimeVersions = Readonly<Record<'containerd' | 'runc' | 'cniPlugins', string>>;

/** The newest containerd that upstream lists for a Kubernetes release, with the series of the tools that containerd 2.3 is tested with. */
export function runtimeVersions(release: string): RuntimeVersions {
  const kubernetes = KubernetesVersion.of(release);
  const containerd = CONTAINERD.find((version) => supportsContainerd(kubernetes, version))!;
  return { containerd, runc: '1.5.4', cniPlugins: '1.9.1' };
}
