/** The Kubernetes releases that the lab can serve, and the programs that it needs for them. */
import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';

import { CI_RELEASE, RELEASES } from '../judges/kubernetes/releases';
import type { Judge } from '../judges/shared';
import { judge } from '../judges/shared';
import { cached, sha256 } from './cache';
import { link, write } from './files';

/** The release that `kvorum init` writes. */
export const INIT_RELEASE = RELEASES[36];
/** The release that is upgraded to `CI_RELEASE`. */
export const OLD_RELEASE = RELEASES[33];

/** The binaries that hosts download. */
export const DOWNLOADS = ['kubeadm', 'kubelet', 'kubectl'] as const;

type EtcdImage = Record<'etcd' | 'etcdctl', Judge> & { etcdutl?: Judge };

const etcd = (version: '3.6.5' | '3.6.6') =>
  ({ etcd: `etcd-${version}`, etcdctl: `etcdctl-${version}`, etcdutl: `etcdutl-${version}` }) as const;

/** For each release, the etcd image that its kubeadm installs, and the one that an upgrade needs before the next minor version. */
export const ETCD_IMAGES: Readonly<Record<LabRelease, readonly EtcdImage[]>> = {
  // The two client tools of 3.5.30 cannot be downloaded everywhere that the tests run.
  // Kubernetes has built 3.5.21-0 without etcdutl.
  [RELEASES[33]]: [
    { etcd: 'etcd-3.5.21', etcdctl: 'etcdctl-3.5.21' },
    { etcd: 'etcd-3.5.30', etcdctl: 'etcdctl-3.5', etcdutl: 'etcdutl-3.5' },
  ],
  [CI_RELEASE]: [etcd('3.6.5')],
  [RELEASES[35]]: [etcd('3.6.6')],
  [RELEASES[36]]: [{ ...etcd('3.6.5'), etcd: 'etcd-3.6.8' }],
};

const kubernetes = <Minor extends 33 | 35 | 36>(minor: Minor) =>
  ({
    kubeadm: `kubeadm-1.${minor}`,
    kubelet: `kubelet-1.${minor}`,
    kubectl: `kubectl-1.${minor}`,
    'kube-apiserver': `kube-apiserver-1.${minor}`,
    'kube-controller-manager': `kube-controller-manager-1.${minor}`,
    'kube-scheduler': `kube-scheduler-1.${minor}`,
    'kube-proxy': `kube-proxy-1.${minor}`,
  }) as const;

/** For each release, the names that scripts/judges.sh has for its binaries. */
export const BINARIES = {
  [RELEASES[33]]: kubernetes(33),
  [CI_RELEASE]: {
    kubeadm: 'kubeadm-1.34',
    kubelet: 'kubelet',
    kubectl: 'kubectl',
    'kube-apiserver': 'kube-apiserver',
    'kube-controller-manager': 'kube-controller-manager',
    'kube-scheduler': 'kube-scheduler',
    'kube-proxy': 'kube-proxy',
  },
  [RELEASES[35]]: kubernetes(35),
  [RELEASES[36]]: kubernetes(36),
} as const;

/** The names that scripts/judges.sh has for the binaries of the containerd that `kvorum init` writes. */
export const CONTAINERD_BINARIES = {
  containerd: 'containerd-2',
  'containerd-shim-runc-v2': 'containerd-shim-2',
  ctr: 'ctr-2',
} as const;

export type LabRelease = keyof typeof BINARIES;
export type Binary = keyof (typeof BINARIES)[LabRelease];

const TOOLS: readonly Judge[] = [
  ...(['debootstrap', 'apt-ftparchive', 'docker-registry', 'busybox', 'ssh', 'ignition-2.14', 'kubectl'] as const),
  ...(['coredns', 'flanneld', 'install-conf', 'iptables', 'nft', 'conntrack', 'curl'] as const),
];

/** Everything that a lab with these releases needs from scripts/judges.sh. */
export function labJudges(releases: readonly LabRelease[] = [CI_RELEASE]): readonly Judge[] {
  const groups = [
    ...releases.flatMap((release) => [BINARIES[release], ...ETCD_IMAGES[release]]),
    ...(releases.includes(INIT_RELEASE) ? [CONTAINERD_BINARIES] : []),
  ];
  return [...new Set([...TOOLS, ...groups.flatMap((group) => Object.values<Judge>(group))])];
}

/** The file of a binary. Its path names the version. */
export const binaryOf = (release: LabRelease, name: Binary): string => realpathSync(judge(BINARIES[release][name]));

export function checksumsOf(release: LabRelease): Record<(typeof DOWNLOADS)[number], string> {
  const of = (name: Binary) => sha256(readFileSync(binaryOf(release, name)));
  return { kubeadm: of('kubeadm'), kubelet: of('kubelet'), kubectl: of('kubectl') };
}

/** Returns a folder like one of Kubernetes' download site, where a .sha256 file holds only the digest. */
export function buildDownloads(release: LabRelease): Promise<string> {
  const files = DOWNLOADS.map((name) => binaryOf(release, name));
  return cached('downloads', files, async (folder) => {
    const checksums = checksumsOf(release);
    for (const name of DOWNLOADS) {
      link(join(folder, name), binaryOf(release, name));
      write(join(folder, `${name}.sha256`), checksums[name]);
    }
  });
}
