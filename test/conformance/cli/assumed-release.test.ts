/** `kvorum apply` after an import from files that do not name their Deckhouse release. */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';

import { PEM } from '../../deckhouse/keys';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { describeConformance } from '../../judges/shared';
import { crdsOf } from '../deckhouse/settings';
import { LOCK, ToyCluster } from './toy-cluster';

describeConformance(
  'a release that the lock only assumes',
  { shared: ['upstream/deckhouse'], judges: apiServerJudges },
  () => {
    let cluster: ToyCluster;
    beforeAll(async () => void (cluster = await ToyCluster.start({ crds: crdsOf('v1.76') })));
    afterAll(() => cluster.stop());

    it('can only be changed to the one that runs', async () => {
      const toy = cluster.checkout();
      copyFileSync(join(__dirname, 'deckhouse-program.cjs'), toy.at('main.cjs'));
      toy.write('key', PEM);
      toy.edit({ workers: 0 });
      await toy.kvorum('apply --dry-run');
      const lock = JSON.parse(toy.read('kvorum.out/toy/shape.json'));
      delete lock.clusters.toy.fields.release;
      delete lock.clusters.toy.tracked.release;
      toy.write(LOCK, JSON.stringify({ version: lock.version, clusters: lock.clusters }));
      await cluster.admin(
        '-n kube-system create secret generic d8-cluster-configuration --from-literal=cluster-configuration.yaml={}',
      );
      await cluster.server.createNamespace('d8-system');
      await cluster.admin('-n d8-system create deployment deckhouse --image=a');
      const applyOn = async (version: string) => {
        await cluster.admin(
          `-n d8-system annotate --overwrite deployment deckhouse core.deckhouse.io/version=${version}`,
        );
        const { err } = await toy.kvorum('apply --yes');
        return { err, modules: await cluster.admin('get moduleconfigs -o name') };
      };

      toy.edit({ release: '1.77', logLevel: 'Debug' });
      expect((await toy.kvorum('apply --dry-run')).out).toContain('the lock only assumes 1.76');
      expect(await applyOn('v1.76.3')).toEqual({ err: expect.stringContaining('the cluster runs 1.76'), modules: '' });
      expect(await applyOn('v1.77.1')).toMatchObject({ modules: expect.stringContaining('/deckhouse') });
    }, 300_000);
  },
);
