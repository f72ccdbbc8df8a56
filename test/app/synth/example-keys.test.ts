import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, OutputFile, SSH_KEY_PLACEHOLDER } from 'kvorum';
import { LoginUser } from 'kvorum/machine';

import { EXAMPLE_SSH_KEYS } from '../../../lib/core/secrets/example-ssh-keys';
import { freshFolder } from '../../support/folders';
import { stderrOf } from '../../support/stderr';

const folder = freshFolder();
const realApp = () => new ClusterApp({ outdir: join(folder(), 'dist'), lock: false });

function synth(app: ClusterApp, key: string): string {
  new OutputFile(app, 'keys', { path: 'authorized_keys', content: key });
  return stderrOf(() => app.synth());
}

it('a real synth rejects the placeholder, and writes nothing', () => {
  expect(() => synth(realApp(), SSH_KEY_PLACEHOLDER)).toThrow(/KV1580: SSH_KEY_PLACEHOLDER is in authorized_keys/);
  expect(existsSync(join(folder(), 'kvorum.out/authorized_keys'))).toBe(false);
});

it('a preview accepts the placeholder as a key', () => {
  expect(new LoginUser({ name: 'ops', sshAuthorizedKeys: [SSH_KEY_PLACEHOLDER] }).name).toBe('user-ops');
  expect(synth(ClusterApp.forTesting(), SSH_KEY_PLACEHOLDER)).toBe('');
});

it.each(EXAMPLE_SSH_KEYS)('%s is rejected, whatever its comment', (key) => {
  expect(() => synth(realApp(), `${key} mine`)).toThrow('KV1581');
  expect(synth(ClusterApp.forTesting(), key)).toBe('');
});

it('a plan may show the example key that is being replaced', () => {
  const app = realApp();
  new OutputFile(app, 'plan', { path: 'prod/plan.json', content: EXAMPLE_SSH_KEYS[0]! });
  expect(synth(app, 'mine')).toBe('');
});

it('another key is accepted', () => {
  expect(synth(realApp(), SSH_KEY_PLACEHOLDER.replace('000 ', '001 '))).not.toContain('KV158');
});
