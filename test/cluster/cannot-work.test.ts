/** What cannot work is an error. Some problems are errors only before a cluster runs, or only afterwards. */
import { ClusterApp, ExistingHosts, Findings, MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { Cni, Deckhouse, DeckhouseRelease, ModuleConfig } from 'kvorum/deckhouse';
import { MachineConfig, MachineOs } from 'kvorum/machine';

import { collectFindings } from '../../lib/core';
import { transpile } from '../../lib/machine/butane/transpile';
import type { Program } from './changed-programs';
import { adopted, changed } from './changed-programs';
import { ENDPOINT, hosts, kubeadm } from '../kubeadm/clusters';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';

const folder = freshFolder();
silentStderr();

function levelsOf(app: ClusterApp, code: string): readonly string[] {
  const { errors, warnings } = collectFindings(app);
  return [
    ...errors.filter((one) => one.code === code).map(() => 'error'),
    ...warnings.filter(({ type }) => type.code === code).map(() => 'warning'),
  ];
}

function withoutLock(program: Program): ClusterApp {
  const app = ClusterApp.forTesting();
  program(app);
  return app;
}

describe('a first master that creates a cluster', () => {
  const program =
    (phase: 'bootstrap' | 'steady'): Program =>
    (app) => {
      const endpoint = new NodeLocalEndpoint({ ...ENDPOINT, programs: BalancerPrograms.inImage() });
      const distribution = kubeadm({ phase });
      new MultiMasterCluster(app, 'lab', { replicas: 3, distribution, infrastructure: hosts(), endpoint });
    };

  it('is a warning without a lock', () => {
    expect(levelsOf(withoutLock(program('bootstrap')), 'KV6607')).toEqual(['warning']);
  });

  it('is an error once the lock has the cluster, until the phase is steady', () => {
    const lock = adopted(program('bootstrap'), folder());
    expect(levelsOf(changed(program('bootstrap'), lock).app, 'KV6607')).toEqual(['error']);
    expect(levelsOf(changed(program('steady'), lock).app, 'KV6607')).toEqual([]);
  });
});

describe.each<[string, (app: ClusterApp, hasProblem: boolean) => void]>([
  [
    'KV3435',
    (app, hasProblem) => {
      const distribution = new Deckhouse({ release: DeckhouseRelease.of('1.77.5') });
      const cluster = new MultiMasterCluster(app, 'prod', { replicas: 3, distribution });
      const spec = { enabled: true, version: 1, settings: { ipv4OptionsGuard: { mode: 'Enforce' } } };
      if (hasProblem) new ModuleConfig(cluster, 'cilium', { metadata: { name: 'cni-cilium' }, spec });
    },
  ],
  [
    'KV3734',
    (app, hasProblem) => {
      const network = { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' };
      const distribution = new Deckhouse({
        release: DeckhouseRelease.V1_78,
        cni: Cni.cilium(),
        masters: { schedulable: true },
        controlPlaneManager: { network },
        ...(hasProblem && { install: { podSubnetCIDR: network.podSubnetCIDR } }),
      });
      const infrastructure = new ExistingHosts({ masters: [{ name: 'm0', address: '10.0.0.10' }] });
      new MultiMasterCluster(app, 'prod', { replicas: 1, distribution, infrastructure });
    },
  ],
])('%s', (code, build) => {
  const program: Program = (app) => build(app, true);

  it('is an error for a new cluster', () => {
    expect(levelsOf(withoutLock(program), code)).toEqual(['error']);
  });

  it('is a warning for a cluster in the lock', () => {
    const lock = adopted((app) => build(app, false), folder());
    expect(levelsOf(changed(program, lock).app, code)).toEqual(['warning']);
  });
});

describe('a file below the old OEM path of Flatcar', () => {
  const machine = (path: string): ClusterApp =>
    withoutLock((app) =>
      new MachineConfig(app, 'host', { os: MachineOs.flatcar({ ignition: '2.20.0' }) }).addFile({
        path,
        contents: 'x',
      }),
    );

  it('is an error in a program, which can be acknowledged', () => {
    const app = machine('/usr/share/oem/grub.cfg');
    expect(levelsOf(app, 'KV5259')).toEqual(['error']);
    Findings.of(app).acknowledge('KV5259', 'the image is older');
    expect(levelsOf(app, 'KV5259')).toEqual([]);
    expect(levelsOf(machine('/oem/grub.cfg'), 'KV5259')).toEqual([]);
  });

  it("keeps Butane's verdict in a transpilation", () => {
    const { json, report } = transpile(
      'variant: flatcar\nversion: 1.1.0\nstorage: { files: [{ path: /usr/share/oem/a }] }',
    );
    expect(report.entries.map(({ level, code }) => `${level} ${code}`)).toEqual(['note KV5259']);
    expect([json !== undefined, report.isClean]).toEqual([true, true]);
  });
});
