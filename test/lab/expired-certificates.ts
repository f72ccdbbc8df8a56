/** Certificates of the lab whose year is over, as those of a cluster that was off for long. */
import { existsSync, lstatSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { withValidity } from '../support/certificates';
import { PKI } from './etcd';
import type { Host } from './host';

const KUBELET = ['client', 'server'].map((use) => `/var/lib/kubelet/pki/kubelet-${use}-current.pem`);

/** What kubeadm has made on a master, by the CA that has signed it. */
const BY_CA: Readonly<Record<string, readonly string[]>> = {
  ca: [
    ...[`${PKI}/apiserver.crt`, `${PKI}/apiserver-kubelet-client.crt`],
    ...['admin', 'super-admin', 'controller-manager', 'scheduler'].map((name) => `/etc/kubernetes/${name}.conf`),
  ],
  'front-proxy-ca': [`${PKI}/front-proxy-client.crt`],
  'etcd/ca': [
    `${PKI}/apiserver-etcd-client.crt`,
    ...['server', 'peer', 'healthcheck-client'].map((name) => `${PKI}/etcd/${name}.crt`),
  ],
};

/** Makes the certificates that kubeadm has created on a master expire, and restarts the programs that have read them. */
export async function expireControlPlane(master: Host): Promise<void> {
  for (const [ca, paths] of Object.entries(BY_CA)) for (const path of paths) expire(master.disk, path, master.disk, ca);
  await master.exec("pkill -9 -f '^(etcd|kube-(apiserver|controller-manager|scheduler)) '");
}

/** Makes the certificates that the CA has signed for a kubelet expire. Only a master has the CA's key. */
export async function expireKubelet(host: Host, master: Host): Promise<void> {
  for (const path of KUBELET) expire(host.disk, path, master.disk, 'ca');
  await host.exec('systemctl restart kubelet || true');
}

/** Makes the client certificate in a kubeconfig on this machine expire. */
export function expireKubeconfig(file: string, master: Host): void {
  expire('/', file, master.disk, 'ca');
}

function expire(disk: string, path: string, diskWithCa: string, ca: string): void {
  let file = join(disk, path);
  if (!existsSync(join(file, '..')) || (!existsSync(file) && !isLink(file))) return;
  if (isLink(file)) file = join(disk, readlinkSync(file));
  const text = readFileSync(file, 'utf8');
  const key = readFileSync(join(diskWithCa, PKI, `${ca}.key`), 'utf8');
  const [, inside] = /client-certificate-data: (\S+)/.exec(text) ?? [];
  const pem = inside === undefined ? text : Buffer.from(inside, 'base64').toString();
  const [old = ''] = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/.exec(pem) ?? [];
  const ended = pem.replace(old, withValidity(old, key, -730, -1));
  writeFileSync(file, inside === undefined ? ended : text.replace(inside, Buffer.from(ended).toString('base64')));
}

function isLink(file: string): boolean {
  return lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() === true;
}
