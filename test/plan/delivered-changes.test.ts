import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject } from 'cdk8s';
import { ClusterApp, SecretValue } from 'kvorum';
import type { DeckhouseProps } from 'kvorum/deckhouse';
import { DeckhouseRelease } from 'kvorum/deckhouse';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { KubernetesVersion } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';

import { describeChange } from '../../lib/changes/change-report';
import type { Delivery } from '../../lib/changes/delivery';
import type { ClusterRecord } from '../../lib/changes/lock/cluster-record';
import { Lock } from '../../lib/changes/lock/lock';
import type { Row } from '../../lib/changes/target';
import { compareClusters } from '../../lib/plan/compare-clusters';
import { takeChanges, takeOrdinaryChanges, withoutManifests } from '../../lib/plan/delivered-changes';
import { migrated } from '../changes/earlier-lock';
import { recordOf } from '../changes/records';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed } from '../cluster/changed-programs';
import type { OnHosts } from '../cluster/deployed-programs';
import { inCloud, ofKubeadm, onHosts, workersOf } from '../cluster/deployed-programs';
import { hosts, kubeadm, lab } from '../kubeadm/clusters';
import { debianCluster } from '../kubeadm/debian-cluster';
import { clusterOf, workers as libvirtWorkers } from '../libvirt/clusters';
import { cloudCluster as seededCluster, ON_LIBVIRT } from '../machine/cloud-clusters';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { backend, cluster as cloudCluster } from '../yandex/cloud-cluster';

const folder = freshFolder();
silentStderr();

const by =
  (...deliveries: readonly Delivery[]) =>
  ({ delivery }: Row): boolean =>
    deliveries.includes(delivery);
const show = (row: Row): string => `${row.delivery}: ${describeChange(row)}`;
const rowsOf = (before: Program, after: Program): readonly Row[] => compareClusters(recordOf(before), recordOf(after));

/** Adds a ConfigMap to the only cluster of a program. */
const withObject =
  (program: Program, name: string): Program =>
  (app) => {
    program(app);
    const metadata = { name, namespace: 'default' };
    new ApiObject(app.node.children[0]!, name, { apiVersion: 'v1', kind: 'ConfigMap', metadata });
  };

function onDebian(masters = 3, workers = 1, props: Partial<KubeadmProps> = {}): Program {
  const named = (prefix: string, count: number, first: number) =>
    Array.from({ length: count }, (_, i) => ({ name: `${prefix}${i + 1}`, address: `10.77.0.${first + i}` }));
  return (app) =>
    void debianCluster(
      app,
      { phase: undefined, ...props },
      { masters: named('m', masters, 11), workers: named('w', workers, 21) },
      masters as 3,
    );
}

/** A cluster whose lock is written to a file and read by each synth, as under `kvorum apply`. */
class LockedCluster {
  private readonly path = join(folder(), 'kvorum.lock.json');
  private readonly name: string;
  public wanted!: ClusterRecord;
  public manifests = '';

  public constructor(
    before: Program,
    private program: Program,
  ) {
    this.name = Lock.read(adopted(before, folder()))!.clusters[0]!;
    this.synth();
  }

  public get record(): ClusterRecord {
    return Lock.read(this.path)!.cluster(this.name)!;
  }

  public get rows(): readonly Row[] {
    return compareClusters(this.record, this.wanted);
  }

  public synth(program = this.program): void {
    this.program = program;
    const app = ClusterApp.forTesting({ lock: this.path });
    program(app);
    const files = app.render();
    this.wanted = Lock.parse(files.find(({ path }) => path.endsWith('/shape.json'))!.text).cluster(this.name)!;
    this.manifests = files.flatMap((file) => (file.folder === 'manifests' ? file.text : [])).join('');
  }

  public take(...deliveries: readonly Delivery[]): void {
    const { record } = takeChanges(this.record, this.wanted, by(...deliveries));
    writeFileSync(this.path, Lock.EMPTY.with(this.name, record).toString());
  }
}

function manifestsOf(program: Program): string {
  const app = ClusterApp.forTesting();
  program(app);
  return app
    .render()
    .flatMap((file) => (file.folder === 'manifests' ? file.text : []))
    .join('');
}

