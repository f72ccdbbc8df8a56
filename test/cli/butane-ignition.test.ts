/** `--ignition`: what the image of a host would not read. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { butane } from '../../lib/cli/commands/butane';
import { Butane } from '../../lib/machine';
import { refusals } from '../support/errors';
import { newFolder, removeFolder } from '../support/folders';

let folder: string;
beforeAll(() => {
  folder = newFolder();
  writeFileSync(join(folder, 'a.bu'), 'variant: fcos\nversion: 1.5.0\n');
});
afterAll(() => removeFolder(folder));

function run(...flags: readonly string[]): { readonly code: number; readonly out: string; readonly err: string } {
  const texts = { out: '', err: '' };
  const sink = (name: 'out' | 'err') => ({ write: (text: string) => ((texts[name] += text), true) });
  const code = butane([...flags, '--raw-errors', join(folder, 'a.bu')], sink('out'), sink('err'));
  return { code, ...texts };
}

const REFUSED = {
  code: 1,
  out: '',
  err:
    'error at $.version, line 2 col 10: Ignition 2.14 does not read the spec 3.4.0 of fcos 1.5.0; the newest version ' +
    'that would do is 1.4.0\nError translating config: source config is invalid\n',
};

it('rejects a config that the image cannot read, and suggests a version', () => {
  expect(run('--ignition', '2.14')).toEqual(REFUSED);
  expect(run('--ignition=2.14', '--compat')).toEqual(REFUSED);
  expect(run('--ignition', '3.3.0').code).toBe(1);
});

it.each(['2.15', '2.15.0', '2.26.0', '3.4', '3.4.0', '3.7.0-experimental'])('accepts it for Ignition %s', (version) => {
  expect(run('--ignition', version)).toEqual({ code: 0, out: '{"ignition":{"version":"3.4.0"}}\n', err: '' });
});

it.each(['', '2', '2.x', 'v2.14', '1.5.0', '3.4.1', '2.14\n'])('rejects the unknown value %j', (version) => {
  const { code, err } = run('--ignition', version);
  expect(code).toBe(2);
  expect(err).toContain(`--ignition is a version of Ignition, such as 2.14, or the newest spec that it reads`);
  expect(refusals(() => Butane.transpile('variant: fcos\nversion: 1.5.0\n', { ignition: version }))).toEqual([
    'KV1206 ignition',
  ]);
});
