import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, OutputFile, SecretValue } from 'kvorum';

import { codesOf, errorOf } from '../../support/errors';
import { entriesOf, freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

const folder = freshFolder();
silentStderr();

function appWith(command: readonly string[]): ClusterApp {
  const app = new ClusterApp({ outdir: join(folder(), 'dist'), lock: false });
  const secret = SecretValue.fromCommand(command);
  new OutputFile(app, 'plain', { path: 'plain', content: secret });
  new OutputFile(app, 'encoded', { path: 'encoded', content: secret.base64() });
  return app;
}

describe('a secret from a command', () => {
  it('is read once, only by the synth, and its arguments are passed literally', () => {
    const calls = join(folder(), 'calls');
    const app = appWith(['sh', '-c', 'echo called >> "$0"; printf %s "$1"', calls, '$HOME; hunter']);
    expect(app.render().find(({ path }) => path === 'plain')?.text).toMatch(/^<secret:command:sh-[0-9a-f]{8}>$/);
    app.synth();
    expect(readFileSync(join(app.kvorumOutdir, 'plain'), 'utf8')).toBe('$HOME; hunter');
    expect(readFileSync(calls, 'utf8')).toBe('called\n');
  });

  it.each([
    ['it is not installed', ['no-such-store', 'hunter']],
    ['exit code 2', ['sh', '-c', 'echo hunter; exit 2']],
    ['it printed nothing', ['true', 'hunter']],
    ['ended by SIGKILL', ['sh', '-c', 'echo hunter; kill -9 $$']],
    ['not UTF-8', ['printf', 'hunter\\377']],
  ])('is an error that shows neither arguments nor output: %s', (reason, command) => {
    const { code, message } = errorOf(() => appWith(command).synth());
    expect([code, message]).toEqual(['KV1101', expect.stringContaining(reason)]);
    expect(message).not.toContain('hunter');
    expect(entriesOf(folder())).toEqual([]);
  });

  it.each([['vault read'], [[]], [['']], [['vault', 1]]])('rejects %j', (command) => {
    expect(codesOf(() => SecretValue.fromCommand(command as never))).toEqual(['KV1203']);
  });
});
