import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease, DhctlCloud, ModuleConfig } from 'kvorum/deckhouse';
import type { DeckhouseProps, DeckhouseRegistry } from 'kvorum/deckhouse';

import { codeAndProperty } from '../../support/errors';
import { findingsOf } from '../../support/findings';
import { CLOUDS } from '../clouds';
import { outcome } from '../rules/outcome';
import { asRunning } from '../running';

const imagesRepo = 'registry.example.com/deckhouse/ee';
const DIRECT: DeckhouseRegistry = { mode: 'Direct', direct: { imagesRepo } };
const PROXY: DeckhouseRegistry = { mode: 'Proxy', proxy: { imagesRepo } };
const password = SecretValue.fromEnv('PASSWORD');

function appOf(release: string, props: DeckhouseProps, isInCloud = false): ClusterApp {
  const app = ClusterApp.forTesting();
  asRunning(
    new MultiMasterCluster(app, 'prod', {
      replicas: 1,
      distribution: new Deckhouse({ release: DeckhouseRelease.of(release), cni: Cni.cilium(), ...props }),
      infrastructure: isInCloud
        ? new DhctlCloud({ configuration: CLOUDS.aws })
        : new ExistingHosts({ masters: [{ name: 'master-0', address: '10.0.0.10', bootstrapped: true }] }),
    }),
  );
  return app;
}

const found = (app: ClusterApp): readonly string[] =>
  findingsOf(app)
    .filter(({ code }) => /^KV37[01]/.test(code))
    .map((one) => codeAndProperty(one).replace('spec.settings.registry.', ''));
const configOf = (app: ClusterApp): string => app.render().find(({ path }) => path.endsWith('config.yml'))!.text;

it.each(['1.74', '1.76', '1.77'])('the library adds no second registry in %s', (release) => {
  const app = appOf(release, { deckhouse: { registry: DIRECT } });
  expect([configOf(app).match(/imagesRepo: .*/g), found(app)]).toEqual([[`imagesRepo: ${imagesRepo}`], []]);
});

it.each([
  ['1.74', 'KV3709'],
  ['1.75', 'KV3716'],
  ['1.76', 'KV3716'],
  ['1.77', 'KV3709'],
])('a program with two registries in %s gets %s', (release, code) => {
  expect(found(appOf(release, { deckhouse: { registry: DIRECT }, init: { deckhouse: { imagesRepo } } }))).toEqual([
    `${code} deckhouse`,
  ]);
  expect(found(appOf(release, { deckhouse: { registry: DIRECT }, init: { deckhouse: {} } }))).toEqual([]);
});

it.each<[DeckhouseRegistry, string[]]>([
  [{ mode: 'Direct', direct: { username: 'a', password } }, []],
  [{ mode: 'Direct', direct: { username: 'a' } }, ['KV3717 direct.password']],
  [{ mode: 'Direct', direct: { password } }, ['KV3717 direct.username']],
  [{ mode: 'Direct', direct: { ca: 'pem' } }, []],
  [{ mode: 'Direct', direct: { ca: 'pem', scheme: 'HTTP' } }, ['KV3717 direct.ca']],
  [{ direct: { imagesRepo } }, ['KV3717 direct']],
  [{ unmanaged: { imagesRepo } }, []],
  [{ mode: 'Proxy', proxy: { ttl: '4m59s' } }, ['KV3717 proxy.ttl']],
  [{ mode: 'Proxy', proxy: { ttl: '5m' } }, []],
  [{ mode: 'Local' }, ['KV3718 mode']],
])('the settings %j', (registry, expected) => {
  expect(found(appOf('1.76', { deckhouse: { registry } }))).toEqual(expected);
});

it('rejects Proxy in a cloud, and any setting with an unmanaged runtime', () => {
  expect(found(appOf('1.76', { deckhouse: { registry: PROXY } }, true))).toEqual(['KV3718 mode']);
  expect(found(appOf('1.76', { deckhouse: { registry: DIRECT }, install: { defaultCRI: 'NotManaged' } }))).toEqual([
    'KV3718 defaultCRI',
  ]);
  expect(found(appOf('1.76', { install: { defaultCRI: 'NotManaged' } }))).toEqual([]);
});

it.each([
  ['1.74', { imagesRepo }, ['KV3720 deckhouse.registryDockerCfg']],
  ['1.75', { imagesRepo }, []],
  ['1.74', { imagesRepo: 'registry.deckhouse.io/deckhouse/ce' }, []],
  ['1.74', { imagesRepo, registryDockerCfg: SecretValue.fromEnv('DOCKER_CONFIG') }, []],
])('dhctl %s needs credentials for its registry only before 1.75: %j', (release, deckhouse, expected) => {
  const findings = findingsOf(appOf(release, { init: { deckhouse } })).filter(({ code }) => code === 'KV3720');
  expect(findings.map(codeAndProperty)).toEqual(expected);
});

it('the ModuleConfig deckhouse always has settings, and one without them is reported', () => {
  const app = appOf('1.76', { deckhouse: {} });
  expect([configOf(app), found(app)]).toEqual([expect.stringContaining('logLevel: Info'), []]);
  const bare = outcome(
    'KV37',
    (chart) => new ModuleConfig(chart, 'a', { metadata: { name: 'deckhouse' }, spec: { enabled: true } }),
  );
  expect(bare).toEqual(['KV3719 spec: the ModuleConfig deckhouse has no settings']);
});
