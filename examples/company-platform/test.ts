import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ClusterApp } from 'kvorum';
import type { RenderedFile } from 'kvorum';

import { Environment } from './environment.js';
import type { EnvironmentProps } from './environment.js';
import { requireProductionBaseline } from './policy.js';

/** The files of a production environment. No secret is read, and nothing is written. */
function render(changes: Partial<EnvironmentProps> = {}): readonly RenderedFile[] {
  const app = ClusterApp.forTesting();
  const { cluster } = new Environment(app, 'shop', {
    replicas: 3,
    kubernetesVersion: '1.34',
    folderID: 'folder',
    networkID: 'network',
    maxWorkersPerZone: 2,
    costCenter: '1234',
    ...changes,
  });
  requireProductionBaseline(cluster);
  return app.render();
}

test('the machines are named after the environment, and labeled with its cost center', () => {
  const config = render().find(({ path }) => path === 'shop/dhctl/config.yml')!;
  assert.match(config.text, /prefix: shop/);
  assert.match(config.text, /cost-center: ["']1234["']/);
});

test('the token is only in a secret file', () => {
  const withToken = render().filter(({ kind, text }) => kind === 'manifest' && text.includes('COST_REPORT_TOKEN'));
  assert.deepEqual(
    withToken.map(({ path }) => path),
    ['shop-secrets.k8s.yaml'],
  );
});

test('the policy rejects a single master, and an old version', () => {
  assert.throws(() => render({ replicas: 1 }), /ACME-1.*only one master/);
  assert.throws(() => render({ kubernetesVersion: '1.33' }), /ACME-1.*older than 1\.34/);
});
