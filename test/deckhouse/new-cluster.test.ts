/** What cannot be installed is rejected for a new cluster only, and only a new cluster gets default zones. */
import { join } from 'node:path';

import { ClusterApp, Findings } from 'kvorum';
import type { DhctlYandexCloudProps } from 'kvorum/deckhouse';
import { Cni, DeckhouseRelease } from 'kvorum/deckhouse';

import { collectFindings } from '../../lib/core';
import { confirmAssumedZones } from '../../lib/tools/accept/assumed-zones';
import type { Kubectl } from '../../lib/tools/system/kubectl';
import { Lock } from '../../lib/changes/lock/lock';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed } from '../cluster/changed-programs';
import { inCloud, onHosts } from '../cluster/deployed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';

const folder = freshFolder();
silentStderr();

const [A, B, D, E] = ['ru-central1-a', 'ru-central1-b', 'ru-central1-d', 'ru-central1-e'] as const;
const instanceClass = { cores: 4, memory: 8192, imageID: 'fd80example0image000', platform: 'standard-v3' } as const;
const cloud = (props: Partial<DhctlYandexCloudProps> = {}): Program =>
  inCloud({
    isNew: true,
    release: '1.77',
    cloud: { zones: undefined, masters: { instanceClass }, existingNetworkID: 'enp1', ...props },
  });

const acknowledging =
  (program: Program, ...codes: readonly string[]): Program =>
  (app) => {
    program(app);
    for (const code of codes) Findings.of(app).acknowledge(code, 'it runs');
  };

function errorsOf(program: Program, lock?: string): readonly string[] {
  const app = ClusterApp.forTesting({ lock });
  program(app);
  return collectFindings(app)
    .errors.map(({ code }) => code)
    .sort();
}

test.each<[readonly string[], Program]>([
  [[], cloud()],
  [['KV3632', 'KV3633'], cloud({ zones: [A, B, D] })],
  [['KV3632', 'KV3633'], cloud({ zones: 'all' })],
  [['KV3743'], cloud({ existingNetworkID: undefined })],
  [['KV3721'], onHosts({ isNew: true, release: DeckhouseRelease.V1_77 })],
  [['KV3722'], onHosts({ isNew: true })],
  [['KV3742'], onHosts({ isNew: true, workers: [], group: false, deckhouse: { cni: Cni.cilium() } })],
])('a new cluster has the errors %j, and one in the lock has none', (codes, program) => {
  expect(errorsOf(program)).toEqual(codes);
  expect(errorsOf(program, adopted(acknowledging(program, ...codes), folder()))).toEqual([]);
});

describe('without zones', () => {
  function zonesOf(program: Program): unknown {
    const app = ClusterApp.forTesting();
    program(app);
    app.synth();
    const record = Lock.read(join(app.kvorumOutdir, 'prod/shape.json'))!.cluster('prod')!;
    return record.fields['YandexClusterConfiguration zones']?.value;
  }

  test('a new cluster is in those that accept machines, or in those of its subnets', () => {
    expect(zonesOf(cloud())).toEqual([A, D, E]);
    expect(zonesOf(cloud({ existingZoneToSubnetIDMap: { [D]: 'e9b2', [A]: 'e9b1' } }))).toEqual([A, D]);
  });

  test.each<[DhctlYandexCloudProps['zones']]>([['all'], [undefined], [[A, B, D]]])(
    'a running cluster keeps %j',
    (zones) => {
      const lock = adopted(acknowledging(cloud({ zones }), 'KV3632', 'KV3633'), folder());
      expect(changed(cloud(), lock)).toMatchObject({ code: 0, text: expect.stringContaining('nothing changes') });
    },
  );

  test('a cluster is adopted only if its own configuration has the default', () => {
    const app = ClusterApp.forTesting();
    cloud()(app);
    app.synth();
    const record = Lock.read(join(app.kvorumOutdir, 'prod/shape.json'))!.cluster('prod')!;
    const adopt = (configuration?: string) => (): void => {
      const data = { 'cloud-provider-cluster-configuration.yaml': btoa(configuration ?? '') };
      const kubectl = { get: () => ({ objects: [{ data }] }) } as unknown as Kubectl;
      confirmAssumedZones(
        'prod',
        join(app.kvorumOutdir, 'prod'),
        record,
        configuration === undefined ? undefined : kubectl,
      );
    };
    expect(adopt(`zones: [${E}, ${A}, ${D}]\n`)).not.toThrow();
    expect(adopt('layout: Standard\n')).toThrow(/in other zones.*zones: 'all'$/);
    expect(adopt()).toThrow(/nothing shows.*add --context$/);
  });
});
