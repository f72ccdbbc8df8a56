import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject } from 'cdk8s';
import { ClusterApp, Findings, MultiMasterCluster } from 'kvorum';
import type { DhctlYandexCloudProps } from 'kvorum/deckhouse';
import { DeckhouseRelease, DhctlConfiguration, ExistingObjects } from 'kvorum/deckhouse';
import ts from 'typescript';

import { kvorum } from '../../cli/kvorum';
import type { Program } from '../../cluster/changed-programs';
import { adopted } from '../../cluster/changed-programs';
import type { OnHosts } from '../../cluster/deployed-programs';
import { inCloud, onHosts } from '../../cluster/deployed-programs';
import { findingsOf, foundOf } from '../../support/findings';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { PUBLIC_KEY } from '../keys';
import { outcome } from './outcome';

const folder = freshFolder();
silentStderr();

type Row = readonly [cluster: string, program: Program, isReported: boolean];

const then =
  (program: Program, more: (cluster: MultiMasterCluster) => unknown): Program =>
  (app) => {
    program(app);
    more(app.node.findChild('prod') as MultiMasterCluster);
  };
const bare = (wish: OnHosts = {}): Program => onHosts({ workers: [], group: false, ...wish });
const withoutHosts: Program = (app) => void new MultiMasterCluster(app, 'prod', { replicas: 3 });

const MACHINE = { cores: 4, memory: 8192, imageID: 'fd80example0image000' };
const PUBLIC = { masters: { instanceClass: { ...MACHINE, externalIPAddresses: ['Auto', 'Auto', 'Auto'] } } };
const cloud = (props: Partial<DhctlYandexCloudProps> = {}): Program => inCloud({ cloud: props, isNew: true });
const permanent = (replicas: number): Program =>
  then(cloud({ nodeGroups: [{ name: 'system', replicas, instanceClass: MACHINE }] }), ({ node }) =>
    node.tryRemoveChild('worker'),
  );
const nat = (natInstanceExternalAddress?: string): Program =>
  cloud({
    layout: 'WithNATInstance',
    withNATInstance: { internalSubnetCIDR: '10.9.0.0/24', natInstanceExternalAddress },
  });

const RULES: Readonly<Record<string, readonly Row[]>> = {
  KV3741: [
    ['without a channel', bare(), true],
    ['with other settings only', bare({ deckhouse: { deckhouse: { logLevel: 'Debug' } } }), true],
    ['in a cloud without a channel', cloud(), true],
    ['with a channel', bare({ deckhouse: { deckhouse: { releaseChannel: 'Stable' } } }), false],
    [
      'with a channel in its InitConfiguration',
      bare({ release: DeckhouseRelease.V1_66, deckhouse: { init: { deckhouse: { releaseChannel: 'Stable' } } } }),
      false,
    ],
    [
      'with a channel in a hand-written object',
      then(bare(), (cluster) => {
        const spec = { version: 1, enabled: true, settings: { releaseChannel: 'Stable' } };
        const type = { apiVersion: 'deckhouse.io/v1alpha1', kind: 'ModuleConfig' };
        new ApiObject(cluster, 'own', { ...type, metadata: { name: 'deckhouse' }, spec });
      }),
      false,
    ],
    ['whose settings exist', then(bare(), (one) => ExistingObjects.of(one).addModuleConfig('deckhouse')), false],
    ['whose masters all exist', bare({ bootstrapped: 3 }), false],
    ['without hosts', withoutHosts, false],
  ],
  KV3742: [
    ['with masters only', bare(), true],
    ['with an empty cloud group', permanent(0), true],
    ['with a cloud worker', permanent(1), false],
    ['with an autoscaled group', cloud(), false],
    ['with a worker', onHosts({ group: false }), false],
    ['with a group that is joined by hand', bare({ group: {} }), false],
    ['with an arbiter, which has another taint', bare({ masters: '2+arbiter' }), false],
    ['with schedulable masters', bare({ deckhouse: { masters: { schedulable: true } } }), false],
    ['whose workers exist', then(bare(), (one) => ExistingObjects.of(one).addNodeGroup('worker')), false],
    ['whose masters all exist', bare({ bootstrapped: 3 }), false],
    ['without hosts', withoutHosts, false],
  ],
  KV3743: [
    ['in a new network', cloud(), true],
    ['without NAT or addresses', cloud({ layout: 'WithoutNAT' }), true],
    ['with a NAT machine at an unknown address', nat(), true],
    ['with a NAT machine at a known address', nat('203.0.113.7'), false],
    ['in an existing network', cloud({ existingNetworkID: 'enp1' }), false],
    ['with a second interface', cloud({ masters: { instanceClass: { ...MACHINE, externalSubnetID: 'e9b1' } } }), false],
    ['with public addresses', cloud(PUBLIC), false],
    ['on hosts', bare(), false],
  ],
  KV3744: [
    ['with public addresses', cloud(PUBLIC), true],
    ['with public addresses in an existing network', cloud({ ...PUBLIC, existingNetworkID: 'enp1' }), false],
    ['with private addresses', cloud(), false],
  ],
};

describe.each(Object.entries(RULES))('%s', (code, rows) => {
  it.each(rows)('for a cluster %s', (_, program, isReported) => {
    const app = ClusterApp.forTesting();
    program(app);
    expect(foundOf(app, code)).toHaveLength(isReported ? 1 : 0);
    for (const found of findingsOf(app)) Findings.of(app).acknowledge(found.code, 'on purpose');
    expect(foundOf(app, code)).toEqual([]);
    expect(() => app.render()).not.toThrow();
  });
});

it('a cluster that is in the lock has been reached', () => {
  const app = ClusterApp.forTesting({ lock: adopted(inCloud(), folder()) });
  cloud()(app);
  expect(foundOf(app, 'KV3743')).toEqual([]);
});

it('the files for dhctl alone may be a part of a cluster', () => {
  const cluster = {
    clusterType: 'Static',
    kubernetesVersion: 'Automatic',
    podSubnetCIDR: '10.111.0.0/16',
    serviceSubnetCIDR: '10.222.0.0/16',
  } as const;
  expect(outcome('KV374', (chart) => new DhctlConfiguration(chart, 'dhctl', { cluster }))).toEqual([]);
});

it.each([
  ['hosts', '1.77', '3'],
  ['hosts', '1.66', '1'],
  ['hosts', '1.78', '5'],
  ['yandex', '1.77', '3'],
  ['yandex', '1.77', '1'],
])('the program of `kvorum init` on %s, for %s with %s masters, lacks nothing', (infrastructure, release, masters) => {
  const project = join(folder(), 'new');
  const options = ['--infrastructure', infrastructure, '--release', release, '--masters', masters];
  expect(kvorum('init', project, '--yes', '--distribution', 'deckhouse', ...options).code).toBe(0);
  const source = readFileSync(join(project, 'cluster.ts'), 'utf8').replace(
    '= SSH_KEY_PLACEHOLDER',
    `= '${PUBLIC_KEY}'`,
  );
  const code = ts.transpile(source, { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 });
  const exports: { cluster?: Program } = {};
  new Function('exports', 'require', code)(exports, jest.requireActual);
  const app = ClusterApp.forTesting();
  exports.cluster!(app);
  expect(findingsOf(app).map(({ message }) => message)).toEqual([]);
  const config = app.render().find(({ path }) => path.endsWith('dhctl/config.yml'))!.text;
  expect(config).toMatch(/releaseChannel: Stable/);
});
