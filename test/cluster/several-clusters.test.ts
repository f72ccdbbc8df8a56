import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';
import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster, SecretValue } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

import { asRunning } from '../deckhouse/running';
import { errorsOf } from '../support/errors';
import { findingsOf, found } from '../support/findings';
import { silentStderr } from '../support/stderr';

const ssh = { user: 'ops', privateKey: SecretValue.fromEnv('SSH_KEY') };
const cluster = (scope: Construct, id: string, net: number, name = `${id}-${net}-`): MultiMasterCluster => {
  const made = asRunning(
    new MultiMasterCluster(scope, id, {
      replicas: 3,
      distribution: new Deckhouse({
        release: DeckhouseRelease.V1_76,
        cni: Cni.cilium(),
        deckhouse: { releaseChannel: 'Stable' },
      }),
      infrastructure: new ExistingHosts({
        masters: [1, 2, 3].map((i) => ({ name: `${name}${i}`, address: `10.${net}.0.${i}` })),
        ssh,
      }),
    }),
  );
  made.deckhouse.addNodeGroup('worker');
  return made;
};
const configMap = (scope: Construct, id: string): void => {
  new ApiObject(scope, id, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'same' } });
};

const printed = silentStderr();

it('two clusters in one app each have the same objects, without a warning', () => {
  const app = ClusterApp.forTesting();
  cluster(app, 'eu', 1);
  cluster(app, 'us', 2);
  app.synth();
  expect(printed()).toBe('');
});

it('a duplicate object within one cluster is still rejected', () => {
  const app = ClusterApp.forTesting();
  const [eu, us] = [cluster(app, 'eu', 1), cluster(app, 'us', 2)];
  configMap(eu, 'one');
  configMap(us, 'one');
  expect(() => app.render()).not.toThrow();
  configMap(us, 'two');
  expect(errorsOf(() => app.render()).map((e) => `${e.code} ${e.path}`)).toEqual(['KV1504 us/two']);
});

it('a single cluster gets no warning', () => {
  const app = ClusterApp.forTesting();
  cluster(app, 'eu', 1);
  expect(found(app)).toEqual([]);
});

it('clusters with the same id in different scopes have separate files', () => {
  const app = ClusterApp.forTesting();
  for (const [region, net] of [
    ['eu', 1],
    ['us', 2],
  ] as const)
    cluster(new Construct(app, region), 'prod', net);
  const paths = app.render().map((f) => f.path);
  expect(paths).toEqual(expect.arrayContaining(['eu/prod/dhctl/config.yml', 'us/prod/dhctl/config.yml']));
});

describe('the hosts of two clusters', () => {
  const found250 = (app: ClusterApp): readonly string[] =>
    findingsOf(app)
      .filter(({ code }) => code.startsWith('KV250'))
      .map(({ code, path, given }) => `${code} ${path}: ${given}`);

  it('must have distinct addresses', () => {
    const app = ClusterApp.forTesting();
    cluster(app, 'eu', 1);
    cluster(app, 'us', 1);
    expect(found250(app)).toEqual([
      `KV2506 us: ${[1, 2, 3].map((i) => `eu-1-${i} of eu and us-1-${i} of us: 10.1.0.${i}`).join(', ')}`,
    ]);
  });

  it('may have the same short names', () => {
    const app = ClusterApp.forTesting();
    cluster(app, 'eu', 1, 'master-');
    cluster(app, 'us', 2, 'master-');
    expect(found250(app)).toEqual([]);
  });

  it('should have distinct full names', () => {
    const app = ClusterApp.forTesting();
    cluster(app, 'eu', 1, 'a.m');
    cluster(app, 'us', 2, 'a.m');
    expect(found250(app)).toEqual([
      'KV2507 us: a.m1 of eu and a.m1 of us: a.m1, a.m2 of eu and a.m2 of us: a.m2, a.m3 of eu and a.m3 of us: a.m3',
    ]);
  });

  it('are accepted if they differ, or if the other cluster was rejected', () => {
    const app = ClusterApp.forTesting();
    cluster(app, 'eu', 1);
    expect(() => new MultiMasterCluster(app, 'us', { replicas: 2 as never })).toThrow();
    cluster(app, 'us', 2);
    expect(found250(app)).toEqual([]);
  });

  it('may share addresses in separate networks', () => {
    const app = ClusterApp.forTesting();
    cluster(app, 'eu', 1);
    cluster(app, 'us', 1);
    Findings.of(app).acknowledge('KV2506', 'two sites with the same plan of addresses');
    expect(found250(app)).toEqual([]);
  });
});
