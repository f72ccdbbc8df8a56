/** Checks the option `hardening` on the processes and files of a running cluster that has the Pods of `deployEcho`. */
import { BUSYBOX_IMAGE } from './images';
import type { Lab } from './lab';
import { kubectl } from './traffic';

const FLAGS = {
  'kube-apiserver': [
    '--profiling=false',
    '--service-account-extend-token-expiration=false',
    '--kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt',
  ],
  'kube-controller-manager': ['--profiling=false'],
  'kube-scheduler': ['--profiling=false'],
};

/** The kubectl arguments that create a privileged Pod. */
export function privilegedPod(namespace: string): string {
  return `-n ${namespace} run privileged --image=${BUSYBOX_IMAGE} --privileged`;
}

export async function expectHardened(
  lab: Lab,
  kubeconfig: string,
  { masters, workers }: Readonly<Record<'masters' | 'workers', readonly string[]>>,
): Promise<void> {
  const run = (args: string) => kubectl(lab, kubeconfig, args);
  const stat = (host: string, path: string) => lab.host(host).exec(`stat -c '%a %U:%G' ${path}`);
  for (const host of [...masters, ...workers]) {
    const files = '/etc/systemd/system/kubelet.service /var/lib/kubelet/config.yaml';
    expect([host, await stat(host, files)]).toEqual([host, '600 root:root\n600 root:root\n']);
  }
  for (const host of masters) {
    expect([host, await stat(host, '/var/lib/etcd')]).toEqual([host, '700 etcd:etcd\n']);
    const processes = (await lab.host(host).exec("pgrep --full --list-full '^kube-'")).split('\n');
    for (const [program, flags] of Object.entries(FLAGS)) {
      const words = processes.map((line) => line.split(' ')).find(([, name]) => name === program);
      expect(words).toEqual(expect.arrayContaining(flags));
    }
  }

  // The API server verifies the kubelet for both commands. Mode 2 is a seccomp filter.
  expect(await run('exec daemonset/echo -- grep Seccomp: /proc/1/status')).toMatch(/2\n$/);
  expect(await run(`-n kube-system logs kube-scheduler-${masters[0]} --tail=1`)).not.toBe('');

  await expect(run(`${privilegedPod('default')} --dry-run=server`)).rejects.toThrow(
    'violates PodSecurity "baseline:latest"',
  );
  await run(`${privilegedPod('kube-system')} --dry-run=server`);
}
