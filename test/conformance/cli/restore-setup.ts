/** What the tests of `kvorum restore` share: a secrets folder, an API server, and snapshots of a real etcd. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { must } from '../../judges/run';
import type { Needs } from '../../judges/shared';
import { judge } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { ToyProject } from './toy-project';

export const restoreNeeds: Needs = { judges: [...apiServerJudges, 'etcdctl-3.6', 'sops'] };

interface Snapshot {
  /** The address of its etcd member. */
  readonly address: string;
  /** The certificate that it stores, in the secrets folder. */
  readonly ca?: string;
  /** The number of the encryption key that its Secret names. */
  readonly key?: number;
}

/**
 * Saves the snapshots before the tests of the current group. Each is at `at(NAME)`, and its data at `at('NAME.etcd')`.
 *
 * @param node The name of the one Node that the API server has.
 */
export function useSnapshots(node: string, snapshots: Readonly<Record<string, Snapshot>>) {
  const folder = newFolder();
  const at = (name: string): string => join(folder, name);
  let server: ApiServer;

  beforeAll(async () => {
    initSecrets(at('secrets'), 'ECDSA-P256');
    server = await ApiServer.start();
    writeFileSync(at('namespace'), await server.stored('/registry/namespaces/kube-system'));
    await Promise.all(Object.entries(snapshots).map(([name, snapshot]) => saveSnapshot(folder, name, snapshot)));
    const object = { apiVersion: 'v1', kind: 'Node', metadata: { name: node } };
    await kubectl(server.kubeconfig, ['create', '-f', '-'], JSON.stringify(object));
  });
  afterAll(async () => {
    await server.stop();
    removeFolder(folder);
  });

  function newProject(): ToyProject {
    const toy = new ToyProject(server.kubeconfig);
    copyFileSync(join(__dirname, 'restore-program.cjs'), toy.at('main.cjs'));
    return toy;
  }
  return { at, env: { SECRETS: at('secrets') }, newProject };
}

async function saveSnapshot(folder: string, name: string, { address, ca = 'pki/ca.crt', key = 1 }: Snapshot) {
  const [etcdctl, peer] = [judge('etcdctl-3.6'), `https://${address}:2380`];
  const lines = [
    'set -e; ip link set lo up',
    `${judge('etcd')} --data-dir ${name}.etcd --initial-advertise-peer-urls ${peer} --initial-cluster default=${peer} &`,
    `until ${etcdctl} put ca < secrets/${ca}; do kill -0 $!; done`,
    `${etcdctl} put secret k8s:enc:secretbox:v1:key${key}:${name}`,
    `${etcdctl} put namespace < namespace`,
    `${etcdctl} snapshot save ${name}`,
  ];
  await must('unshare', ['--net', '--pid', '--kill-child', 'bash', '-c', lines.join('\n')], { cwd: folder });
}
