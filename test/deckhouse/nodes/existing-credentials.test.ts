import type { ExistingWorker } from 'kvorum';
import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import type { DeckhouseProps } from 'kvorum/deckhouse';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

import { foundOf, line } from '../../support/findings';
import { asRunning } from '../running';

function appWith(props: DeckhouseProps, worker: Partial<ExistingWorker> = {}): ClusterApp {
  const app = ClusterApp.forTesting();
  asRunning(
    new MultiMasterCluster(app, 'prod', {
      replicas: 1,
      distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, ...props }),
      infrastructure: new ExistingHosts({
        masters: [{ name: 'master-0', address: '10.0.0.10' }],
        workers: [{ name: 'worker-0', address: '10.0.0.20', ...worker }],
      }),
    }),
  );
  return app;
}

describe('SSHCredentials that already exist in the cluster', () => {
  it('are referenced by StaticInstances, and are not written', () => {
    const app = appWith({ existingCredentials: 'caps' });
    expect(app.synthYaml()).toContain('  credentialsRef:\n    kind: SSHCredentials\n    name: caps\n');
    expect(app.synthYaml()).not.toMatch(/^kind: SSHCredentials/m);
    expect(foundOf(app, 'KV3009')).toEqual([]);
  });

  it("are overridden by a host's own SSH access", () => {
    const ssh = { user: 'ubuntu', privateKey: SecretValue.fromEnv('KEY') };
    expect(appWith({ existingCredentials: 'caps' }, { ssh }).synthYaml()).toContain('    name: worker-0.static-nodes');
  });
});

describe('a worker without any credentials', () => {
  it('is reported', () => {
    expect(foundOf(appWith({}), 'KV3009').map(line)).toEqual([
      'KV3009 prod infrastructure.ssh: no StaticInstance is written for worker-0',
    ]);
  });

  it('is not reported if it is joined by hand', () => {
    expect(foundOf(appWith({}, { bootstrapped: true }), 'KV3009')).toEqual([]);
  });
});
