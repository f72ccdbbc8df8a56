import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';

import { program as deckhouseInCloud } from '../../examples/deckhouse-yandex/main';
import { program as bareMetal } from '../../examples/kubeadm-bare-metal/main';
import { program as kubeadmInCloud } from '../../examples/kubeadm-yandex/main';
import { buildClusterMap } from '../../lib/picture/cluster-map';
import { Svg } from '../../lib/picture/svg';
import { renderTopologySvg } from '../../lib/picture/topology-svg';
import { clustersBelow } from '../../lib/tools/project/deployed-clusters';
import { kvorum } from '../cli/kvorum';
import type { Program } from '../cluster/changed-programs';
import { outputOf } from '../cluster/changed-programs';
import { silentStderr } from '../support/stderr';
import { behind, etcdIn, inRacks, withArbiter, withExternal } from './clusters';
import { toRussian } from './russian-labels';

silentStderr();

function pictureOf(program: Program): string {
  const app = ClusterApp.forTesting();
  program(app);
  return app.render().find(({ path }) => path.endsWith('/topology.svg'))!.text;
}

// UPDATE_GOLDEN=1 writes them. Look at them before you commit.
it.each<readonly [string, Program]>([
  ['kubeadm-bare-metal', bareMetal],
  ['kubeadm-yandex', kubeadmInCloud],
  ['deckhouse-yandex', deckhouseInCloud],
  ['five-masters', inRacks('aabbc')],
  ['one-rack', inRacks('aaa')],
  ['arbiter', withArbiter],
  ['external-etcd', withExternal(etcdIn('abc'))],
])("the manual's picture %s matches its program's output, in both languages", (name, program) => {
  const app = ClusterApp.forTesting();
  program(app);
  app.synth();
  const [{ name: cluster, wanted }] = clustersBelow(app.kvorumOutdir);
  const pictures = {
    pictures: outputOf(app, `${cluster}/topology.svg`),
    'ru/pictures': renderTopologySvg(buildClusterMap(cluster, wanted), new Svg(toRussian)),
  };
  for (const [folder, picture] of Object.entries(pictures)) {
    const path = join(__dirname, `../../docs/${folder}/${name}.svg`);
    if (process.env.UPDATE_GOLDEN === '1') writeFileSync(path, picture);
    expect(picture).toBe(readFileSync(path, 'utf8'));
  }
  expect(pictures['ru/pictures']).not.toContain('…');
});

it('does not show a cluster as safe if it depends on one balancer', () => {
  expect(pictureOf(behind('lb-0'))).toContain('>does not survive the loss of lb-0<');
});

it('notes that zones cannot be evaluated while a host has none', () => {
  expect(pictureOf(behind('lb-0', 'lb-1'))).toContain('maybe not of a zone: 5 hosts without one');
  expect(pictureOf(inRacks('abc'))).not.toContain('maybe not');
});

it('keeps names as text', () => {
  const picture = pictureOf(inRacks('<&>'));
  expect(picture).toContain('>rack-&#60;</text>');
  expect(picture).not.toMatch(/rack-(?:[<>]|&[^#])/);
});

it('is the same from the command as from the synth', () => {
  const app = ClusterApp.forTesting();
  withArbiter(app);
  app.synth();
  expect(kvorum('graph', '--svg', '--output', app.kvorumOutdir).out).toBe(outputOf(app, 'prod/topology.svg'));
});
