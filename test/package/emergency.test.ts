// Errors that protect the next delivery must not keep an operator from the runbooks, even in a new checkout.
import { existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { freshFolder, textsBelow } from '../support/folders';
import { checkout, run } from './built';

const folder = freshFolder();
const at = (path: string): string => join(folder(), path);
const kvorum = (...words: string[]) =>
  run(process.execPath, [join(checkout, 'build/cli/main.js'), ...words], folder(), {
    HOME: at('home'),
    KVORUM_SSH: at('ssh'),
  });
const synth = () => run(process.execPath, ['main.js'], folder());

const PROGRAM = `const { ClusterApp, ExistingHosts, MultiMasterCluster } = require('kvorum');
const d = require('kvorum/deckhouse');
const app = new ClusterApp();
const cluster = new MultiMasterCluster(app, 'prod', {
  replicas: 1,
  distribution: new d.Deckhouse({ release: d.DeckhouseRelease.V1_76, cni: d.Cni.cilium(), existingCredentials: 'caps' }),
  infrastructure: new ExistingHosts({
    masters: [{ name: 'master-0', address: '192.0.2.10' }],
    workers: [{ name: 'worker-0', address: '192.0.2.20' }],
  }),
});
app.synth();
`;

beforeEach(() => {
  mkdirSync(at('node_modules'));
  symlinkSync(checkout, at('node_modules/kvorum'));
  writeFileSync(at('cdk8s.yaml'), 'app: node main.js\n');
  writeFileSync(at('ssh'), '#!/bin/bash\necho "$1" >> "${0%/*}/logins"\nexit 255\n', { mode: 0o755 });
  writeFileSync(at('main.js'), PROGRAM);
  expect([synth().status, kvorum('accept', '--adopt').status]).toEqual([0, 0]);
  rmSync(at('kvorum.out'), { recursive: true });
});

const edit = (from: string, to: string): void => writeFileSync(at('main.js'), PROGRAM.replace(from, to));

it.each([
  ['KV8511', ", existingCredentials: 'caps'", ''],
  ['KV8513', "app, 'prod'", "app, 'production'"],
  [
    'KV3825',
    'app.synth();',
    `new d.NodeGroupConfiguration(cluster, 'x', { metadata: { name: 'x.sh' }, spec: { bundles: ['*'], nodeGroups: ['*'], content: 'echo {{ .a' } }); app.synth();`,
  ],
])('%s stops the manifests and `accept`, but not a backup', (code, from, to) => {
  const manifests = textsBelow(at('dist'));
  edit(from, to);
  expect(synth()).toMatchObject({ status: 1, stderr: expect.stringContaining(code) });
  expect(kvorum('backup').stderr).toContain('They do not concern its scripts');
  expect(readFileSync(at('logins'), 'utf8')).toContain('192.0.2.10');
  expect(textsBelow(at('dist'))).toEqual(manifests);
  expect(kvorum('accept')).toMatchObject({ status: 1, stderr: expect.stringContaining('written for an emergency') });

  edit('', '');
  expect([synth().status, kvorum('accept').status]).toEqual([0, 0]);
});

it('a change that the scripts would deliver still stops them', () => {
  edit('cni: d.Cni.cilium()', "cni: d.Cni.cilium(), install: { podSubnetCIDR: '10.200.0.0/16' }");
  expect(kvorum('backup')).toMatchObject({ status: 1, stderr: expect.stringContaining('KV8511') });
  expect(existsSync(at('logins'))).toBe(false);
});
