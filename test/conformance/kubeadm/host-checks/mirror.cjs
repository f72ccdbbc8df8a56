// The servers of mock-hosts.sh: files and image manifests on the ports 80 and 443, and a proxy for mirror.example.org on 3128.
const { once } = require('node:events');
const { appendFileSync, readFileSync } = require('node:fs');
const http = require('node:http');
const https = require('node:https');

const folder = process.argv[2];
const FILES = /^\/(?:release\/v1\.3[45]\.3\/bin\/linux\/a..64\/kubeadm|debian\/Packages|github\/.*\.(?:tar\.gz|tgz))$/;
const MANIFESTS =
  /^\/v2\/(?:copy\/)?(?:kube-apiserver\/manifests\/v1\.3[45]\.3|flannel-io\/[\w-]+\/manifests\/v[\w.-]+)$/;

/** @type {(request: import('node:http').IncomingMessage) => number} */
function statusOf({ url = '', headers }) {
  const { pathname } = new URL(url, 'http://server');
  if (pathname === '/v2/' || pathname.startsWith('/v2/token/')) return 401;
  if (pathname.includes('/busy/')) return 503;
  // As the reference registry does, it hides a manifest from a client that does not accept its type.
  if (MANIFESTS.test(pathname)) return headers.accept?.includes('vnd.oci.image.manifest.v1+json') ? 200 : 404;
  return FILES.test(pathname) ? 200 : 404;
}

/** @type {import('node:http').RequestListener} */
function serve(request, response) {
  appendFileSync(`${folder}/requests`, `${request.socket.remoteAddress} ${request.url}\n`);
  response.writeHead(statusOf(request)).end();
}

/** @type {import('node:http').RequestListener} */
function forward(request, response) {
  if (request.url?.startsWith('http://mirror.example.org/')) serve(request, response);
  else response.writeHead(403).end();
}

const tls = { key: readFileSync(`${folder}/tls.key`), cert: readFileSync(`${folder}/tls.crt`) };
const servers = [
  http.createServer(serve).listen(80, '10.77.0.1'),
  https.createServer(tls, serve).listen(443, '10.77.0.1'),
  http.createServer(forward).listen(3128, '10.77.0.1'),
];
void Promise.all(servers.map((server) => once(server, 'listening'))).then(() => process.stdout.write('\n'));
