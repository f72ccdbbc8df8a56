import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

import { findOrigin } from '../../lib/tools/scaffold/origin';
import { packFolder } from '../../lib/tools/scaffold/package-archive';
import { freshFolder, modeOf, textsBelow } from '../support/folders';

const root = freshFolder();
const at = (path: string) => join(root(), path);

function write(path: string, text: string, mode = 0o644): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text, { mode });
}

/** Writes the dependency of a project, and npm's record of it. */
function install(spec: string | undefined, entry: object, field = 'dependencies'): void {
  write('package.json', JSON.stringify({ [field]: { kvorum: spec } }));
  const packages = { 'node_modules/kvorum': { version: '1.2.3', ...entry } };
  write('node_modules/.package-lock.json', JSON.stringify({ packages }));
}

const origin = (path = 'node_modules/kvorum') => findOrigin(at(path), '1.2.3');
const TARBALL = 'https://registry.example.com/kvorum/-/kvorum-1.2.3.tgz';

it.each([
  ['a range', '^1.2.0', { resolved: TARBALL }, 'dependencies'],
  ['a tag', 'latest', { resolved: TARBALL }, 'devDependencies'],
  ['a record without URLs', '1.2.3', {}, 'dependencies'],
])('%s comes from a registry', (_, spec, entry, field) => {
  install(spec, entry, field);
  expect(origin()).toEqual({ type: 'registry' });
});

it.each(['git+https://example.com/k.git#a1', 'git+ssh://git@example.com/k.git#a1', 'git://example.com/k.git#a1'])(
  '%s comes from git',
  (url) => {
    install(url, { resolved: url });
    expect(origin()).toEqual({ type: 'git', url });
  },
);

it.each([
  ['a packed file', 'file:k.tgz', { resolved: 'file:k.tgz' }],
  ['a packed file installed with --no-save', '^1.2.3', { resolved: 'file:k.tgz' }],
  ['a copied folder', 'file:../k', { resolved: 'file:../k' }],
  ['the URL of an archive', TARBALL, { resolved: TARBALL }],
  ['a local git repository', 'git+file:///k.git', { resolved: 'git+file:///k.git#a1' }],
  ['a git URL with a token', 'git+https://t@example.com/k', { resolved: 'git+https://t@example.com/k#a1' }],
  ['an alias of another package', 'npm:@corp/kvorum@1', { name: '@corp/kvorum' }],
  ['an override with another package', '^1.2.3', { name: '@corp/kvorum' }],
  ['a dependency of a dependency', undefined, { resolved: TARBALL }],
  ['a record of another version', '^1.0.0', { version: '1.0.0' }],
  ['a record that yarn has left outdated', 'k.tgz', {}],
])('%s has another origin', (_, spec, entry) => {
  install(spec, entry);
  expect(origin()).toEqual({ type: 'other' });
});

it.each([
  ['a checkout, or the target of npm link', 'kvorum'],
  ['a global installation', 'lib/node_modules/kvorum'],
  ['the store of pnpm', 'node_modules/.pnpm/kvorum@1.2.3/node_modules/kvorum'],
  ['the cache of yarn', '.yarn/cache/kvorum.zip/node_modules/kvorum'],
  ['a copy under another name', 'node_modules/other'],
])('%s has another origin, even next to a copy from a registry', (_, path) => {
  install('^1.2.3', {});
  expect(origin(path)).toEqual({ type: 'other' });
});

it.each(['', '{', 'null', '{}'])('the damaged record %j means another origin', (text) => {
  install('^1.2.3', {});
  write('node_modules/.package-lock.json', text);
  expect(origin()).toEqual({ type: 'other' });
});

it("an archive has the package's files, and none of a checkout's private ones", () => {
  const packed = ['package.json', 'build/main.js', `examples/a/golden/dist/${'long/'.repeat(25)}a.yaml`];
  const leftOut = [
    ...['.git/config', 'test/a.ts', 'dist/secret', 'examples/a/.env', 'examples/a/node_modules/a.js'],
    ...['examples/a/kvorum.out/key', 'examples/a/secrets/key', 'examples/a/golden/x/y/runbooks/a.sh'],
  ];
  for (const path of [...packed, ...leftOut]) write(`in/${path}`, path, path === 'build/main.js' ? 0o755 : 0o644);
  symlinkSync(at('in/dist/secret'), at('in/examples/link'));
  const input = packFolder(at('in'), ['build', 'examples', 'missing', '!examples/*/golden/**/runbooks']);
  expect(spawnSync('tar', ['-xpzf', '-'], { cwd: root(), input }).status).toBe(0);
  expect(textsBelow(at('package'))).toEqual(Object.fromEntries(packed.map((path) => [path, path])));
  expect(modeOf(at('package/build/main.js'))).toBe('0755');
});
