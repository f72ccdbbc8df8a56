import { PLAIN_PATH_PATTERN } from '../../core/schema/patterns';
import { either, flag, object, optional, text } from '../../core/schema/schema';

/** The software in an operating system image that a cluster can use. The synth checks the program against it. */
export interface ImageContents {
  /**
   * kubeadm, the kubelet with its unit, and kubectl in /usr/bin: their version, such as 1.36 or 1.36.3, or whether they
   * are installed.
   *
   * @default - as in the public image
   */
  readonly kubernetes?: boolean | string;
  /**
   * containerd: its version, such as 2.1, or whether it is installed.
   *
   * @default - as in the public image
   */
  readonly containerd?: boolean | string;
  /**
   * Whether it has CRI-O.
   *
   * @default - as in the public image
   */
  readonly crio?: boolean;
  /**
   * Whether it has podman.
   *
   * @default - as in the public image
   */
  readonly podman?: boolean;
  /**
   * Whether it has haproxy, with `haproxy.service`.
   *
   * @default - as in the public image
   */
  readonly haproxy?: boolean;
  /**
   * Whether it has keepalived, with `keepalived.service`.
   *
   * @default - as in the public image
   */
  readonly keepalived?: boolean;
  /**
   * The directory of the standard CNI plugins.
   *
   * @default - as in the public image
   */
  readonly cniPlugins?: string;
}

const VERSION = text({ pattern: /^\d{1,3}\.\d{1,3}(?:\.\d{1,3})?$/, form: 'a version, for example 2.1 or 1.36.3' });

/** The schema of `ImageContents`. */
export const IMAGE_CONTENTS = object<ImageContents>({
  kubernetes: optional(either(flag(), VERSION)),
  containerd: optional(either(flag(), VERSION)),
  crio: optional(flag()),
  podman: optional(flag()),
  haproxy: optional(flag()),
  keepalived: optional(flag()),
  cniPlugins: optional(text(PLAIN_PATH_PATTERN)),
});

/** The k8s stream of ALT Container OS, from its build recipe. No image with a later Kubernetes is known. */
export const ALT_CONTENTS: ImageContents = {
  kubernetes: '1.22',
  crio: true,
  podman: true,
  cniPlugins: '/usr/libexec/cni',
};

/** Fedora CoreOS 40 and later, from its package list. */
export const FEDORA_COREOS_CONTENTS: ImageContents = { containerd: true, podman: true };

// Keyed by the major number of a stable or LTS release. From the tags of flatcar/scripts.
const FLATCAR_CONTAINERD: Readonly<Record<string, string>> = {
  4081: '1.7',
  4230: '1.7',
  4459: '2.0',
  4593: '2.1',
  4757: '2.3',
};

/** The software in a Flatcar release, such as 4593.2.5. */
export function flatcarContents(release = ''): ImageContents {
  return { containerd: FLATCAR_CONTAINERD[release.split('.')[0] ?? ''] ?? true };
}