describe('a runbook is recorded while other rows stay open', () => {
  const byHand = { install: { encryptionAlgorithm: 'RSA-4096' } } as const;
  const deckhouse = (wish: OnHosts): Program => onHosts({ ...wish, deckhouse: byHand });
  const kubelet = { kubelet: { maxPods: 200 } };
  const newer = { kubernetesVersion: KubernetesVersion.of('1.35.0') };

  it.each<[string, Program, Program, Delivery]>([
    ['Deckhouse, 3 to 5 masters', onHosts(), deckhouse({ masters: 5 }), 'person'],
    ['Deckhouse, 5 to 3 masters', onHosts({ masters: 5 }), deckhouse({}), 'person'],
    ['Deckhouse, 1 to 3 masters', onHosts({ masters: 1 }), deckhouse({}), 'person'],
    ['Deckhouse, an arbiter instead of a master', onHosts(), deckhouse({ masters: '2+arbiter' }), 'person'],
    ['Deckhouse, a new release', onHosts(), deckhouse({ release: DeckhouseRelease.V1_77 }), 'person'],
    ['Deckhouse, a removed worker', onHosts({ workers: workersOf(2) }), deckhouse({}), 'person'],
    ['Deckhouse, a replaced worker', onHosts(), deckhouse({ workers: workersOf(2).slice(1) }), 'person'],
    ['Deckhouse, adopted masters', onHosts({ bootstrapped: 3 }), deckhouse({}), 'person'],
    ['Deckhouse in a cloud, 3 to 5 masters', inCloud(), inCloud({ masters: 5, deckhouse: byHand }), 'person'],
    ['Debian, 3 to 5 masters', onDebian(), onDebian(5), 'host update'],
    ['Debian, 5 to 3 masters', onDebian(5), onDebian(), 'host update'],
    ['Debian, an upgrade', onDebian(), onDebian(3, 1, { ...newer, ...kubelet }), 'host update'],
    ['Debian, a removed worker', onDebian(3, 2), onDebian(3, 1, kubelet), 'host update'],
    ['Debian, a setting and a worker', onDebian(), onDebian(3, 2, { certSANs: ['a.example.org'] }), 'host update'],
    ['Ignition, 3 to 5 masters', ofKubeadm(), ofKubeadm(5), 'none'],
    [
      'Yandex Cloud, 3 to 5 masters',
      (app) => void cloudCluster(app, { backend }),
      (app) => void cloudCluster(app, { backend }, 5),
      'stack',
    ],
    [
      'Yandex Cloud, 5 to 3 masters',
      (app) => void cloudCluster(app, { backend }, 5),
      (app) => void cloudCluster(app, { backend }),
      'person',
    ],
  ])('%s', (_, before, after, open) => {
    const program = withObject(after, 'new');
    const cluster = new LockedCluster(withObject(before, 'old'), program);
    const others = cluster.rows.filter(({ delivery, effect }) => delivery !== 'runbook' && effect !== 'held back');
    const held = cluster.rows.filter(({ delivery, effect }) => delivery !== 'runbook' && effect === 'held back');
    expect(cluster.rows.map(({ delivery }) => delivery)).toEqual(
      expect.arrayContaining(['runbook', 'manifest', 'deletion', open]),
    );

    cluster.take('runbook');
    cluster.synth();
    const { masters, version } = cluster.wanted;
    expect(cluster.record).toMatchObject({ masters, version });
    expect(cluster.manifests).toBe(manifestsOf(program));
    expect(cluster.rows.filter(({ runbook }) => runbook !== undefined).map(show)).toEqual([]);
    expect(cluster.rows.map(show)).toEqual(expect.arrayContaining(others.map(show)));
    const subjects = (rows: readonly Row[]) => new Set(rows.map(({ delivery, subject }) => `${delivery}: ${subject}`));
    expect(subjects(cluster.rows)).toEqual(subjects([...others, ...held]));

    for (const delivery of ['none', 'stack', 'host update', 'manifest', 'deletion', 'person'] as const) {
      const rest = cluster.rows.filter((row) => row.delivery !== delivery);
      cluster.take(delivery);
      expect(cluster.rows.map(show)).toEqual(rest.map(show));
    }
    expect(cluster.record).toEqual(cluster.wanted);
  });
});

describe('held-back objects', () => {
  it('are not recorded with the manifests that were applied before the runbook', () => {
    const [deployed, wanted] = [recordOf(onHosts()), recordOf(withObject(onHosts({ masters: 5 }), 'new'))];
    const { record } = takeChanges(deployed, wanted, by('manifest', 'runbook'));
    expect(compareClusters(record, wanted).map(show)).toEqual([
      'manifest: NodeGroup master staticInstances.count 2 -> 4',
    ]);
  });

  it('do not return to their old values for the next runbook, even if their rows are still open', () => {
    const cluster = new LockedCluster(onHosts({ masters: 1 }), onHosts());
    cluster.take('runbook');
    cluster.synth(onHosts({ masters: 5 }));
    expect(cluster.manifests).toBe(manifestsOf(onHosts()));
  });
});

