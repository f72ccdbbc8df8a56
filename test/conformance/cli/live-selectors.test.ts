/** `kvorum apply` on a cluster whose node groups have selectors that the lock lacks, as release 0.3.0 left them. */
import { copyFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { PEM } from '../../deckhouse/keys';
import { loadNodeGroupRules } from '../../judges/deckhouse/admission';
import { REJECTIONS } from '../../judges/deckhouse/node-group-updates';
import { apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { describeConformance } from '../../judges/shared';
import { itAtLength } from '../../support/seed';
import { crdsOf } from '../deckhouse/settings';
import { LOCK, ToyCluster } from './toy-cluster';
import type { ToyProject } from './toy-project';

const saying = (text: string) => expect.stringContaining(text);
const selector = (group: string) => ({ matchLabels: { role: group } });
const needs = { shared: ['upstream/deckhouse'], judges: apiServerJudges };

describeConformance('a node group whose selector is not in the lock', needs, () => {
  let cluster: ToyCluster;
  let toy: ToyProject;
  const live = async (group: string) =>
    JSON.parse(await cluster.admin(`get nodegroup ${group} -o jsonpath={.spec.staticInstances}`));
  const applyByGitOps = () => kubectl(cluster.server.kubeconfig, ['apply', '-f', toy.at('dist/toy.k8s.yaml')]);
  const apply = (change: object, options = '') => {
    toy.edit(change);
    return toy.kvorum(`apply --yes --wait 1 ${options}`.trim());
  };
  const emptyGroup = async (group: string) => {
    await cluster.admin(`delete staticinstances -l role=${group}`);
    await cluster.admin(`patch nodegroup ${group} --type merge -p {"spec":{"staticInstances":{"count":0}}}`);
  };

  beforeAll(async () => {
    cluster = await ToyCluster.start({ crds: crdsOf('v1.76') });
    await loadNodeGroupRules(cluster.server);
    toy = cluster.checkout();
    copyFileSync(join(__dirname, 'deckhouse-program.cjs'), toy.at('main.cjs'));
    toy.write('key', PEM);
    toy.boot(2, 3);
    toy.on('scale-masters', 'echo END > kvorum.out/toy/runbooks/scale-masters.journal');
  });
  afterAll(() => cluster.stop());

  /** The cluster has had the objects of one program, and the lock has the record of a smaller one. */
  async function leaveRejected(before: object, after: object): Promise<void> {
    await cluster.admin('delete nodegroups,staticinstances,secrets --all --all-namespaces');
    const synth = async (wish: object) => {
      rmSync(toy.at(LOCK), { force: true });
      toy.edit({ replicas: 1, workers: 0, selectorLabel: undefined, joined: undefined, logLevel: 'Info', ...wish });
      expect(await toy.kvorum('apply --dry-run')).toMatchObject({ code: 0 });
    };
    await synth({ ...before, selectorLabel: 'role' });
    expect(await applyByGitOps()).toMatchObject({ accepted: true });
    await synth(after);
    await cluster.admin(
      '-n kube-system create secret generic d8-cluster-configuration --from-literal=cluster-configuration.yaml={}',
    );
    expect(await toy.kvorum('accept --adopt')).toMatchObject({ code: 0 });
    expect(await applyByGitOps()).toMatchObject({ accepted: false, stderr: saying(REJECTIONS.selector) });
  }

  itAtLength('gets it from the cluster with the next apply, and keeps it', async () => {
    await leaveRejected({ replicas: 3, workers: 1 }, { workers: 1, joined: true });
    await emptyGroup('master');
    // Its count is still 1.
    await cluster.admin('delete staticinstance w0');
    expect(await apply({ logLevel: 'Debug' })).toMatchObject({ code: 0, out: saying('Recorded the selector') });
    for (const group of ['master', 'worker']) {
      expect(await live(group)).toEqual({ count: 0, labelSelector: selector(group) });
    }
    expect(await applyByGitOps()).toMatchObject({ accepted: true });
    const lock = toy.read(LOCK);
    expect(await apply({})).toMatchObject({ code: 0, out: expect.not.stringContaining('staticInstances') });
    expect([await toy.openRows(), toy.read(LOCK)]).toEqual([[], lock]);
  });

  itAtLength('gets it for GitOps, too', async () => {
    await leaveRejected({ replicas: 3 }, {});
    await emptyGroup('master');
    expect(await apply({}, '--skip-manifests')).toMatchObject({ code: 0 });
    expect(await applyByGitOps()).toMatchObject({ accepted: true });
    expect(await toy.kvorum('accept --ordinary')).toMatchObject({ code: 0 });
    expect(await toy.openRows()).toEqual([]);
  });

  itAtLength('goes back to three masters with it', async () => {
    await leaveRejected({ replicas: 3 }, {});
    await emptyGroup('master');
    expect(await apply({ replicas: 3, logLevel: 'Debug' })).toMatchObject({ code: 0 });
    expect(await live('master')).toEqual({ count: 2, labelSelector: selector('master') });
    expect(await cluster.admin('get staticinstances -l role=master -o jsonpath={..metadata.name}')).toBe('m1 m2');
  });

  it('keeps its count while it has StaticInstances, whoever applies the manifests', async () => {
    await leaveRejected({ replicas: 3 }, {});
    expect(await apply({ logLevel: 'Debug' })).toMatchObject({ code: 0, out: saying('the StaticInstances m1, m2') });
    expect(await cluster.admin('get moduleconfig deckhouse -o jsonpath={.spec.settings.logLevel}')).toBe('Debug');
    expect(await applyByGitOps()).toMatchObject({ accepted: false });
    expect(await live('master')).toEqual({ count: 2, labelSelector: selector('master') });

    await cluster.admin('delete staticinstances m1 m2');
    expect(await apply({})).toMatchObject({ code: 0 });
    expect([await live('master'), await toy.openRows()]).toEqual([{ count: 0, labelSelector: selector('master') }, []]);
  });

  it('is left alone if the selector was added by hand, which no manifest removes', async () => {
    await leaveRejected({ replicas: 3 }, {});
    await cluster.admin('delete nodegroups,staticinstances --all');
    await applyByGitOps();
    const staticInstances = { count: 1, labelSelector: selector('master') };
    await cluster.admin(`patch nodegroup master --type merge -p ${JSON.stringify({ spec: { staticInstances } })}`);
    expect(await apply({ logLevel: 'Debug' })).toMatchObject({ code: 0, out: expect.not.stringContaining('selector') });
    expect(await live('master')).toEqual(staticInstances);
  });
});
