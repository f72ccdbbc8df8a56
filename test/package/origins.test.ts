/** Where a new program gets kvorum from. test/tools/origin.test.ts has each form of npm's records. */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';

import { checkout, packedArchive, run } from './built';
import { EmptyRepo } from './empty-repo';

const { version } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
const ARCHIVE = `vendor/kvorum-${version}.tgz`;
const GIT = `git+https://git.example.com/platform/kvorum.git#${'a'.repeat(40)}`;

let repo: EmptyRepo;
beforeAll(() => (repo = new EmptyRepo(['cdk8s', 'constructs', 'ignore', 'ipaddr.js'])));
afterAll(() => repo.remove());
const at = (...path: string[]) => join(repo.folder, ...path);

function init(name: string, library = 'node_modules/kvorum') {
  expect(repo.node(join(library, 'build/cli/main.js'), 'init', name, '--yes')).toMatchObject({ status: 0 });
  return {
    dependency: JSON.parse(readFileSync(at(name, 'package.json'), 'utf8')).dependencies.kvorum,
    settings: readFileSync(at(name, '.npmrc'), 'utf8').match(/^[^#\n].*/gm),
    hasArchive: existsSync(at(name, ARCHIVE)),
  };
}

const VENDORED = { dependency: `file:${ARCHIVE}`, settings: ['yes=false'], hasArchive: true };
const filesIn = (archive: string) => run('tar', ['-tzf', archive], repo.folder).stdout.split('\n').sort();
// `init` leaves out hidden files: in a checkout they may be private, and no program needs them.
const packedByNpm = () => filesIn(packedArchive()).filter((path) => !path.includes('/.'));

it('from a registry: a version range', () => {
  repo.recordOrigin(`^${version}`);
  expect(init('registry')).toEqual({ dependency: `^${version}`, settings: ['yes=false'], hasArchive: false });
});

it('from git: the same commit, and the setting that npm 12 needs', () => {
  repo.recordOrigin(GIT, GIT);
  expect(init('git')).toEqual({ dependency: GIT, settings: ['yes=false', 'allow-git=all'], hasArchive: false });
});

it('from a file that is gone: a copy of the installed package', () => {
  repo.recordOrigin('file:gone.tgz', 'file:gone.tgz');
  expect(init('file')).toEqual(VENDORED);
  expect(filesIn(at('file', ARCHIVE))).toEqual(packedByNpm());
});

it('from a link to a checkout: the files that npm would pack', () => {
  mkdirSync(at('linked/node_modules'), { recursive: true });
  symlinkSync(checkout, at('linked/node_modules/kvorum'));
  expect(init('checkout', 'linked/node_modules/kvorum')).toEqual(VENDORED);
  expect(filesIn(at('checkout', ARCHIVE))).toEqual(packedByNpm());
});

it('before npm install, npx does not download a package named kvorum', async () => {
  repo.recordOrigin();
  init('early');
  const downloads: string[] = [];
  // A registry that lists such a package, and has no archive of it.
  const registry = createServer((request, response) => {
    const dist = { tarball: `http://${request.headers.host}/kvorum.tgz` };
    const versions = { '9.0.0': { name: 'kvorum', version: '9.0.0', bin: { kvorum: 'x.js' }, dist } };
    if (request.url === '/kvorum.tgz') downloads.push(request.url);
    response.writeHead(request.url === '/kvorum' ? 200 : 404, { 'content-type': 'application/json' });
    response.end(JSON.stringify({ name: 'kvorum', 'dist-tags': { latest: '9.0.0' }, versions }));
  });
  await new Promise<void>((resolve) => registry.listen(0, '127.0.0.1', resolve));
  const env = {
    PATH: process.env.PATH,
    HOME: at('home'),
    CI: 'true',
    npm_config_prefix: at('home'),
    npm_config_registry: `http://127.0.0.1:${(registry.address() as AddressInfo).port}`,
  };
  const npx = () =>
    new Promise((resolve) =>
      execFile('npx', ['kvorum', 'plan'], { cwd: at('early'), env }, (_e, _o, err) => resolve(err)),
    );
  try {
    expect(await npx()).toContain('npx canceled');
    expect(downloads).toEqual([]);
    rmSync(at('early/.npmrc'));
    await npx();
    expect(downloads).not.toEqual([]);
  } finally {
    registry.close();
  }
});
