import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Findings, OutputFile } from 'kvorum';
import type { ClusterApp } from 'kvorum';
import { Cni, DeckhouseRelease } from 'kvorum/deckhouse';

import { kvorum } from '../cli/kvorum';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import type { Program } from './changed-programs';
import { adopted, changed, edit, outputOf } from './changed-programs';
import type { OnHosts } from './deployed-programs';
import { inCloud, onHosts, workersOf } from './deployed-programs';

const folder = freshFolder();
const printed = silentStderr();

const manifests = (app: ClusterApp): string => readFileSync(join(app.outdir, 'prod.k8s.yaml'), 'utf8');
const newImage = { instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image111' } };

describe('a change that waits for its runbook', () => {
  const masters =
    /kind: StaticInstance\nmetadata:\n {2}annotations:(?:\n {4}.*)+\n {2}labels:\n {4}node-group: master/g;
  const countOf = (app: ClusterApp): number => [...manifests(app).matchAll(masters)].length;

  it('leaves the masters in the manifests', () => {
    expect(countOf(changed(onHosts({ masters: 1 }), adopted(onHosts(), folder())).app)).toBe(2);
  });

  it('leaves masters that another selector matches in the manifests', () => {
    const masters = {
      labelSelector: { matchExpressions: [{ key: 'node-group', operator: 'DoesNotExist' }] },
    } as const;
    const program = (count: number): Program => onHosts({ masters: count, deckhouse: { masters } });
    const { app } = changed(program(1), adopted(program(3), folder()));
    expect(manifests(app).match(/name: master-[12]$/gm)).toHaveLength(2);
  });

  it('leaves settings in the form that the deployed release reads', () => {
    const cni = Cni.cilium({ tunnelMode: 'VXLAN' });
    const ofRelease = (release: DeckhouseRelease, certSANs: readonly string[]): Program =>
      onHosts({ release, deckhouse: { cni, controlPlaneManager: { apiserver: { certSANs } } } });
    const lock = adopted(ofRelease(DeckhouseRelease.V1_76, ['a.example.org']), folder());
    const { app, text } = changed(ofRelease(DeckhouseRelease.V1_77, ['b.example.org']), lock);
    expect(text).toContain('ModuleConfig control-plane-manager');
    expect(text).toContain('held back');
    const versionIn = (manifest: string): string | undefined =>
      /name: control-plane-manager\n[^]*?\n {2}version: (\d)/.exec(manifest)?.[1];
    const newForm = outputOf(app, 'prod/runbooks/upgrade-deckhouse/01-ModuleConfig-control-plane-manager.yaml');
    expect([versionIn(manifests(app)), versionIn(newForm)]).toEqual(['2', '3']);
    expect(manifests(app)).toContain('a.example.org');
    expect(newForm).toContain('b.example.org');
    // A lock that does not know the old form cannot bring it back.
    edit(lock, (text) => {
      const { clusters, ...others } = JSON.parse(text) as { clusters: { prod: { held: object } } };
      return JSON.stringify({ ...others, clusters: { prod: { ...clusters.prod, held: {} } } });
    });
    expect(manifests(changed(ofRelease(DeckhouseRelease.V1_77, ['b.example.org']), lock).app)).toContain('b.example');
  });

  it('does not hold back the channel that delivers the release', () => {
    const ofChannel = (release: DeckhouseRelease, releaseChannel: 'Stable' | 'EarlyAccess'): Program =>
      onHosts({ release, deckhouse: { deckhouse: { releaseChannel } } });
    const lock = adopted(ofChannel(DeckhouseRelease.V1_75, 'Stable'), folder());
    expect(manifests(changed(ofChannel(DeckhouseRelease.V1_76, 'EarlyAccess'), lock).app)).toContain('EarlyAccess');
  });

  it("leaves a worker and its group's count in the manifests", () => {
    const lock = adopted(onHosts({ workers: workersOf(2) }), folder());
    const documentsOf = (program: Program): readonly string[] => {
      const { app } = changed(program, lock);
      return manifests(app).trim().split('\n---\n').sort();
    };
    expect(documentsOf(onHosts({ workers: workersOf(1) }))).toEqual(documentsOf(onHosts({ workers: workersOf(2) })));
    const { app } = changed(onHosts({ workers: workersOf(1) }), lock);
    expect(outputOf(app, 'prod/runbooks/remove-nodes.sh')).toContain('step clean-worker-1 ');
    expect(readdirSync(join(app.kvorumOutdir, 'prod/runbooks/remove-nodes'))).toEqual(['01-NodeGroup-worker.yaml']);
  });

  it('reports a value once if two runbooks hold it back', () => {
    const byHand = workersOf(1).map((host) => ({ ...host, bootstrapped: true }));
    const lock = adopted(onHosts({ masters: 1, workers: byHand }), folder());
    const { text } = changed(onHosts({ workers: workersOf(1) }), lock);
    expect(text).toContain('2 runbooks');
    expect(text.match(/StaticInstance master-1/g)).toHaveLength(1);
  });

  it('gives no StaticInstance to a node before it is adopted', () => {
    const byHand = workersOf(2).map((host) => ({ ...host, bootstrapped: true }));
    const { app } = changed(onHosts({ workers: workersOf(2) }), adopted(onHosts({ workers: byHand }), folder()));
    expect(manifests(app)).not.toContain('name: worker-0');
    expect(manifests(app)).not.toContain('node-group: worker');
    expect(manifests(app)).toContain('name: worker\n');
    const script = outputOf(app, 'prod/runbooks/adopt-nodes.sh');
    expect(script).toMatch(/credentials=static-nodes[^]*step instance-worker-0 [^]*step instance-worker-1 /);
  });

  describe('of masters that become workers', () => {
    const former = (bootstrapped: boolean): OnHosts['workers'] =>
      [1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}`, ...(bootstrapped && { bootstrapped }) }));
    const all = (options: OnHosts): Program => onHosts({ ...options, group: false });
    const instance = /name: master-2\n(?=spec:\n {2}address)/;

    it('removes those with a StaticInstance, and sets them up as new workers once that is accepted', () => {
      const lock = adopted(all({ workers: [] }), folder());
      const after = all({ masters: 1, workers: former(false) });
      const { app, code } = changed(after, lock);
      expect(code).toBe(3);
      expect(outputOf(app, 'prod/runbooks/scale-masters.sh')).toContain('step clean-master-2 ');
      expect(manifests(app).match(masters)).toHaveLength(2);
      const { runbooks } = JSON.parse(outputOf(app, 'prod/plan.json')) as { runbooks: Record<string, string> };
      const journal = join(app.kvorumOutdir, 'prod/runbooks/scale-masters.journal');
      writeFileSync(journal, `END ${runbooks['scale-masters']}\n`);
      expect(kvorum('accept', '--lock', lock, '--output', app.kvorumOutdir)).toMatchObject({ code: 0 });
      const next = changed(after, lock);
      expect(next.code).toBe(0);
      expect(manifests(next.app)).toMatch(instance);
      expect(manifests(next.app)).not.toMatch(masters);
    });

    it('keeps the nodes of the others', () => {
      const lock = adopted(all({ bootstrapped: 3, workers: [] }), folder());
      const { app, code } = changed(all({ masters: 1, workers: former(true) }), lock);
      expect(code).toBe(3);
      const script = outputOf(app, 'prod/runbooks/scale-masters.sh');
      expect(script).toContain('step strip-master-2 ');
      expect(script).not.toContain('step clean-');
      expect(manifests(app)).not.toMatch(instance);
    });
  });

  it.each([
    ['comes', onHosts({ masters: 1 }), onHosts({ masters: '2+arbiter' }), 0],
    ['goes', onHosts({ masters: '2+arbiter' }), onHosts(), 3],
  ])('keeps an arbiter that %s as it is', (_, before, after, places) => {
    const { app } = changed(after, adopted(before, folder()));
    // Its group, the label and the taint of it, and its machine.
    expect(
      manifests(app).match(
        /kind: NodeGroup\nmetadata:\n {2}annotations:(?:\n {4}.*)+\n {2}name: arbiter$|etcd-arbiter/gm,
      ) ?? [],
    ).toHaveLength(places);
    expect(manifests(app).includes('name: arbiter-0')).toBe(places > 0);
    expect(printed()).toContain('run kvorum.out/prod/runbooks/scale-masters.md');
  });

  it('is written immediately if the program acknowledges it', () => {
    const program: Program = (app) => {
      onHosts({ masters: 1 })(app);
      Findings.of(app.node.findChild('prod')).acknowledge('KV8512', 'the masters are gone already');
    };
    expect(countOf(changed(program, adopted(onHosts(), folder())).app)).toBe(0);
  });

  it.each([
    ['the number of masters', 3, { masters: 1 }, 'run kvorum.out/prod/runbooks/scale-masters.md'],
    ['their image', 3, { cloud: { masters: newImage } }, 'run kvorum.out/prod/runbooks/rebuild-masters.md'],
    ['the image of a single one', 1, { cloud: { masters: newImage } }, 'dhctl would offer to scale to three masters'],
  ])('in a cloud has a runbook for %s, where dhctl applies it', (_, masters, change, fix) => {
    const { app } = changed(inCloud({ masters, ...change }), adopted(inCloud({ masters }), folder()));
    expect(printed()).toContain(fix);
    expect(manifests(app).includes('highAvailability: true')).toBe(masters === 3);
  });

  it('has a runbook for the new image, not the previous one', () => {
    const { app } = changed(inCloud({ cloud: { masters: newImage } }), adopted(inCloud(), folder()));
    const { runbooks } = JSON.parse(outputOf(app, 'prod/plan.json')) as { runbooks: Record<string, string> };
    const script = outputOf(app, 'prod/runbooks/rebuild-masters.sh');
    expect(script).toContain(newImage.instanceClass.imageID);
    expect(script).toContain(`plan=${runbooks['rebuild-masters']}\n`);
  });

  it('gives the runbook a new boot disk to set, not only the image', () => {
    const masters = { instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000', diskSizeGB: 100 } };
    const { app } = changed(inCloud({ cloud: { masters } }), adopted(inCloud(), folder()));
    expect(outputOf(app, 'prod/runbooks/rebuild-masters.sh')).toContain(
      `edit_secret '{"masterNodeGroup":{"instanceClass":{"imageID":"fd80example0image000","diskSizeGB":100}}}'`,
    );
  });

  it.each([
    ['follow their number', ['Auto', 'Auto', 'Auto'], true],
    ['also change for a running master', ['198.51.100.1', 'Auto', 'Auto'], false],
  ])('leaves public addresses of masters that %s to the runbook: %j, %s', (_, addresses, isByRunbook) => {
    const program = (externalIPAddresses: readonly string[]): Program => {
      const masters = { instanceClass: { ...newImage.instanceClass, externalIPAddresses } };
      return inCloud({ masters: externalIPAddresses.length, cloud: { masters } });
    };
    const { app, text } = changed(program(addresses), adopted(program(['Auto']), folder()));
    expect(outputOf(app, 'prod/runbooks/scale-masters.sh').includes(JSON.stringify(addresses))).toBe(isByRunbook);
    expect(text.includes('No apply makes this change')).toBe(!isByRunbook);
  });

  const registry = { mode: 'Unmanaged', unmanaged: { imagesRepo: 'registry.example.org/d8/ce' } } as const;
  it.each([
    [{}, "repository=''"],
    [{ deckhouse: { registry } }, 'repository=registry.example.org/d8/ce '],
  ])("runs the installer from the program's registry, if it has one: %j", (deckhouse, line) => {
    const { app } = changed(inCloud({ masters: 1, deckhouse }), adopted(inCloud({ deckhouse }), folder()));
    expect(outputOf(app, 'prod/runbooks/scale-masters.sh')).toContain(line);
  });

  it('has its new manifests next to the runbook, in apply order', () => {
    const { app } = changed(onHosts(), adopted(onHosts({ masters: 1 }), folder()));
    expect(readdirSync(join(app.kvorumOutdir, 'prod/runbooks/scale-masters'))).toEqual([
      '01-ModuleConfig-global.yaml',
      '02-StaticInstance-master-1.yaml',
      '03-StaticInstance-master-2.yaml',
      '04-NodeGroup-master.yaml',
    ]);
  });
});

describe('the plan of an object', () => {
  it('names the changes that are held back with it', () => {
    const lock = adopted(onHosts({ workers: workersOf(2) }), folder());
    const { text } = changed(onHosts({ group: { kubelet: { maxPods: 120 } } }), lock);
    expect(text).toMatch(/NodeGroup database .*held back.*; then kubelet.maxPods none -> 120 \(restarts kubelet\)/);
  });

  it.each([
    ['files/haproxy.cfg', true],
    ['notes.txt', false],
  ])('%s has an unknown effect: %s', (path, isUnknown) => {
    const withFile =
      (content: string): Program =>
      (app) => {
        onHosts()(app);
        new OutputFile(app.node.findChild('prod'), 'file', { path: `prod/${path}`, content });
      };
    expect(changed(withFile('b'), adopted(withFile('a'), folder())).text.includes('effect unknown')).toBe(isUnknown);
  });

  it('requires reboots after a change of the Pod network mode', () => {
    const lock = adopted(onHosts({ deckhouse: { cni: Cni.cilium({ tunnelMode: 'VXLAN' }) } }), folder());
    const { text } = changed(onHosts({ deckhouse: { cni: Cni.cilium({ tunnelMode: 'Disabled' }) } }), lock);
    expect(text).toMatch(/tunnelMode .*rebooted all nodes/);
  });
});
