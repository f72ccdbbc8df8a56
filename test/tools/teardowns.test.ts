import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

import { readOutput } from '../../lib/tools/apply/cluster-output';
import { describeManualTeardown, destructionOf } from '../../lib/tools/destroy/teardowns';
import { clustersBelow } from '../../lib/tools/project/deployed-clusters';
import { changedExamples } from '../changes/changed-examples';
import type { Program } from '../cluster/changed-programs';
import { PEM } from '../deckhouse/keys';
import { asRunning } from '../deckhouse/running';
import { kubeadm, lab } from '../kubeadm/clusters';
import { byHand } from '../kubeadm/existing-clusters';
import { silentStderr } from '../support/stderr';

silentStderr();

function outputOf(program: Program) {
  const app = ClusterApp.forTesting();
  program(app);
  app.synth();
  const output = app.kvorumOutdir;
  const folders = { manifests: 'dist', terraform: 'cdktf.out' };
  return readOutput(clustersBelow(output)[0]!, { folder: output, lock: `${output}/lock`, output, folders, errors: [] });
}
const example = (name: string) => outputOf(changedExamples(name).original);

test('existing hosts are reset, with the services of their role and the folder of their backups', () => {
  const cluster = outputOf((app) =>
    lab(app, kubeadm({ toolImage: 'busybox:1.37' }), { namespace: 'kube-system', etcd: { backup: {} } }),
  );
  expect(describeManualTeardown(cluster)).toBeUndefined();
  const { hosts, machines } = destructionOf(cluster);
  expect([hosts.backupFolders, machines]).toEqual([['/var/backups/etcd'], undefined]);
  expect(destructionOf(example('kubeadm-bare-metal')).hosts.endpointUnits).toEqual({
    master: ['haproxy.service', 'keepalived.service'],
    worker: ['haproxy.service'],
  });
});

test('on libvirt, the machines go', () => {
  expect(destructionOf(example('kubeadm-libvirt')).machines?.run.words.join(' ')).toMatch(
    /libvirt\/apply\.sh --destroy lab$/,
  );
});

test('for Terraform, a person destroys the workers first, and the network last', () => {
  const stacks = describeManualTeardown(example('kubeadm-yandex'))!.match(
    /(?<=-chdir=cdktf\.out\/stacks\/)\S+(?= destroy)/g,
  )!;
  expect([stacks[0], stacks.at(-1)]).toEqual([expect.stringMatching(/-workers$/), expect.stringMatching(/-network$/)]);
});

test('for Deckhouse, a person runs dhctl', () => {
  expect(describeManualTeardown(example('deckhouse-static'))).toMatch(
    /bootstrap\.sh --destroy[^]*bootstrap\.sh --abort/,
  );
});

test('the Deckhouse workers that dhctl does not clean are wiped first', () => {
  const distribution = new Deckhouse({ release: DeckhouseRelease.V1_76 });
  const infrastructure = new ExistingHosts({
    masters: [{ name: 'master-0', address: '192.0.2.10' }],
    workers: [
      { name: 'managed', address: '192.0.2.20' },
      { name: 'by-script', address: '192.0.2.21', group: 'edge' },
      { name: 'by-hand', address: '192.0.2.22', bootstrapped: true },
    ],
    groups: { edge: { joinBy: 'script' } },
    ssh: { user: 'ops', privateKey: SecretValue.unsafePlainText(PEM) },
  });
  const cluster = outputOf((app) =>
    asRunning(new MultiMasterCluster(app, 'prod', { replicas: 1, distribution, infrastructure })),
  );
  expect(describeManualTeardown(cluster)!.match(/\S+(?= sudo bash \S+cleanup_static_node)|--destroy/g)).toEqual([
    '192.0.2.21',
    '192.0.2.22',
    '--destroy',
  ]);
});

test('without bootstrap.sh, the printed dhctl has a lasting state and the flags for a jump host', () => {
  const distribution = new Deckhouse({ release: DeckhouseRelease.V1_76 });
  const infrastructure = new ExistingHosts({
    masters: [{ name: 'master-0', address: '192.0.2.10', bootstrapped: false }],
    ssh: { user: 'ops', privateKey: SecretValue.unsafePlainText(PEM) },
  });
  const cluster = outputOf((app) =>
    asRunning(new MultiMasterCluster(app, 'prod', { replicas: 1, distribution, infrastructure })),
  );
  expect(describeManualTeardown(cluster)).toMatch(
    /:\/state .* destroy --cache-dir=\/state .*=192.0.2.10 --ssh-bastion-host/,
  );
});

test('a cluster that somebody else has built is not destroyed', () => {
  expect(() => destructionOf(outputOf(byHand()))).toThrow('kvorum has not installed prod');
});
