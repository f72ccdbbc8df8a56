import { readdirSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, SecretValue } from 'kvorum';
import { MachineConfig, MachineOs, RemoteContent } from 'kvorum/machine';
import type { RemoteContentProps } from 'kvorum/machine';

import { refusals } from '../support/errors';
import { newFolder, removeFolder } from '../support/folders';
import { codesFound, fileOf, machineWith } from './machines';

const URL = 'https://example.org/x';
const sha512 = '0'.repeat(128);
const sha256 = 'a'.repeat(64);

describe('RemoteContent', () => {
  const machineOf = (props: RemoteContentProps) => {
    const machine = machineWith();
    machine.addFile({ path: '/opt/x', contents: RemoteContent.of(props) });
    return machine;
  };
  const refused = (props: object) => refusals(() => RemoteContent.of(props as RemoteContentProps));

  it('is a URL with a hash, and headers', () => {
    const headers = { 'X-Node': 'master01', Authorization: SecretValue.fromEnv('TOKEN') };
    const machine = machineOf({ url: URL, sha256, compression: 'gzip', headers });
    expect(codesFound(machine)).toEqual([]);
    expect(fileOf(machine.toButane(), '/opt/x')?.contents).toEqual({
      source: URL,
      compression: 'gzip',
      verification: { hash: `sha256-${sha256}` },
      http_headers: [
        { name: 'X-Node', value: 'master01' },
        { name: 'Authorization', value: '<secret:env:TOKEN>' },
      ],
    });
    const files = (machine.node.root as ClusterApp).render().filter(({ path }) => path.startsWith('hosts/'));
    expect(files.map(({ mode }) => mode)).toEqual([0o600, 0o600]);
  });

  it.each([
    [{ url: URL }, ['KV5647']],
    [{ url: 'http://example.org/x', sha512, headers: { Cookie: SecretValue.fromEnv('COOKIE') } }, ['KV5649']],
    [{ url: 'http://example.org/x', sha512, headers: { 'X-Node': 'a' } }, []],
    [{ url: URL, sha512, headers: { Cookie: SecretValue.fromEnv('COOKIE') } }, []],
  ])('warns about the risks of %j', (props, codes) => {
    expect(codesFound(machineOf(props))).toEqual(codes);
    const appended = machineWith();
    appended.addFile({ path: '/opt/x', append: [RemoteContent.of(props)] });
    expect(codesFound(appended)).toEqual(codes);
  });

  it.each([
    [{ url: 's3://bucket/key', sha512 }, []],
    [{ url: 'ftp://example.org/x', sha512 }, ['KV5645 url']],
    [{ url: '/etc/x', sha512 }, ['KV5645 url']],
    [{ url: 'https://example.org/a b', sha512 }, ['KV5645 url']],
    [{ url: 'data:,x', sha512 }, ['KV5645 url']],
    [{ url: URL, sha512: 'abc' }, ['KV1206 sha512']],
    [{ url: URL, sha512, sha256 }, ['KV1212']],
    [{ url: 's3://bucket/key', sha512, headers: { 'X-Node': 'a' } }, ['KV5648 headers']],
    [{ url: URL, sha512, headers: { authorization: 'Bearer x' } }, ['KV5648 headers.authorization']],
    [{ url: URL, sha512, headers: { 'X-A': 'a', 'x-a': 'b' } }, ['KV1209 headers.x-a']],
    [{ url: URL, sha512, headers: { 'X A': 'a' } }, ['KV1206 headers key']],
    [{ url: URL, sha512, headers: { 'X-A': 'a\r\nX-B: b' } }, ['KV1206 headers.X-A']],
  ])('with %j is rejected for %j', (props, codes) => {
    expect(refused(props)).toEqual(codes);
  });

  it('does not show a secret that was given as a string', () => {
    const make = () => RemoteContent.of({ url: URL, sha512, headers: { Authorization: 'Bearer abc' } });
    expect(make).toThrow('KV5648');
    expect(make).not.toThrow('abc');
  });

  it('does not send a secret that is not a valid header value', () => {
    const folder = newFolder();
    try {
      const app = new ClusterApp({ outdir: join(folder, 'dist'), kvorumOutdir: join(folder, 'files') });
      const machine = new MachineConfig(app, 'm', { os: MachineOs.altContainer() });
      const headers = { Authorization: SecretValue.unsafePlainText('a\nb') };
      machine.addFile({ path: '/opt/x', contents: RemoteContent.of({ url: URL, sha512, headers }) });
      expect(() => app.synth()).toThrow('printable ASCII');
      expect(readdirSync(folder)).toEqual([]);
    } finally {
      removeFolder(folder);
    }
  });
});
