/**
 * Sends ten requests a second to the API, each on a new TLS connection: quorum reads, and every fifth a write. It prints a
 * `Request` as JSON for each. When standard input ends, it completes the open requests and exits.
 *
 * usage: probe-client.ts KUBECONFIG ADDRESS
 */
import { readFileSync } from 'node:fs';
import { request } from 'node:https';
import { createSecureContext } from 'node:tls';

import type { Request } from './probe';

const [file = '', address] = process.argv.slice(2);
const kubeconfig = readFileSync(file, 'utf8');
const field = (name: string): string => new RegExp(`${name}: (\\S+)`).exec(kubeconfig)![1]!;
const pem = (name: string): Buffer => Buffer.from(field(`${name}-data`), 'base64');
const server = new URL(field('server'));
const connection = {
  host: address,
  port: server.port,
  servername: server.hostname,
  agent: false,
  timeout: 3000,
  secureContext: createSecureContext({
    ca: pem('certificate-authority'),
    cert: pem('client-certificate'),
    key: pem('client-key'),
  }),
};

const READ = { path: '/api/v1/namespaces/kube-system' };
const writeOf = (name: string) => ({
  method: 'PATCH',
  path: `/api/v1/namespaces/default/configmaps/${name}?fieldManager=probe&force=true`,
  headers: { 'Content-Type': 'application/apply-patch+yaml' },
});

function send(number: number): void {
  const isWrite = number % 5 === 0;
  // Open writes must not share an object: the API server would repeat all but one of them, until they time out.
  const name = `probe-${address}-${number % 50}`;
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { number: `${number}` } };
  const sentAt = Date.now();
  let isOk = false;
  const call = request({ ...connection, ...(isWrite ? writeOf(name) : READ) }, (response) => {
    isOk = response.statusCode === 200 || response.statusCode === 201;
    response.on('error', () => (isOk = false)).resume();
  });
  call.on('timeout', () => call.destroy(new Error('timeout')));
  call.on('error', () => (isOk = false));
  call.on('close', () => console.log(JSON.stringify({ sentAt, endedAt: Date.now(), isOk } satisfies Request)));
  call.end(isWrite ? JSON.stringify(body) : undefined);
}

let sent = 0;
const timer = setInterval(() => send(sent++), 100);
process.stdin.on('end', () => clearInterval(timer)).resume();
