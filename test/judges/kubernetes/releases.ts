/** The Kubernetes releases whose binaries scripts/judges.sh installs. A test compares them with what each binary reports. */
import type { Judge } from '../shared';

/** The release that CI tests with and that the cluster lab runs: `KUBERNETES` in scripts/judges.sh. */
export const CI_RELEASE = '1.34.3';

/** One release for each supported minor version. */
export const RELEASES = {
  31: '1.31.4',
  32: '1.32.3',
  33: '1.33.4',
  34: CI_RELEASE,
  35: '1.35.4',
  36: '1.36.8',
  37: '1.37.2',
} as const;

/** A supported minor version: 34 for Kubernetes 1.34. */
export type Minor = keyof typeof RELEASES;

/** All of them, in ascending order. */
export const MINORS = Object.keys(RELEASES).map(Number) as readonly Minor[];

/** The minor version of `CI_RELEASE`. */
export const CI_MINOR = 34 satisfies Minor;

/** The binary of each component, by its key in `extraArgs`. */
export const COMPONENTS = {
  apiServer: 'kube-apiserver',
  controllerManager: 'kube-controller-manager',
  scheduler: 'kube-scheduler',
  kubelet: 'kubelet',
} as const;

/** The name of a component's binary. */
export type Component = (typeof COMPONENTS)[keyof typeof COMPONENTS];

/** The name under which scripts/judges.sh installs a binary. The components of the CI release have no suffix. */
export function binaryName(command: Component | 'kubeadm', minor: Minor): Judge {
  if (command === 'kubeadm') return `kubeadm-1.${minor}`;
  return minor === CI_MINOR ? command : `${command}-1.${minor}`;
}
