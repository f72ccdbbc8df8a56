import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { loadAll } from 'js-yaml';
import { ClusterApp, SecretValue } from 'kvorum';
import { DhctlCloud } from 'kvorum/deckhouse';

import { kvorum } from '../../cli/kvorum';
import { adopted, changed, outputOf } from '../../cluster/changed-programs';
import { codesOf, refusals } from '../../support/errors';
import { findingsOf } from '../../support/findings';
import { freshFolder, textsBelow } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { CLOUDS, inCloud } from '../clouds';

const { aws } = CLOUDS;
const withMasters = (more: object) => ({ ...aws, masterNodeGroup: { ...aws.masterNodeGroup, ...more } });

const folder = freshFolder();

silentStderr();

function appOf(...args: Parameters<typeof inCloud>): ClusterApp {
  const app = ClusterApp.forTesting();
  inCloud(...args)(app);
  return app;
}

function documentsOf(app: ClusterApp): any[] {
  app.synth();
  return loadAll(outputOf(app, 'prod/dhctl/config.yml'));
}

it('writes the configuration unchanged, with the number of masters and the provider', () => {
  const [cluster, cloud] = documentsOf(appOf({ ...aws, tags: { team: 'ops' } }));
  expect(cluster).toMatchObject({ clusterType: 'Cloud', cloud: { provider: 'AWS', prefix: 'prod' } });
  expect(cloud).toMatchObject({
    kind: aws.kind,
    tags: { team: 'ops' },
    masterNodeGroup: { replicas: 3, ...aws.masterNodeGroup },
  });
});

it('keeps credentials and any other SecretValue out of the record and the runbooks', () => {
  const app = appOf({ ...aws, tags: { token: SecretValue.unsafePlainText('also-secret') } });
  app.synth();
  const files = Object.entries(textsBelow(app.kvorumOutdir)).filter(([path]) => !path.endsWith('config.yml'));
  expect(files.map(([path]) => path)).toEqual(
    expect.arrayContaining(['prod/shape.json', 'prod/runbooks/replace-master.sh']),
  );
  expect(files.filter(([, text]) => /top-secret|also-secret|access-id/.test(text))).toEqual([]);
});

it('gives the group named arbiter its label, and needs it with 2+arbiter only', () => {
  const nodeGroups = [{ name: 'arbiter', replicas: 1, instanceClass: {} }];
  const [, cloud] = documentsOf(appOf({ ...aws, nodeGroups }, '2+arbiter'));
  expect(cloud.nodeGroups[0].nodeTemplate.labels).toEqual({ 'node.deckhouse.io/etcd-arbiter': '' });
  expect([codesOf(() => appOf(aws, '2+arbiter')), codesOf(() => appOf({ ...aws, nodeGroups }))]).toEqual([
    ['KV3008'],
    ['KV3008'],
  ]);
});

it('rejects an unknown kind, and a different number of masters', () => {
  expect(refusals(() => new DhctlCloud({ configuration: { kind: 'AwsClusterConfiguration' } }))).toEqual([
    'KV1204 configuration.kind',
  ]);
  expect(refusals(() => appOf(withMasters({ replicas: 5 })))).toEqual([
    'KV1204 infrastructure.configuration.masterNodeGroup.replicas',
  ]);
  expect(refusals(() => appOf(withMasters({ replicas: 3 })))).toEqual([]);
});

it.each<[string, object, string[]]>([
  ['masters in two zones', withMasters({ zones: ['a', 'b'] }), ['KV3107']],
  ['masters in three zones', withMasters({ zones: ['a', 'b', 'c'] }), []],
  ['a cluster in one zone', { zones: ['a'] }, ['KV3107']],
  ['nodes in the Pod network', { vpcNetworkCIDR: '10.111.0.0/20' }, ['KV3714']],
])('%s', (_name, more, codes) => {
  // The program has neither a release channel nor a worker.
  expect(findingsOf(appOf({ ...aws, ...more })).map(({ code }) => code)).toEqual([...codes, 'KV3741', 'KV3742']);
});

it.each([
  [1, []],
  [2, ['KV3101', 'KV3107']],
])('kvorum check of a file with %d masters in one zone finds %j', (replicas, codes) => {
  const file = join(folder(), 'config.yml');
  const [cluster, cloud] = documentsOf(appOf({ ...aws, zones: ['a'] }, 1));
  const documents = [cluster, { ...cloud, masterNodeGroup: { ...cloud.masterNodeGroup, replicas } }];
  writeFileSync(file, documents.map((document) => JSON.stringify(document)).join('\n---\n'));
  const { out, err } = kvorum('check', '--deckhouse', '1.76', file);
  expect(`${out}${err}`.match(/KV31\d\d/g)?.sort() ?? []).toEqual(codes);
});

describe('the plan', () => {
  const planOf = (...args: Parameters<typeof inCloud>) => changed(inCloud(...args), adopted(inCloud(aws), folder()));

  it('has a runbook for more masters', () => {
    const { text, app } = planOf(aws, 5);
    expect(text).toContain('scale-masters');
    expect(outputOf(app, 'prod/runbooks/scale-masters.sh')).toContain('prod-master-4');
  });

  it('refuses a change of the node network', () => {
    expect(planOf({ ...aws, vpcNetworkCIDR: '172.17.0.0/16' })).toMatchObject({
      code: 1,
      text: expect.stringContaining('vpcNetworkCIDR'),
    });
  });

  it('shows any other field with an unknown effect', () => {
    const { app } = planOf(withMasters({ instanceClass: { instanceType: 'c5.xlarge', ami: 'ami-2' } }));
    expect(JSON.parse(outputOf(app, 'prod/plan.json')).changes).toEqual([
      expect.objectContaining({
        property: 'masterNodeGroup.instanceClass.ami',
        before: 'ami-1',
        after: 'ami-2',
        effect: 'unknown',
      }),
    ]);
  });
});
