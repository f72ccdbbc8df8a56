/** The project whose program the table changes: a master, and a worker in a group. */
import { cpSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import * as balancer from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, Kubeadm, KubernetesVersion } from 'kvorum/kubeadm';
import * as machine from 'kvorum/machine';
import { Lock } from 'kvorum/operations';

import type { Row } from '../../../lib/changes/target';
import { HOST_CHECKS } from '../../../lib/kubeadm/props/host-check-names';
import { compareClusters } from '../../../lib/plan/compare-clusters';
import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { kvorum } from '../../cli/kvorum';
import { newFolder, removeFolder } from '../../support/folders';
import { stderrOf } from '../../support/stderr';
import { propsOf } from './changes';
import type { Settings } from './changes';

function addCluster(app: ClusterApp, settings: Settings): void {
  const of = (owner: string) => propsOf(settings, owner);
  const parts = Object.keys(settings).filter((key) => key in machine);
  const endpoint = Object.keys(settings).find((key) => key in balancer) ?? 'NodeLocalEndpoint';
  new MultiMasterCluster(app, 'prod', {
    replicas: 1,
    distribution: new Kubeadm({
      kubernetesVersion: KubernetesVersion.of('1.34.3'),
      network: ClusterNetwork.flannel(),
      skipChecks: HOST_CHECKS,
      // An adoption records them only if the program names them.
      hardening: true,
      clientCa: 'signing',
      ...of('Kubeadm'),
      secrets: ClusterSecrets.fromDirectory(of('Kubeadm').secrets ?? 'secrets'),
    }),
    infrastructure: new ExistingHosts({
      os: machine.MachineOs.debian({ release: '13', contains: { haproxy: true, keepalived: true } }),
      masters: [{ name: 'master-0', address: '10.0.0.10', ...of('master') }],
      workers: [{ name: 'worker-0', address: '10.0.0.20', group: 'web', ...of('worker') }],
      groups: of('worker').group === 'db' ? { db: { kubelet: { maxPods: 30 } } } : { web: of('group') },
      parts: parts.map((name) => new machine[name](settings[name] && of(name))),
      ...of('ExistingHosts'),
    }),
    endpoint: new balancer[endpoint]({ name: 'api.example.org', port: 7445, ...of(endpoint) }),
    ...of('cluster'),
  });
}

/** What a synth has written for the cluster. */
export interface Output {
  readonly folder: string;
  readonly rows: readonly Row[];
  read(path: string): string;
}

/** Makes a project the current folder for the tests of a file, and returns its synth. With `deployed`, that has a lock. */
export function useProject(): (settings: Settings, deployed?: Output) => Output {
  const start = process.cwd();
  let project: string;
  let count = 0;
  beforeAll(() => {
    process.chdir((project = newFolder()));
    for (const name of ['secrets', 'other-secrets']) initSecrets(name, 'ECDSA-P256');
    cpSync('other-secrets/encryption-key', 'secrets/encryption-key-2');
  });
  afterAll(() => {
    process.chdir(start);
    removeFolder(project);
  });

  const synth = (settings: Settings, deployed?: Output): Output => {
    const root = join(project, `synth-${++count}`);
    const lock = join(root, 'kvorum.lock.json');
    mkdirSync(root);
    if (deployed !== undefined) {
      expect(kvorum('accept', '--adopt', '--lock', lock, '--output', join(deployed.folder, '..'))).toMatchObject({
        code: 0,
      });
    }
    stderrOf(() => {
      const app = new ClusterApp({ outdir: join(root, 'dist'), kvorumOutdir: join(root, 'out'), lock });
      addCluster(app, settings);
      app.synth();
    });
    const folder = join(root, 'out/prod');
    const read = (path: string) => readFileSync(join(folder, path), 'utf8');
    const wanted = Lock.parse(read('shape.json')).cluster('prod')!;
    return {
      folder,
      read,
      rows: deployed === undefined ? [] : compareClusters(Lock.read(lock)!.cluster('prod')!, wanted),
    };
  };
  // Most changes start from the plain program.
  let plain: Output | undefined;
  return (settings, deployed) =>
    deployed === undefined && Object.keys(settings).length === 0 ? (plain ??= synth({})) : synth(settings, deployed);
}
