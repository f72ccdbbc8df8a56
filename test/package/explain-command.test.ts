import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { checkout } from './built';

it('kvorum explain, as a command, explains every code in docs/errors.md', () => {
  const page = readFileSync(join(checkout, 'docs/errors.md'), 'utf8');
  const codes = [...page.matchAll(/^### (KV\d{4})$/gm)].map(([, code = '']) => code);
  expect(codes.length).toBeGreaterThan(600);
  const command = join(checkout, 'build/cli/main.js');
  const { status, stdout, stderr } = spawnSync(process.execPath, [command, 'explain', '--json', ...codes], {
    encoding: 'utf8',
  });
  expect([status, stderr]).toEqual([0, '']);
  expect((JSON.parse(stdout) as readonly { readonly code: string }[]).map(({ code }) => code)).toEqual(codes);
});
