/** The images of Kubernetes' end-to-end tests that the lab can make. They have upstream's names, and Debian's tools. */
import { must } from '../../judges/run';
import { judge } from '../../judges/shared';
import { busybox } from '../images';
import type { Image } from '../images';
import { buildLayer } from '../layers';
import type { Layer } from '../layers';

const NGINX_CONFIG = `daemon off; user root; pid /tmp/nginx.pid; error_log stderr; events {}
http {
  access_log off;
  server { listen 80; return 200; }
}
`;
const ACCOUNTS = {
  'etc/passwd': 'root:x:0:0::/root:/bin/sh\nnobody:x:65534:65534::/:/bin/false\n',
  'etc/group': 'root:x:0:\nnogroup:x:65534:\n',
};

export async function listTestImages(): Promise<readonly Image[]> {
  // Unlike upstream's, Debian's BusyBox shell drops variables with unusual names. So `sh` is bash, and only /bin/sh is BusyBox.
  const shell = await buildLayer({ binaries: { 'bin/bash': '/bin/bash' }, links: { 'usr/local/bin/sh': '/bin/bash' } });
  const base = [await busybox(), shell, await buildLayer({ texts: ACCOUNTS })];
  const networkTools = await buildLayer({
    binaries: {
      'usr/local/bin/curl': judge('curl'),
      'usr/local/bin/dig': judge('dig'),
      'usr/local/bin/getent': '/usr/bin/getent',
      'usr/local/bin/nc': judge('nc.openbsd'),
    },
    // BusyBox's shell would prefer its own nc, which lacks flags that the tests use.
    links: { 'bin/sh': 'bash' },
  });
  const program = await buildLayer({
    binaries: { agnhost: judge('agnhost-1.36') },
    links: { 'agnhost-2': 'agnhost' },
  });
  const layers = [...base, networkTools, program, await buildCertificate()];
  const agnhost = { layers, entrypoint: ['/agnhost'], command: ['pause'] };
  const page = await buildLayer({ texts: { 'data.json': '{ "image": "nautilus.jpg" }' } });
  // A test mounts this image as a volume, and looks for these words.
  const volume = await buildLayer({ texts: { 'data.json': 'kitten.jpg', 'etc/os-release': 'Alpine Linux' } });
  const nginx = await buildLayer({
    binaries: { 'usr/local/bin/nginx': judge('nginx') },
    texts: { 'etc/nginx/nginx.conf': NGINX_CONFIG, 'var/lib/nginx/.keep': '' },
  });
  const apiServer = await buildLayer({ binaries: { 'sample-apiserver': judge('sample-apiserver-1.36') } });
  const images: readonly Image[] = [
    { name: 'agnhost', tag: '2.63.0', ...agnhost },
    // The tests of rolling updates need a second tag.
    { name: 'agnhost', tag: '2.55', ...agnhost },
    { name: 'nautilus', tag: '1.8', ...agnhost, layers: [...layers, page], command: ['test-webserver'] },
    { name: 'kitten', tag: '1.8', layers: [volume] },
    { name: 'busybox', tag: '1.37.0-1', layers: base, command: ['sh'] },
    { name: 'glibc-dns-testing', tag: '2.0.0', layers: [...base, networkTools] },
    { name: 'nginx', tag: '1.15-4', layers: [...base, nginx], command: ['nginx'] },
    { name: 'sample-apiserver', tag: '1.29.2', layers: [apiServer], entrypoint: ['/sample-apiserver'] },
  ];
  return images.map((image) => ({ ...image, name: `e2e-test-images/${image.name}` }));
}

/** agnhost serves TLS with these files. Each has both the key and the certificate. */
async function buildCertificate(): Promise<Layer> {
  const pem = await must(
    judge('openssl'),
    'req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout -'.split(' '),
  );
  return buildLayer({ texts: { 'localhost.crt': pem, 'localhost.key': pem } });
}
