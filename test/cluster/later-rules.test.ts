import { Chart } from 'cdk8s';
import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster } from 'kvorum';
import type { MultiMasterClusterProps } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { Cni, Deckhouse, DeckhouseRelease, ModuleConfig, NodeSshAccess, StaticNode } from 'kvorum/deckhouse';
import type { DeckhouseProps } from 'kvorum/deckhouse';
import { EtcdBackup, EtcdRestorePod, EtcdVersion } from 'kvorum/etcd';

import { freshFolder } from '../support/folders';
import { stderrOf } from '../support/stderr';

// Programs that the platform accepts. Those that cannot work are written only with an acknowledgement.

const folder = freshFolder();
const cni = Cni.cilium();
const masters = { schedulable: true };
const hosts = (...addresses: readonly string[]) =>
  new ExistingHosts({ masters: addresses.map((address, i) => ({ name: `m${i}`, address })) });

function cluster(
  app: ClusterApp,
  props: Partial<MultiMasterClusterProps> = {},
  deckhouse: Partial<DeckhouseProps> = {},
) {
  return new MultiMasterCluster(app, 'prod', {
    replicas: 1,
    distribution: new Deckhouse({ release: DeckhouseRelease.V1_77, cni, masters, ...deckhouse }),
    infrastructure: hosts('10.0.0.10'),
    ...props,
  });
}

const ETCD = { version: EtcdVersion.V3_6, image: 'registry.k8s.io/etcd:3.6.6-0' };
const internalNetworkCIDRs = ['10.0.0.0/24'];

const PROGRAMS: Readonly<Record<string, (app: ClusterApp) => unknown>> = {
  KV2506: (app) => {
    cluster(app);
    const distribution = new Deckhouse({ release: DeckhouseRelease.V1_77, cni, masters });
    new MultiMasterCluster(app, 'other', { replicas: 1, distribution, infrastructure: hosts('10.0.0.10') });
  },
  KV3415: (app) => {
    const metadata = { name: 'node-manager', annotations: { 'modules.deckhouse.io/allow-disabling': 'true' } };
    return new ModuleConfig(cluster(app), 'off', { metadata, spec: { enabled: false } });
  },
  KV3426: (app) =>
    new ModuleConfig(cluster(app), 'second', {
      metadata: { name: 'cni-flannel' },
      spec: { enabled: true, version: 1 },
    }),
  KV3510: (app) => cluster(app, { infrastructure: hosts('10.111.0.10') }),
  KV3512: (app) => cluster(app, { infrastructure: hosts('10.0.0.255') }, { internalNetworkCIDRs }),
  KV3513: (app) => {
    const made = cluster(app);
    return new StaticNode(made, 'w', { address: '127.0.0.5', credentials: NodeSshAccess.fromName(made, 'ops') });
  },
  KV3721: (app) => cluster(app, {}, { cni: undefined }),
  KV4212: (app) =>
    cluster(app, {
      audit: AuditPolicy.builder()
        .none({ users: ['system:nodes'] })
        .metadata()
        .build(),
    }),
  KV4514: (app) =>
    new EtcdRestorePod(new Chart(app, 'restore', { namespace: 'recovery' }), 'pod', {
      ...{ ...ETCD, nodeName: 'm0', copiedDatabase: true, snapshotPath: '/var/lib/etcd/member/snap/db' },
    }),
  KV4528: (app) =>
    new EtcdBackup(new Chart(app, 'backup', { namespace: 'kube-system' }), 'nightly', {
      ...{ ...ETCD, toolImage: 'docker.io/curlimages/curl:8.14.1', hostPath: '/var/tmp/etcd' },
    }),
};

const ERRORS = ['KV3426', 'KV3510', 'KV3512', 'KV3513', 'KV3721', 'KV4528'];
const WARNINGS = Object.keys(PROGRAMS).filter((code) => !ERRORS.includes(code));

function appOf(code: string): ClusterApp {
  const app = new ClusterApp({ outdir: `${folder()}/dist`, kvorumOutdir: `${folder()}/files` });
  PROGRAMS[code](app);
  return app;
}

it.each(ERRORS)('%s is an error until it is acknowledged', (code) => {
  const app = appOf(code);
  stderrOf(() => expect(() => app.synth()).toThrow(`${code} [`));
  Findings.of(app).acknowledge(code, 'the program does not see everything');
  expect(stderrOf(() => app.synth())).not.toContain(code);
});

it.each(WARNINGS)('%s is a warning, and the program is written', (code) => {
  const app = appOf(code);
  expect(stderrOf(() => app.synth())).toContain(`warning ${code} [`);
});

it("a host's zone can be any string on Deckhouse, which does not use it as a label", () => {
  const inRow = [{ name: 'm0', address: '10.0.0.10', zone: 'DC 1 / row 3' }];
  const made = cluster(ClusterApp.forTesting(), { infrastructure: new ExistingHosts({ masters: inRow }) });
  expect(made.hosts.hosts[0]).toMatchObject({ zone: 'DC 1 / row 3', bootstrapped: true });
});
