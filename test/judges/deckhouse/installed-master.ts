/** What the masters of `StaticPlatform` need in addition for `kvorum apply`, which fetches a kubeconfig and checks their health. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { dump, load } from 'js-yaml';

import type { TestCa } from '../certificates';
import type { StaticPlatform } from './static-platform';

const PROGRAMS = 'kubelet kube-apiserver kube-controller-manager kube-scheduler';

/**
 * Adds a client certificate to the first master's admin.conf, and serves the API at that master's address.
 *
 * @param ca The client CA of the API server.
 * @returns The key, as the file has it.
 */
export async function provideAdminConf(platform: StaticPlatform, ca: TestCa): Promise<string> {
  const { hosts, api } = platform;
  const { cert, key } = await ca.sign('kubernetes-admin', []);
  await platform.kubectl([
    'create',
    'clusterrolebinding',
    'admin',
    '--clusterrole=cluster-admin',
    '--user=kubernetes-admin',
  ]);
  const encoded = (file: string): string => readFileSync(file, 'base64');
  const file = join(hosts.folder, 'etcd-1/etc/kubernetes/admin.conf');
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
  const host = readFileSync(join(hosts.folder, 'at-10.77.0.11'), 'utf8').trim();
  const relay = [
    process.execPath,
    join(__dirname, '../etcd-hosts/relay.cjs'),
    join(hosts.folder, 'api'),
    '0.0.0.0',
    '6443',
  ];
  hosts.startProgram('api-of-etcd-1', 'nsenter', ['-t', host, '-n', ...relay]);
  return encoded(key);
}

/** Gives hosts processes with the names of the Kubernetes components, and renews the leases that these would hold. */
export async function startComponents(platform: StaticPlatform, names: readonly string[]): Promise<void> {
  const { hosts } = platform;
  platform.holdLeases();
  for (const name of names) {
    await hosts.shell(
      name,
      `for name in ${PROGRAMS}; do setsid bash -c "exec -a $name sleep infinity" > /dev/null 2>&1 & done`,
    );
  }
}