it('a Kubernetes version in a module is held back until a person has applied it', () => {
  const pinned = (kubernetesVersion: '1.34' | '1.35'): Program =>
    onHosts({ release: DeckhouseRelease.of('1.78'), deckhouse: { controlPlaneManager: { kubernetesVersion } } });
  const cluster = new LockedCluster(pinned('1.34'), withObject(pinned('1.35'), 'new'));
  expect(cluster.rows).toMatchObject([{ effect: 'needs a runbook', delivery: 'person' }, { delivery: 'manifest' }]);
  expect(cluster.manifests).toBe(manifestsOf(withObject(pinned('1.34'), 'new')));
  cluster.take('person');
  cluster.synth();
  expect(cluster.rows.map(show)).toEqual(['manifest: ConfigMap default/new']);
  expect(cluster.manifests).toBe(manifestsOf(withObject(pinned('1.35'), 'new')));
});

it('a rejected change is never recorded', () => {
  const wanted = recordOf(onHosts({ deckhouse: { install: { podSubnetCIDR: '10.99.0.0/16' } } }));
  expect(takeChanges(recordOf(onHosts()), wanted, () => true).taken).toEqual([]);
});

it('a removed object has the command that deletes it', () => {
  expect(rowsOf(withObject(onHosts(), 'old'), onHosts({ group: false })).map(({ command }) => command)).toEqual([
    ['kubectl', 'delete', 'configmap', 'old', '--namespace', 'default'],
    ['kubectl', 'delete', 'nodegroup', 'database'],
  ]);
});

describe('a new worker', () => {
  const deliveries = (before: Program, after: Program) =>
    [...new Set(rowsOf(before, after).map(({ delivery }) => delivery))].filter((one) => one !== 'none').sort();
  const onLibvirt =
    (count: number): Program =>
    (app) => {
      const addresses = Array.from({ length: count }, (_, i) => `10.150.0.17${i + 1}`);
      clusterOf(libvirtWorkers({ addresses }), {}, app);
    };
  const withInstaller =
    (count: number): Program =>
    (app) => {
      const addresses = Array.from({ length: count }, (_, i) => `10.150.0.17${i + 1}`);
      seededCluster(app, new LibvirtHosts({ ...ON_LIBVIRT, workers: { ...ON_LIBVIRT.workers!, addresses } }));
    };
  const inYandex =
    (count: number): Program =>
    (app) =>
      void cloudCluster(app, { backend, workers: { count, cores: 4, memory: 16 } });

  it.each<[string, Program, Program, readonly Delivery[]]>([
    ['with a StaticInstance', onHosts(), onHosts({ workers: workersOf(2) }), ['manifest']],
    ['with an installer', onDebian(), onDebian(3, 2), ['host update']],
    ['on libvirt', onLibvirt(1), onLibvirt(2), ['stack']],
    ['on libvirt, with an installer', withInstaller(1), withInstaller(2), ['host update', 'stack']],
    ['in Yandex Cloud', inYandex(2), inYandex(3), ['stack']],
  ])('%s', (_, before, after, expected) => {
    expect(deliveries(before, after)).toEqual(expected);
  });

  it('that boots from its Ignition config is not ordinary', () => {
    const onMetal =
      (count: number): Program =>
      (app) =>
        void lab(app, kubeadm({ phase: 'steady' }), { infrastructure: hosts({ workers: workersOf(count) }) });
    const { record, left } = takeOrdinaryChanges(recordOf(onMetal(1)), recordOf(onMetal(2)));
    expect(left.map(show)).toEqual(['host update: machine worker-1']);
    expect(record.hosts).not.toHaveProperty('worker-1');
  });
});

it("removing phase: 'steady' from a program changes no host", () => {
  for (const make of [(props: Partial<KubeadmProps>) => onDebian(3, 1, props), ofKubeadm.bind(undefined, 3)]) {
    const rows = rowsOf(make({ phase: 'steady' }), make({ phase: undefined }));
    expect(
      rows.filter(({ delivery, target }) => delivery !== 'none' || !target.name.startsWith('file/')).map(show),
    ).toEqual([]);
  }
});

