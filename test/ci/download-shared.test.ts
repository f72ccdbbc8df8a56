import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';

import { run } from '../judges/run';
import { write } from '../lab/files';
import { freshFolder, textsBelow } from '../support/folders';

const COMMIT = '1'.repeat(40);
const folder = freshFolder();
let served: Record<string, string> = {};
const server = createServer(({ url }, response) => {
  const text = served[url!.replace(`/a/copy/${COMMIT}/`, '')];
  if (text === 'cut') response.write('go', () => response.destroy());
  else response.writeHead(text === undefined ? 404 : 200).end(text);
});
beforeAll(() => once(server.listen(0, '127.0.0.1'), 'listening'));
afterAll(() => void server.close());

function download(...args: readonly string[]) {
  const script = join(__dirname, '../../scripts/download-shared.mjs');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return run(process.execPath, [script, '--server', url, ...args], { env: { KVORUM_SHARED: folder() } });
}

it('reports all failures, keeps existing files, and downloads only the rest in the next run', async () => {
  const [list, upstream] = [join(folder(), 'list'), join(folder(), 'upstream')];
  const sum = createHash('sha256').update('good').digest('hex');
  write(list, [`a/main,a/copy ${COMMIT}`, ...[...'abcde'].map((name) => `  ${sum} x/${name} ${name}`)].join('\n'));
  write(join(upstream, 'x/e'), 'mine');
  served = { a: 'good', b: 'bad', c: 'cut', e: 'good' };
  const failures = /^x\/b: .*its checksum.*\nx\/c: .*\nx\/d: .*404\nx\/e: .*was kept.*\n$/;
  expect(await download('--list', list)).toMatchObject({ code: 1, stderr: expect.stringMatching(failures) });
  expect(textsBelow(upstream)).toEqual({ 'x/a': 'good', 'x/e': 'mine' });

  write(join(upstream, 'x/e'), 'good');
  served = { b: 'good', c: 'good', d: 'good' };
  expect(await download('--list', list)).toMatchObject({ code: 0, stderr: '' });
  expect(Object.values(textsBelow(upstream))).toEqual(Array(5).fill('good'));
});

it('reads its own list, and names the data that it cannot provide', async () => {
  expect((await download()).stdout).toMatch(/^0 of \d{3} files[^]*deckhouse\/policies/);
});
