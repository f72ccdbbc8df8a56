/** download.sh with the real curl and tar, on a host that is a folder. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, dirname, join } from 'node:path';

import { DOWNLOAD_SOURCE } from '../../lib/machine/downloads/downloads';
import { withIgnitionSettings } from '../../lib/machine/downloads/downloads';
import { run } from '../judges/run';
import { skipWithout } from '../judges/shared';
import { freshFolder } from '../support/folders';

skipWithout({ linux: true, judges: ['curl'] });

const folder = freshFolder();
const at = (path: string): string => join(folder(), path);
const sha256 = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex');

let served: Record<string, string | Buffer>;
let requests: string[];
let base: string;
const server = createServer(({ url = '' }, response) => {
  requests.push(url);
  response.writeHead(url in served ? 200 : 404).end(served[url]);
});

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
afterAll(() => server.close());
beforeEach(() => {
  served = { '/tool': 'one' };
  requests = [];
  write('bin/systemctl', `#!/bin/sh\necho "$*" >> ${at('systemctl.log')}\n`);
  write('bin/uname', '#!/bin/sh\necho x86_64\n');
  write('bin/sync', '#!/bin/sh\n');
  write(
    'download.sh',
    DOWNLOAD_SOURCE.replace(/\/(?:etc|var|usr)\//g, (path) => at(path)),
  );
});

function write(path: string, content: string): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), content, { mode: 0o755 });
}

function download(lines: readonly string[], ...args: readonly string[]) {
  write('etc/kvorum/downloads/test.list', lines.map((line) => `${line}\n`).join(''));
  return run('bash', [at('download.sh'), ...args], {
    env: { PATH: `${at('bin')}:${process.env.PATH}`, no_proxy: '*' },
  });
}

const tool = (checksum = sha256('one')): string => `binary any ${at('opt/tool')} ${base}/tool ${checksum}`;

it('installs a binary once, and keeps one that an upgrade has replaced', async () => {
  expect(await download([tool()])).toMatchObject({ code: 0, stderr: '' });
  expect([readFileSync(at('opt/tool'), 'utf8'), statSync(at('opt/tool')).mode & 0o777]).toEqual(['one', 0o755]);
  write('opt/tool', 'upgraded');
  await download([tool()]);
  expect([readFileSync(at('opt/tool'), 'utf8'), requests]).toEqual(['upgraded', ['/tool']]);
  expect(existsSync(at('systemctl.log'))).toBe(false);
});

it("uses Ignition's proxy", async () => {
  served = { 'http://files.invalid/tool': 'one' };
  write('etc/kvorum/downloads/http_proxy', base);
  write('etc/kvorum/downloads/no_proxy', 'other.invalid');
  expect(await download([tool().replace(base, 'http://files.invalid')])).toMatchObject({ code: 0, stderr: '' });
  expect(requests).toEqual(['http://files.invalid/tool']);
});

it("adds Ignition's CAs to those of the system", async () => {
  write('etc/ssl/certs/ca-certificates.crt', 'system');
  write('etc/kvorum/downloads/ca-0.pem', 'own');
  await download([tool()]);
  expect(readFileSync(at('var/lib/kvorum/downloads/ca-bundle.pem'), 'utf8')).toBe('system\nown\n');
});

it("a config passes Ignition's settings on only if it has downloads", () => {
  const ignition = {
    proxy: { http_proxy: 'http://gate:3128' },
    security: { tls: { certificate_authorities: [{ inline: 'own' }] } },
  };
  const files = (name: string) =>
    withIgnitionSettings({ variant: 'fcos', version: '1.6.0', ignition, systemd: { units: [{ name }] } }).storage
      ?.files;
  expect(files('other.service')).toBeUndefined();
  expect(files('kvorum-download.service')?.map(({ path, contents }) => [basename(path), contents?.inline])).toEqual([
    ['http_proxy', 'http://gate:3128'],
    ['https_proxy', 'http://gate:3128'],
    ['ca-0.pem', 'own'],
  ]);
});

it('downloads again after a change of the line, or if the file is gone', async () => {
  await download([tool()]);
  served['/tool'] = 'two';
  await download([tool(sha256('two'))]);
  rmSync(at('opt/tool'));
  await download([tool(sha256('two'))]);
  expect([readFileSync(at('opt/tool'), 'utf8'), requests.length]).toEqual(['two', 3]);
});

it('keeps the old file if the checksum is wrong', async () => {
  write('opt/tool', 'old');
  const { code, stderr } = await download([tool(sha256('other'))]);
  expect([code, stderr]).toEqual([1, `${base}/tool does not have the checksum ${sha256('other')}\n`]);
  expect([readdirSync(at('opt')), readFileSync(at('opt/tool'), 'utf8')]).toEqual([['tool'], 'old']);
});

it.each([
  ['a bare checksum', sha256('one'), 0],
  ['a list', `${sha256('x')}  tool.arm64\r\n${sha256('one')} *tool\r\n`, 0],
  ['a signed list', `-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA256\n\n${sha256('one')}  tool\n`, 0],
  ['a list without the file', `${sha256('one')}  other\n`, 1],
  ['a login page', '<html>', 1],
  ['a wrong checksum', sha256('x'), 1],
])('checks against a published file with %s', async (_, text, expected) => {
  served['/SUMS'] = text;
  const { code } = await download([tool(`${base}/SUMS`)]);
  expect([code, existsSync(at('opt/tool'))]).toEqual([expected, expected === 0]);
});

it("unpacks the archive of the host's architecture next to other files", async () => {
  write('source/bin/ctr', 'ctr');
  write('local/bin/kubeadm', 'kubeadm');
  served['/amd64.tgz'] = execFileSync('tar', ['-czf', '-', '-C', at('source'), '.']);
  served['/arm64.tgz'] = 'not an archive';
  const lines = ['amd64', 'arm64'].map(
    (name) => `archive ${name} ${at('local')} ${base}/${name}.tgz ${sha256(served[`/${name}.tgz`]!)}`,
  );
  expect((await download(lines)).code).toBe(0);
  expect(readdirSync(at('local'), { recursive: true }).sort()).toEqual(['bin', 'bin/ctr', 'bin/kubeadm']);
  write('bin/uname', '#!/bin/sh\necho aarch64\n');
  expect((await download(lines)).code).not.toBe(0);
  expect(requests).toEqual(['/amd64.tgz', '/arm64.tgz']);
});

it('fails for an extension until it is merged', async () => {
  const line = `extension any ${at('opt/tool.raw')} ${base}/tool ${sha256('one')}`;
  await download([line]);
  expect(await download([line])).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('tool is not merged') as string,
  });
  write('usr/lib/extension-release.d/extension-release.tool', '');
  expect((await download([line])).code).toBe(0);
  expect(readlinkSync(at('etc/extensions/tool.raw'))).toBe(at('opt/tool.raw'));
  expect(readFileSync(at('systemctl.log'), 'utf8')).toBe('restart systemd-sysext.service\ndaemon-reload\n'.repeat(2));
});

it('tries again with --retry', async () => {
  // The pause repairs the list.
  write('bin/sleep', `#!/bin/sh\necho '${tool()}' > ${at('etc/kvorum/downloads/test.list')}\n`);
  expect((await download([tool().replace(`${base}/tool`, `${base}/missing`)], '--retry')).code).toBe(0);
  expect(requests).toEqual(['/missing', '/tool']);
});
