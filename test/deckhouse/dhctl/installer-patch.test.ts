import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

import type { Program } from '../../cluster/changed-programs';
import { adopted, changed } from '../../cluster/changed-programs';
import { findingsOf } from '../../support/findings';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

silentStderr();
const folder = freshFolder();

const program =
  (release: string, host = 'registry.example.com'): Program =>
  (app) =>
    new MultiMasterCluster(app, 'prod', {
      replicas: 1,
      distribution: new Deckhouse({
        release: DeckhouseRelease.of(release),
        cni: Cni.cilium(),
        masters: { schedulable: true },
        deckhouse: { registry: { unmanaged: { imagesRepo: `${host}/deckhouse/ee` } } },
      }),
      infrastructure: new ExistingHosts({ masters: [{ name: 'master-0', address: '192.0.2.10' }] }),
    });
const warns = (app: ClusterApp): boolean => findingsOf(app).some(({ code }) => code === 'KV3020');

it.each([
  ['1.77.3', 'registry.deckhouse.io', 'v1.77.3', false],
  ['1.77', 'registry.deckhouse.io', 'v1.77.10', false],
  ['1.76', 'registry.deckhouse.ru', 'v1.76.18', false],
  ['1.77', 'registry.example.com', 'v1.77.0', true],
  ['1.77.0', 'registry.example.com', 'v1.77.0', false],
  ['1.77.5', 'registry.example.com', 'v1.77.5', false],
])('%s from %s installs %s', (release, host, tag, isWarned) => {
  const app = ClusterApp.forTesting();
  program(release, host)(app);
  expect(app.render().find(({ path }) => path.endsWith('bootstrap.sh'))?.text).toContain(`\nversion=${tag}\n`);
  expect(warns(app)).toBe(isWarned);
});

it.each([
  ['1.77', '1.77.10'],
  ['1.77.10', '1.77.2'],
  ['1.77.10', '1.77'],
])('a running cluster has no change and no warning if %s becomes %s', (before, after) => {
  const { code, text, app } = changed(program(after), adopted(program(before), folder()));
  expect([code, text, warns(app)]).toEqual([0, expect.stringContaining('nothing changes'), false]);
});
