/** `Manifests` writes the objects that the real kubectl reads from the same files. */
import { spawnSync } from 'node:child_process';

import { Chart } from 'cdk8s';
import { loadAll } from 'js-yaml';
import { ClusterApp } from 'kvorum';
import { Manifests } from 'kvorum/existing';

import { put } from '../../existing/samples';
import { describeConformance, judge } from '../../judges/shared';
import { freshFolder } from '../../support/folders';

const VALUES = [
  ...['|', '|+', '|-', '>', '>+', '>-', '|2'].flatMap((header) => [`${header}\n    one\n    two`, header]),
  ...['plain', '"one\n    two"', '[one, null, { two: null }]', '{ a/b~c: null, d: { e: ~ } }', '~', ''],
];
const ENDINGS = ['', '\n', '\n\n', '\n ', '\n    ', '\n     ', ' ', '\r', '\r\n', '\n# comment', '\n---', '\n...'];

describeConformance('the end of a file', { judges: ['kubectl'] }, () => {
  const folder = freshFolder();

  it.each(VALUES)('after the value %j', (value) => {
    const files = ENDINGS.map((ending, i) => [
      `${i + 10}.yaml`,
      `apiVersion: example.org/v1\nkind: Widget\nmetadata: { name: w${i} }\nspec:\n  value: ${value}${ending}`,
    ]);
    const path = put(folder(), Object.fromEntries(files));
    const args = [
      'label',
      '--local',
      '--kubeconfig=/dev/null',
      `--filename=${path}`,
      'a=b',
      '--output=jsonpath={.spec}{"\\n"}',
    ];
    const { stdout, stderr } = spawnSync(judge('kubectl'), args, { encoding: 'utf8' });
    const app = ClusterApp.forTesting();
    Manifests.fromFiles(new Chart(app, 'old'), 'files', [path]);
    const ofKubectl = stdout.match(/.+/g)!.map((line) => JSON.parse(line));
    expect([loadAll(app.synthYaml()).map((one: any) => one.spec), stderr]).toEqual([ofKubectl, '']);
  });
});
