/** Certificates of the lab whose year is over, as those of a cluster that was off for long. */
import { sign } from 'node:crypto';
import { existsSync, lstatSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { PKI } from './etcd';
import type { Host } from './host';

const KUBELET = '/var/lib/kubelet/pki/kubelet-client-current.pem';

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

/** Makes a kubelet's client certificate expire. Only a master has the CA's key. */
export async function expireKubelet(host: Host, master: Host): Promise<void> {
  expire(host.disk, KUBELET, master.disk, 'ca');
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
  const ended = pem.replace(old, ofLastYear(old, key));
  writeFileSync(file, inside === undefined ? ended : text.replace(inside, Buffer.from(ended).toString('base64')));
}

function isLink(file: string): boolean {
  return lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() === true;
}

/** The same certificate, signed by the key of its CA, from two years ago until yesterday. Both times are as long as before, so that only the signature changes. */
export function ofLastYear(pem: string, key: string): string {
  const der = Buffer.from(pem.replace(/-----[A-Z ]+-----|\s/g, ''), 'base64');
  const signed = elementAt(der, elementAt(der, 0).begin);
  const algorithm = elementAt(der, signed.end);
  const at = (days: number): string =>
    `${new Date(Date.now() + days * 86_400_000).toISOString().replace(/[-:T]/g, '').slice(2, 14)}Z`;
  const text = der
    .toString('latin1', signed.start, signed.end)
    .replace(/\d{12}Z([^]{2})\d{12}Z/, `${at(-730)}$1${at(-1)}`);
  const body = Buffer.from(text, 'latin1');
  const signature = element(0x03, Buffer.concat([Buffer.of(0), sign('sha256', body, key)]));
  const whole = element(0x30, Buffer.concat([body, der.subarray(algorithm.start, algorithm.end), signature]));
  const lines = whole.toString('base64').match(/.{1,64}/g)!;
  return ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----'].join('\n');
}

/** Where an element of DER starts, its contents begin, and it ends. */
function elementAt(
  der: Buffer,
  start: number,
): { readonly start: number; readonly begin: number; readonly end: number } {
  const first = der[start + 1]!;
  const more = first < 0x80 ? 0 : first - 0x80;
  const length = more === 0 ? first : der.readUIntBE(start + 2, more);
  const begin = start + 2 + more;
  return { start, begin, end: begin + length };
}

function element(tag: number, contents: Buffer): Buffer {
  const { length } = contents;
  const header = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff];
  return Buffer.concat([Buffer.of(tag, ...header), contents]);
}
