import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';

import { run } from '../judges/run';
import { write } from '../lab/files';
import { freshFolder } from '../support/folders';

const folder = freshFolder();
const host = (): string => `127.0.0.1:${(server.address() as AddressInfo).port}`;

/** A release server that redirects, and a registry that needs a token for the repositories below `guarded`. */
const server = createServer(({ url = '', headers }, response) => {
  const { pathname, searchParams } = new URL(url, 'http://127.0.0.1');
  const [, repository, tag] = /^\/v2\/(.+)\/manifests\/(.+)$/.exec(pathname) ?? [];
  if (pathname === '/token') {
    const isKnown = searchParams.get('service') === 'mock' && !searchParams.get('scope')!.includes('private');
    response.writeHead(isKnown ? 200 : 403).end(JSON.stringify({ token: searchParams.get('scope') }));
  } else if (repository?.startsWith('guarded/') && headers.authorization !== `Bearer repository:${repository}:pull`) {
    response.writeHead(401, { 'www-authenticate': `Bearer realm="http://${host()}/token",service="mock"` }).end();
  } else if (repository !== undefined) {
    response
      .writeHead(['1.0', '1.2.3-0', '1.2.4-0'].includes(tag) && headers.accept!.includes('oci.image.index') ? 200 : 404)
      .end();
  } else if (pathname.startsWith('/release/')) {
    response.writeHead(302, { location: pathname.replace('release', 'storage') }).end();
  } else if (/^\/v(2\.3\.[4569])\/tool-\1\.(?:amd64|arm64)$/.test(pathname)) {
    response.end();
  } else if (pathname === '/cut') {
    response.destroy();
  } else if (pathname.startsWith('/storage/amd64')) {
    // It never ends, so a script that reads whole files would not return.
    response.write('content');
  } else {
    response.writeHead(404).end();
  }
});
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void server.close());

async function check(...addresses: readonly string[]) {
  const page = join(folder(), 'downloads.md');
  const rows = addresses.map((address) => `| name | \`${address.replace('HOST', host())}\` | \`not/this:1\` |\n`);
  write(page, `| what | address | source |\n|---|---|---|\n${rows.join('')}`);
  const { code, stdout } = await run(process.execPath, [join(__dirname, '../../scripts/downloads.cjs'), page]);
  return [code, ...stdout.replaceAll(host(), 'HOST').split('\n').slice(0, -1)];
}

it('follows redirects, gets tokens, and names what it cannot check', async () => {
  expect(await check('http://HOST/release/amd64{,.sha256}', 'HOST/{open,guarded}/app:1.0', 'debian-13')).toEqual([
    0,
    'ok   http://HOST/release/amd64',
    'ok   http://HOST/release/amd64.sha256',
    'ok   HOST/open/app:1.0',
    'ok   HOST/guarded/app:1.0',
    'skip debian-13: it is neither a URL nor an image',
  ]);
});

it('reports every address that fails', async () => {
  const addresses = ['http://HOST/{release/arm64,cut}', 'HOST/guarded/{app:2.0,private:1.0}', 'HOST/open/app:1.0'];
  expect(await check(...addresses)).toEqual([
    1,
    'FAIL http://HOST/release/arm64: HTTP status 404',
    'FAIL http://HOST/cut: UND_ERR_SOCKET',
    'FAIL HOST/guarded/app:2.0: HTTP status 404',
    'FAIL HOST/guarded/private:1.0: HTTP status 403',
    'ok   HOST/open/app:1.0',
  ]);
});

it('names the newest patch release once, also after a gap', async () => {
  const addresses = ['http://HOST/v2.3.4/tool-2.3.4.{amd64,arm64}', 'http://HOST/v2.3.9/tool-2.3.9.amd64'];
  const lines = await check(...addresses, 'HOST/open/app:1.2.3-0');
  expect(lines.filter((line) => !String(line).startsWith('ok'))).toEqual([
    0,
    'OLD  name 2.3.4: the newest patch release is 2.3.9',
    'OLD  name 1.2.3: the newest patch release is 1.2.4',
  ]);
});

it('fails on a page without addresses', async () => {
  expect(await check()).toEqual([1]);
});
