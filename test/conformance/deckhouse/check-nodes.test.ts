/** `dhctl/check-nodes.sh`, on a real API server with Deckhouse's kinds. */
import { join } from 'node:path';

import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Cni, Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

import { PEM } from '../../deckhouse/keys';
import { PlatformObjects } from '../../judges/deckhouse/platform-objects';
import { platformNeeds, UPSTREAM, upstream } from '../../judges/deckhouse/release';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import { ApiServer } from '../../judges/kubernetes/apiserver';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { stderrOf } from '../../support/stderr';

/** Objects that nothing changes but the test. */
class Objects extends PlatformObjects {
  public static async start(): Promise<Objects> {
    const objects = new Objects(await ApiServer.start({ crds: upstream(UPSTREAM['1.76'], 'crds') }));
    await objects.addManagers();
    return objects;
  }

  public async putInstance(name: string, phase: string): Promise<void> {
    const spec = { address: '192.0.2.1', credentialsRef: { kind: 'SSHCredentials', name: 'nodes' } };
    await this.apply({ apiVersion: 'deckhouse.io/v1alpha2', kind: 'StaticInstance', metadata: { name }, spec });
    await this.setPhase(name, phase);
  }
}

describeConformance('check-nodes.sh', platformNeeds, () => {
  const folder = newFolder();
  let objects: Objects;

  beforeAll(async () => {
    objects = await Objects.start();
    const ssh = { user: 'ubuntu', privateKey: SecretValue.unsafePlainText(PEM) };
    for (const release of ['1.76', '1.77']) {
      const out = join(folder, release);
      const app = new ClusterApp({ outdir: join(out, 'dist'), kvorumOutdir: out, lock: false });
      new MultiMasterCluster(app, 'prod', {
        replicas: 1,
        runbooks: false,
        distribution: new Deckhouse({ release: DeckhouseRelease.of(release), cni: Cni.cilium() }),
        // The second worker is joined by hand.
        infrastructure: new ExistingHosts({ masters: [HOSTS[0]!], workers: [{ ...HOSTS[1]!, ssh }, HOSTS[2]!] }),
      });
      stderrOf(() => app.synth());
    }
  });
  afterAll(async () => {
    removeFolder(folder);
    await objects.api.stop();
  });

  /** What the script names, which is nothing exactly if it succeeds. */
  async function check(release: string, ...args: readonly string[]): Promise<readonly string[]> {
    const env = { HOME: folder, KUBECONFIG: objects.api.kubeconfig, KVORUM_KUBECTL: judge('kubectl') };
    const { code, stdout, stderr } = await run(join(folder, release, 'prod/dhctl/check-nodes.sh'), args, { env });
    expect([code, stderr]).toEqual([stdout === '' ? 0 : 1, '']);
    return stdout.match(/.+/g) ?? [];
  }

  test('names each host that is not a node, with the phase of its StaticInstance', async () => {
    await objects.putInstance('etcd-2', 'Bootstrapping');
    expect(await check('1.76')).toEqual([
      expect.stringMatching(/^etcd-2 is not a node yet: the phase of its StaticInstance is Bootstrapping\./),
      expect.stringMatching(/^etcd-3 is not a node yet, and has no StaticInstance/),
    ]);
    await objects.putInstance('etcd-2', 'Running');
    await objects.addNode('with-another-name', HOSTS[2]!.address);
    expect(await check('1.76')).toEqual([expect.stringMatching(/^etcd-2 has no Node, although/)]);
    await objects.addNode('etcd-2');
    expect(await check('1.76')).toEqual([]);
  });

  test('a master works once its control plane is ready, and not when its node is', async () => {
    expect(await check('1.76', '--masters')).toEqual([
      expect.stringMatching(/^etcd-1 does not work yet: it is not a node\. Check .*staticinstances$/),
    ]);
    const registered = { metadata: { name: 'etcd-1' }, status: { conditions: [{ type: 'Ready', status: 'False' }] } };
    await objects.kubectl(['create', '--filename=-'], { apiVersion: 'v1', kind: 'Node', ...registered });
    expect(await check('1.76', '--masters')).toEqual(['etcd-1 does not work yet: the node is not Ready']);
    await objects.addNode('etcd-1');
    expect(await check('1.76', '--masters')).toEqual([]);
    await objects.kubectl(['delete', 'pod', 'manager-etcd-1', '-n', 'kube-system', '--force']);
    expect(await check('1.76', '--masters')).toEqual([expect.stringContaining('control-plane-manager is not ready')]);

    await objects.useControlPlaneNodes();
    expect(await check('1.77', '--masters')).toEqual([]);
    await objects.setPodReady('etcd-etcd-1', false);
    expect(await check('1.77', '--masters')).toEqual(['etcd-1 does not work yet: the Pod etcd-etcd-1 is not ready']);
  });
});
