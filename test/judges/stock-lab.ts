/** Unmodified Debian hosts in namespaces, with a package mirror, a file server and a registry: `tools/stock-lab` of the shared data. */
import { mkdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

import type { Outcome } from './run';
import { must, run } from './run';
import type { Judge } from './shared';
import { judge, shared } from './shared';

/** The binaries that the lab serves as files and images, by their names there. */
const BINARIES: Readonly<Record<string, Judge>> = {
  kubeadm: 'kubeadm-1.34',
  kubelet: 'kubelet',
  kubectl: 'kubectl-1.34',
  'kube-apiserver': 'kube-apiserver',
  'kube-controller-manager': 'kube-controller-manager',
  'kube-scheduler': 'kube-scheduler',
  'kube-proxy': 'kube-proxy',
  etcd: 'etcd',
  etcdctl: 'etcdctl-3.6',
  coredns: 'coredns',
  flanneld: 'flanneld',
  'install-conf': 'install-conf',
};

export const STOCK_LAB = {
  shared: ['tools/stock-lab'],
  judges: [
    ...Object.values(BINARIES),
    'etcdutl-3.6',
    'docker-registry',
    'debootstrap',
    'apt-ftparchive',
    'conntrack',
    'nft',
    'iptables',
    'ssh',
  ],
} as const;

/** The address of the lab's mirror, file server and registry. */
export const SERVER = '10.77.0.1';

const RUN = '/var/tmp/stock-lab';
const NAME = 'kvorum';
const HALF_AN_HOUR = 1_800_000;
// The build needs the machine's settings for apt.
const options = {
  env: { ...(process.env as Record<string, string>), STOCK_LAB_NAME: NAME, STOCK_LAB_RUN: RUN },
  limit: HALF_AN_HOUR,
};
const script = (): string => shared('tools/stock-lab/lab.py');

/** The SSH known_hosts file of the lab. */
export const KNOWN_HOSTS = join(RUN, NAME, 'known_hosts');

/** Runs a command of lab.py, which must succeed. */
export const lab = (...args: readonly string[]): Promise<string> => must('python3', [script(), ...args], options);

/** Runs a command on the lab's network, where `ssh` reaches the hosts. */
export const inLab = (...command: readonly string[]): Promise<Outcome> =>
  run('python3', [script(), 'run', ...command], options);

/**
 * Builds the lab, and boots hosts.
 *
 * @param hosts The last number of each host's address, by name.
 */
export async function startLab(folder: string, hosts: Readonly<Record<string, number>>): Promise<void> {
  const binaries = join(folder, 'bin');
  mkdirSync(binaries);
  for (const [name, program] of Object.entries(BINARIES)) symlinkSync(judge(program), join(binaries, name));
  // An interrupted run may have left hosts behind.
  await lab('down');
  await lab('build', binaries);
  await lab('up', ...Object.entries(hosts).map(([name, number]) => `${name}=${number}`));
}

/** Cuts the power of a host, and removes its disk and its SSH key. */
export async function destroyHost(name: string, address: string): Promise<void> {
  const powerOff = 'import runpy, sys; runpy.run_path(sys.argv[1])["Host"](sys.argv[2]).off()';
  await must('python3', ['-c', powerOff, script(), name], options);
  rmSync(join(RUN, NAME, 'hosts', name), { recursive: true });
  await must('ssh-keygen', ['-f', KNOWN_HOSTS, '-R', address]);
}
