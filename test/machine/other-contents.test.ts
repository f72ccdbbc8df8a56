import type { ButaneConfig } from 'kvorum/machine';

import { transpile } from '../../lib/machine/butane/transpile';
import { withOtherContents } from '../../lib/machine/config/other-contents';

const NEVER = { compress: 'never' } as const;

function configOf(texts: readonly string[], change: object = {}): ButaneConfig {
  const files = texts.map((inline, i) => ({ path: `/etc/${i}`, contents: { inline }, mode: 0o600 }));
  const merge = [{ inline: '{"ignition":{"version":"3.4.0"}}' }];
  const others = [{ path: '/etc/none' }, { path: '/etc/far', contents: { source: 'https://example.org/a' } }];
  const base = { variant: 'fcos', version: '1.5.0', ignition: { config: { merge } } };
  return { ...base, storage: { files: [...others, ...files] }, ...change } as ButaneConfig;
}

/** The JSON by way of the first config, and that of the transpiler. */
function both(
  before: ButaneConfig,
  after: ButaneConfig,
): readonly [quick: string | undefined, whole: string | undefined] {
  return [withOtherContents(transpile(before, NEVER).json ?? '', before, after), transpile(after, NEVER).json];
}

describe('a config that differs from a transpiled one in its file contents', () => {
  it.each([
    ['short ones', ['<secret:a>', 'same'], ['a&b <c> "d"', 'same']],
    ['two that looked alike', ['<secret:plain-text>', '<secret:plain-text>'], ['one', 'two']],
    ['one that is shorter in base64', ['<secret:a>'], ['\u0001\u0002"<>'.repeat(40)]],
    ['one that is not ASCII', ['a', '<secret:a>\n'], ['a', 'пароль 😀\n']],
    ['none', ['a', 'b'], ['a', 'b']],
  ])('has the JSON that the transpiler writes: %s', (_, before, after) => {
    const [quick, whole] = both(configOf(before), configOf(after));
    expect(quick).toBeDefined();
    expect(quick).toBe(whole);
  });

  it.each<[string, ButaneConfig, ButaneConfig]>([
    ['a mode', configOf(['a']), configOf([], { storage: { files: [{ path: '/etc/0', contents: { inline: 'a' } }] } })],
    ['a user', configOf(['a']), configOf(['b'], { passwd: { users: [{ name: 'core', password_hash: 'x' }] } })],
    ['a file', configOf(['a']), configOf(['a', 'b'])],
    ['a specification without base64', configOf(['a'], { version: '1.0.0' }), configOf(['b'], { version: '1.0.0' })],
  ])('is transpiled if more than that differs: %s', (_, before, after) => {
    expect(both(before, after)[0]).toBeUndefined();
  });
});
