/** What the synth writes for a cluster in Yandex Cloud that has had the migration of Deckhouse 1.78. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Yaml } from 'cdk8s';
import { ClusterApp } from 'kvorum';

import { CLASSES } from '../deckhouse/migrated-objects';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { adopted, changed } from './changed-programs';
import { inCloud } from './deployed-programs';

const folder = freshFolder();
silentStderr();

const instanceClass = { cores: 4, memory: 8192, imageID: 'fd80example0image000' };
const nodeGroups = [{ name: 'front-end', replicas: 2, instanceClass, zones: ['ru-central1-a'] }] as const;
const program = (cloud: object, masters = 3, release = '1.78') =>
  inCloud({ release, masters, cloud: { nodeGroups, migrated: false, ...cloud } });
const MIGRATED = { migrated: true };

function instancesOf({ app }: { app: ClusterApp }): Record<string, any> {
  const groups = Yaml.load(join(app.outdir, 'prod.k8s.yaml')).filter(({ spec }) => spec?.nodeType === 'CloudPermanent');
  return Object.fromEntries(groups.map(({ metadata, spec }) => [metadata.name, spec.cloudInstances]));
}

it('writes the count, the zones and the class of every permanent group, and only if it is migrated', () => {
  const lock = adopted(program({}), folder());
  expect(instancesOf(changed(program({ migrated: false }), lock))).toEqual({});
  expect(instancesOf(changed(program({ ...MIGRATED, instanceClassNames: { master: 'large' } }), lock))).toMatchObject({
    master: { minPerZone: 3, maxPerZone: 3, classReference: { name: 'large' } },
    'front-end': {
      minPerZone: 2,
      maxPerZone: 2,
      zones: ['ru-central1-a'],
      classReference: { name: CLASSES['front-end'] },
    },
  });
});

it.each([
  ['1.77', {}, []],
  ['1.78', {}, ['KV3736']],
  ['1.78', MIGRATED, []],
])('on %s with %j, warns with %j', (release, cloud, codes) => {
  const { app } = changed(program(cloud, 3, release), adopted(program(cloud, 3, release), folder()));
  const report = readFileSync(join(app.kvorumOutdir, 'report.json'), 'utf8');
  expect([...new Set(report.match(/KV373[69]/g))].sort()).toEqual(codes);
});

it.each([
  [{ migrated: 'yes' }, 'infrastructure.migrated'],
  [{ ...MIGRATED, instanceClassNames: { mastre: 'a' } }, 'instanceClassNames.mastre'],
  [{ ...MIGRATED, instanceClassNames: { master: '' } }, 'instanceClassNames.master'],
  [{ ...MIGRATED, nodeGroups: [null] }, 'nodeGroups'],
])('rejects %j', (cloud, property) => {
  expect(() => program(cloud)(ClusterApp.forTesting())).toThrow(property);
});

it('names the prop and the release if the release has no migration', () => {
  expect(() => program(MIGRATED, 3, '1.77')(ClusterApp.forTesting())).toThrow(
    /KV1207 \[prod infrastructure\.migrated\][^]*set `release`/,
  );
  expect(() => program({ migrated: false }, 3, '1.77')(ClusterApp.forTesting())).not.toThrow();
});

it.each([
  ['fewer masters', program(MIGRATED, 1)],
  ['more masters', program(MIGRATED, 5)],
  [
    'other zones',
    program({ ...MIGRATED, zones: ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'], masters: { instanceClass } }),
  ],
])('holds back %s, also if the lock has no held values for them', (_, next) => {
  const lock = adopted(program(MIGRATED), folder());
  const deployed = instancesOf(changed(program(MIGRATED), lock));
  expect(instancesOf(changed(next, lock))).toEqual(deployed);

  // Release 0.4.0 recorded a patched `cloudInstances` only among the fields.
  const text = JSON.parse(readFileSync(lock, 'utf8'));
  writeFileSync(lock, JSON.stringify({ ...text, clusters: { prod: { ...text.clusters.prod, held: {} } } }));
  expect(instancesOf(changed(next, lock))).toEqual(deployed);
});

it.each([
  ['more workers', MIGRATED, [], ['interactive', 'manifest']],
  ['a new group too', MIGRATED, [{ ...nodeGroups[0], name: 'new' }], ['manifest', 'interactive']],
  ['more workers before the migration', {}, [], ['manifest', 'interactive']],
])('orders dhctl and the manifests for %s', (_, cloud, more, order) => {
  const next = program({ ...cloud, nodeGroups: [{ ...nodeGroups[0], replicas: 3 }, ...more] });
  const { app } = changed(next, adopted(program(cloud), folder()));
  const { phases } = JSON.parse(readFileSync(join(app.kvorumOutdir, 'report.json'), 'utf8'));
  expect(phases.flatMap(({ delivers }: any) => delivers ?? [])).toEqual(order);
});

it.each([
  ['1.77', 0],
  ['1.78', 1],
])('on %s, a program that does not say whether it is migrated exits with %s', (release, code) => {
  const result = changed(program({ migrated: undefined }, 3, release), adopted(program({}, 3, release), folder()));
  expect([result.code, /KV3021[^]*`migrated: true`.*`migrated: false`/.test(result.text)]).toEqual([code, code === 1]);
});
