/** The import of a cluster in Yandex Cloud that has had the migration of Deckhouse 1.78. */
import { join } from 'node:path';

import { kvorum } from '../cli/kvorum';
import { CLASSES, migratedObjects, NODES, PROVIDER } from '../deckhouse/migrated-objects';
import { freshFolder, textsBelow } from '../support/folders';
import { put, stream } from './samples';

const folder = freshFolder();

const OLD_DOCUMENT = {
  apiVersion: 'deckhouse.io/v1',
  kind: 'YandexClusterConfiguration',
  ...NODES,
  provider: { ...PROVIDER, serviceAccountJSON: '{"private_key":"hunter-2-hunter"}' },
  masterNodeGroup: { replicas: 1, instanceClass: { cores: 4, memory: 8192, imageID: 'outdated' } },
};

function imported(objects: readonly object[]) {
  const into = join(folder(), 'prod');
  const { out } = kvorum(
    'import',
    '--json',
    '--into',
    into,
    put(join(folder(), 'old'), { 'a.yaml': stream(...objects) }),
  );
  const project = textsBelow(into);
  return { ...JSON.parse(out), project, program: project['cluster.ts']!.replace(/\s+/g, ' ') };
}

it('takes the release and the machines from the new objects, although the old document is still there', () => {
  const objects = migratedObjects({ ...CLASSES, master: 'large' });
  objects[0].spec.settings.nodes.parameters.externalIPAddresses = { 'front-end': ['Auto'] };
  const { obstacle, program, project, notes } = imported([...objects, OLD_DOCUMENT]);
  expect(obstacle).toBeUndefined();
  expect(program).toMatch(/replicas: 3,.*'1\.78'.*migrated: true, instanceClassNames: \{ master: 'large' \}/);
  expect(program).toMatch(
    /name: 'front-end', replicas: 1, zones: \['ru-central1-a'\].*externalIPAddresses: \['Auto'\]/,
  );
  expect(program).not.toMatch(/cloudInstances|new YandexInstanceClass/);
  expect(JSON.stringify(project)).not.toMatch(/outdated|hunter/);
  expect(notes).toContainEqual(expect.stringContaining('a count of 3, but YandexClusterConfiguration has 1'));
});

it('takes the external subnets of a group from its class', () => {
  const objects = migratedObjects();
  Object.assign(objects.at(-1).spec, { mainSubnet: 'e9bmain', additionalSubnets: ['e9bmore'] });
  expect(imported(objects).program).toMatch(/externalSubnetID: 'e9bmain', externalSubnetIDs: \['e9bmore'\]/);
});

it('takes an erased count from the old document', () => {
  const objects = migratedObjects();
  delete objects[1].spec.cloudInstances;
  const { program } = imported([...objects, OLD_DOCUMENT]);
  expect(program).toMatch(/'prod', \{ replicas: 1,.*migrated: true/);
  expect(program).not.toContain('cloudInstances');
});

it.each<[string, (objects: any[]) => unknown]>([
  ['add its Nodes', (objects) => delete objects[1].spec.cloudInstances],
  [`needs YandexInstanceClass/${CLASSES['front-end']}`, (objects) => objects.pop()],
])('guesses nothing: %s', (advice, damage) => {
  const objects = migratedObjects();
  damage(objects);
  expect(imported(objects).obstacle).toContain(advice);
});

it('does not call a cluster migrated that only has the old document', () => {
  expect(imported([OLD_DOCUMENT]).program).toMatch(/new DhctlYandexCloud\(\{ cloudID/);
});
