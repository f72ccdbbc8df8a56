import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';

import { TerraformHclModule, TerraformStack } from 'cdktf';
import { ClusterApp } from 'kvorum';

import { refusals } from '../support/errors';
import { freshFolder } from '../support/folders';

const folder = freshFolder();

afterEach(() => void delete process.env.CDKTF_CONTEXT_JSON);

test('lets a stack use a local Terraform module, as cdktf advises', () => {
  const module = join(folder(), 'network');
  mkdirSync(module);
  writeFileSync(join(module, 'main.tf'), '');
  const source = `./${relative(process.cwd(), module)}`;
  const use = (app: ClusterApp) => new TerraformHclModule(new TerraformStack(app, 'own'), 'network', { source });
  expect(() => use(ClusterApp.forTesting())).toThrow('cdktfRelativeModules');
  const app = ClusterApp.forTesting({ context: { cdktfRelativeModules: [source] } });
  use(app);
  app.synth();
  const stack = join(app.terraformOutdir, 'stacks/own');
  const written = JSON.parse(readFileSync(join(stack, 'cdk.tf.json'), 'utf8'));
  expect(readdirSync(join(stack, written.module.network.source))).toEqual(['main.tf']);
});

test('gives way to the context of the cdktf command', () => {
  process.env.CDKTF_CONTEXT_JSON = '{"stage":"prod"}';
  const { node } = ClusterApp.forTesting({ context: { stage: 'dev', team: 'platform' } });
  expect([node.getContext('stage'), node.getContext('team')]).toEqual(['prod', 'platform']);
});

test('must be an object', () => {
  expect(refusals(() => ClusterApp.forTesting({ context: 'dev' as never }))).toEqual(['KV1203 context']);
});
