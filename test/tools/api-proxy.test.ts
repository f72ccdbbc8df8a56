import { once } from 'node:events';
import { request } from 'node:http';
import type { Socket } from 'node:net';
import { text } from 'node:stream/consumers';

import { ApiProxy } from '../../lib/tools/apply/access/api-proxy';

let proxy: ApiProxy;

beforeAll(async () => {
  // In place of ssh, the command connects nowhere and prints its target.
  proxy = await ApiProxy.start(['bash', '-c', 'read -r && echo "$0"']);
  proxy.allow('https://api.example.org:6443');
});
afterAll(() => proxy.close());

async function connect(path: string, password = new URL(proxy.url).password): Promise<[number, string]> {
  const { hostname, port, username } = new URL(proxy.url);
  const headers = { 'proxy-authorization': `Basic ${btoa(`${username}:${password}`)}` };
  const asked = request({ host: hostname, port, method: 'CONNECT', path, headers }).end();
  const [{ statusCode }, socket] = (await once(asked, 'connect')) as [{ statusCode: number }, Socket];
  if (statusCode === 200) socket.write('\n');
  return [statusCode, await text(socket)];
}

it('connects a client that has the password to the port of the API', async () => {
  expect(await connect('master.example.org:6443')).toEqual([200, 'master.example.org:6443\n']);
});

it('rejects another password, another port, and a target without one', async () => {
  expect(await connect('master.example.org:6443', 'other')).toEqual([407, '']);
  expect(await connect('master.example.org:22')).toEqual([403, '']);
  expect(await connect('*')).toEqual([403, '']);
});
