/** What the masters of `StaticPlatform` need in addition for `kvorum apply`, which fetches a kubeconfig and checks their health. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { dump, load } from 'js-yaml';

import type { TestCa } from '../certificates';
import { hostNamed } from '../etcd/etcd-hosts';
import type { StaticPlatform } from './static-platform';

const PROGRAMS = 'kubelet kube-apiserver kube-controller-manager kube-scheduler';

/**
 * Adds a client certificate to a master's admin.conf.
 *
 * @param ca The client CA of the API server.
 * @returns The key, as the file has it.
 */
export async function provideAdminConf(platform: StaticPlatform, ca: TestCa, master = 'etcd-1'): Promise<string> {
  const { hosts, api } = platform;
  const { cert, key } = await ca.sign('kubernetes-admin', []);
  const binding = ['clusterrolebinding', 'admin'];
  if ((await platform.kubectl(['get', ...binding, '--ignore-not-found'])) === '') {
    await platform.kubectl(['create', ...binding, '--clusterrole=cluster-admin', '--user=kubernetes-admin']);
  }
  const encoded = (file: string): string => readFileSync(file, 'base64');
  const file = join(hosts.folder, master, 'etc/kubernetes/admin.conf');
  const config = load(readFileSync(file, 'utf8')) as Record<'clusters' | 'users', object[]>;
  const authority = encoded(join(api.folder, 'tls/apiserver.crt'));
  config.clusters.push({
    name: 'x509',
    cluster: { server: 'https://127.0.0.1:6445', 'certificate-authority-data': authority },
  });
  config.users.push({
    name: 'x509',
    user: { 'client-certificate-data': encoded(cert), 'client-key-data': encoded(key) },
  });
  writeFileSync(file, dump(config, { lineWidth: -1 }));
  return encoded(key);
}

/** Serves the API and its proxy on each host, starts processes with the names of the Kubernetes components, and renews their leases. */
export async function startComponents(
  platform: StaticPlatform,
  names: readonly string[],
  programs = PROGRAMS,
): Promise<void> {
  const { hosts } = platform;
  platform.holdLeases();
  const relay = [process.execPath, join(__dirname, '../etcd-hosts/relay.cjs'), join(hosts.folder, 'api')];
  for (const name of names) {
    const host = readFileSync(join(hosts.folder, `at-${hostNamed(name).address}`), 'utf8').trim();
    hosts.startProgram(`api-of-${name}`, 'nsenter', ['-t', host, '-n', ...relay, '0.0.0.0', '6443']);
    hosts.startProgram(`proxy-of-${name}`, 'nsenter', ['-t', host, '-n', ...relay, '127.0.0.1', '6445']);
    await hosts.shell(
      name,
      `for name in ${programs}; do setsid bash -c "exec -a $name sleep infinity" > /dev/null 2>&1 & done`,
    );
  }
}