describe("a change that only reaches dhctl's files", () => {
  const cluster = (deckhouse: DeckhouseProps = {}): Program => onHosts({ deckhouse });
  const proxy = (httpProxy: string | SecretValue): Program => cluster({ install: { proxy: { httpProxy } } });

  it.each<[string, Program, Program, string]>([
    ['a version instead of Automatic', cluster(), cluster({ install: { kubernetesVersion: '1.34' } }), 'cluster'],
    ['one version back', cluster(), cluster({ install: { kubernetesVersion: '1.32' } }), 'cluster'],
    ['Automatic instead of a version', cluster({ install: { kubernetesVersion: '1.32' } }), cluster(), 'cluster'],
    ['the runtime', cluster(), cluster({ install: { defaultCRI: 'ContainerdV2' } }), 'cluster'],
    ['the proxy', proxy('http://old.example.org:3128'), proxy('http://new.example.org:3128'), 'cluster'],
    ['a proxy from elsewhere', proxy(SecretValue.fromEnv('OLD')), proxy(SecretValue.fromEnv('NEW')), 'cluster'],
    ['the internal networks', cluster(), cluster({ internalNetworkCIDRs: ['10.0.0.0/24'] }), 'static-cluster'],
    ['labels in a cloud', inCloud(), inCloud({ cloud: { labels: { team: 'a' } } }), 'provider-cluster'],
  ])('is not ordinary, and has a command: %s', (_, before, after, document) => {
    const { code, text } = changed(after, adopted(before, folder()));
    const next = document === 'provider-cluster' ? ', then `dhctl converge`' : '';
    const advice = `Use \`dhctl config edit ${document}-configuration\`${next}.`;
    expect([code, text]).toEqual([2, expect.stringContaining(advice)]);
    expect(text).not.toContain('ordinary');
    expect(takeOrdinaryChanges(recordOf(before), recordOf(after)).taken).toEqual([]);
  });

  it('is accepted if it comes from a library update', () => {
    const wanted = recordOf(cluster({ install: { defaultCRI: 'ContainerdV2' } }));
    expect(takeOrdinaryChanges(recordOf(cluster()), wanted, true).left).toEqual([]);
  });

  it('is rejected if it goes back two Kubernetes versions from Automatic', () => {
    expect(rowsOf(cluster(), cluster({ install: { kubernetesVersion: '1.31' } }))).toMatchObject([
      { effect: 'refused', note: 'Kubernetes 1.33 -> 1.31: Deckhouse goes back one minor version at most' },
    ]);
  });

  it.each([
    ['http://ops:hunter2@proxy.example.org:3128', 'http://ops@proxy.example.org:3128'],
    ['http://ops:a@hunter2:b@proxy.example.org', 'http://ops@proxy.example.org'],
    ['http://hunter2@proxy.example.org:3128', 'http://proxy.example.org:3128'],
  ])('records the proxy %s as %s', (url, value) => {
    const record = recordOf(proxy(url));
    expect(record.fields['ClusterConfiguration proxy.httpProxy']).toMatchObject({ value });
    expect(JSON.stringify(record)).not.toContain('hunter2');
  });

  it('does not compare the proxy with a lock that did not track it, until a person confirms it', () => {
    const wanted = recordOf(proxy('http://proxy.example.org:3128'));
    const { 'ClusterConfiguration proxy.httpProxy': _url, ...fields } = wanted.fields;
    const tracked = { ...wanted.tracked, ClusterConfiguration: ['*'] };
    const deployed = migrated({
      ...wanted,
      fields,
      tracked,
      objects: { ...wanted.objects, 'Namespace/old': '0123456789ab' },
    });
    expect(compareClusters(deployed, wanted)[0]).toMatchObject({ effect: 'not compared', delivery: 'person' });
    const { record } = takeChanges(deployed, wanted, by('person'));
    expect(compareClusters(record, wanted).map(show)).toEqual(['deletion: Namespace old']);
  });
});

describe('a cluster that was created without its manifests', () => {
  it.each([
    ['kubeadm', withObject(onDebian(), 'new')],
    ['Deckhouse with one master', onHosts({ masters: 1 })],
  ])('has only rows for manifests: %s', (_, program) => {
    const wanted = recordOf(program);
    const record = Lock.parse(Lock.EMPTY.with('prod', withoutManifests(wanted)!).toString()).cluster('prod')!;
    expect(new Set(compareClusters(record, wanted).map(({ delivery }) => delivery))).toEqual(new Set(['manifest']));
    expect(takeChanges(record, wanted, by('manifest')).record).toEqual(wanted);
  });

  it('has no record if masters join through their objects', () => {
    expect(withoutManifests(recordOf(onHosts()))).toBeUndefined();
  });
});
