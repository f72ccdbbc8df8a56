/** Marked secrets are planted in random places and forms. No output has a part of one, and the synth gives them back. */
import { join } from 'node:path';

import { Chart } from 'cdk8s';
import { dump, loadAll } from 'js-yaml';
import { ClusterApp } from 'kvorum';
import { DeckhouseRelease } from 'kvorum/deckhouse';
import { Manifests } from 'kvorum/existing';
import { ModuleKind, transpileModule } from 'typescript';

import { driftedFields } from '../../../lib/tools/drift/drifted-fields';
import { kvorum } from '../../cli/kvorum';
import { adopted, changed } from '../../cluster/changed-programs';
import type { Program } from '../../cluster/changed-programs';
import { onHosts } from '../../cluster/deployed-programs';
import { freshFolder, textsBelow } from '../../support/folders';
import { asWritten } from '../../support/manifests';
import { cases, randomNumbers } from '../../support/seed';
import { silentStderr } from '../../support/stderr';
import { MASTER_NODES, PLATFORM, put, stream } from '../samples';
import type { Secret } from './planted';
import { leaksIn, plant } from './planted';

const folder = freshFolder();
silentStderr();
const random = randomNumbers();
const pick = <T>(items: ArrayLike<T>): T => items[random(items.length)]!;

const STYLES: readonly ((object: object) => string)[] = [
  (object) => dump(object),
  (object) => dump(object, { flowLevel: 1 }),
  (object) => dump(object, { forceQuotes: true, quotingType: '"' }),
  (object) => JSON.stringify(object),
];

function writeInput(secrets: readonly Secret[]): string {
  const files = secrets.map(({ name, object, file = ['yaml', pick(STYLES)(object)] }) => [
    `${name}.${file[0]}`,
    file[1],
  ]);
  return put(join(folder(), 'old'), Object.fromEntries(files));
}

/** Runs the program of an imported project with variables, and returns all that it writes. */
function synthesize(project: string, variables: Record<string, string>): Record<string, string> {
  const source = textsBelow(project)['cluster.ts']!.replace(
    /'(?=manifests'|files\/|audit-policy\.yaml')/g,
    `'${project}/`,
  );
  const program: { cluster?: Program } = {};
  const { outputText } = transpileModule(source, { compilerOptions: { module: ModuleKind.CommonJS } });
  new Function('exports', 'require', outputText)(program, require);
  const out = join(folder(), 'out');
  const environment = jest.replaceProperty(process, 'env', { ...process.env, ...variables });
  try {
    const app = new ClusterApp({ outdir: join(out, 'dist'), kvorumOutdir: join(out, 'kvorum.out'), lock: false });
    program.cluster!(app);
    app.synth();
  } finally {
    environment.restore();
  }
  return textsBelow(out);
}

describe.each(Array.from({ length: cases(12) }, (_, i) => i + 1))('round %d', () => {
  const secrets = plant(random);
  const objects = secrets.filter(({ object }) => object !== undefined);

  it('check warns of each secret, and prints no part of one', () => {
    const input = writeInput(secrets);
    expect(leaksIn(textsBelow(input), secrets)).toHaveLength(secrets.length);
    const outputs = [[], ['--sarif'], ['--json']].map((args) => kvorum('check', input, '--deckhouse', '1.76', ...args));
    expect(leaksIn(outputs, secrets)).toEqual([]);
    const warned = JSON.parse(outputs[2]!.out).flatMap(({ code, file }: any) => (code === 'KV9006' ? [file] : []));
    expect(secrets.filter(({ name }) => !warned.join().includes(name))).toEqual([]);
  });

  it('import writes no part of a secret, and the synth gives each back', () => {
    const input = put(writeInput(secrets), { 'cluster.yaml': stream(...MASTER_NODES, ...PLATFORM) });
    const start = (into: string, ...args: string[]) => kvorum('import', input, '--into', join(folder(), into), ...args);
    const [json, text] = [start('prod', '--json'), start('other')];
    const project = textsBelow(join(folder(), 'prod'));
    expect([json.code, text.code, 'kvorum.lock.json' in project]).toEqual([0, 0, true]);
    expect(leaksIn([json, text, project], secrets)).toEqual([]);

    const variables = Object.entries<string>(JSON.parse(json.out).variables).map(
      ([variable, place]) => [variable, secrets.find(({ name }) => place.includes(name))!.written] as const,
    );
    const output = Object.entries(synthesize(join(folder(), 'prod'), Object.fromEntries(variables)));
    const documents = output.flatMap(([path, content]) => (path.endsWith('.yaml') ? loadAll(content) : []));
    for (const { name, object, file, written } of secrets) {
      if (file === undefined)
        expect(documents.find((one: any) => one?.metadata?.name === name)).toEqual(asWritten(object));
      else expect(output.find(([path]) => path.includes(name))?.[1]).toContain(` ${written}\n`);
    }
  });

  it('Manifests has no part of a secret in an ordinary file or a warning', () => {
    const app = ClusterApp.forTesting();
    const options = { release: DeckhouseRelease.V1_76 };
    Manifests.fromFiles(new Chart(app, 'old'), 'all', [writeInput(objects)], options);
    const texts = app.render().map(({ text }) => text);
    expect(texts.join().match(/"KV9006"/g)).toHaveLength(objects.length);
    expect(leaksIn(texts, secrets)).toEqual([]);
  });

  it('diff prints no part of a secret that the program drops or adds', () => {
    const rows = objects.map(({ object }) => {
      const { apiVersion, kind, metadata } = object;
      const [key, bare] = [`${kind}/${metadata.name}`, { apiVersion, kind, metadata }];
      return [...driftedFields(key, bare, object, bare), ...driftedFields(key, object, bare, object)];
    });
    expect(rows.filter(({ length }) => length === 0)).toEqual([]);
    expect(leaksIn(rows, secrets)).toEqual([]);
  });

  it('plan has no row for a secret that changes', () => {
    const others = plant(random).filter(({ object }) => object !== undefined);
    const program =
      (planted: readonly Secret[]): Program =>
      (app) => {
        onHosts()(app);
        const chart = app.node.findAll().find((scope) => Chart.isChart(scope))!;
        Manifests.fromYaml(chart, 'old', stream(...planted.map(({ object }) => object)));
      };
    const { text, app } = changed(program(others), adopted(program(objects), folder()));
    const json = kvorum('plan', '--json', '--lock', join(folder(), 'kvorum.lock.json'), '--output', app.kvorumOutdir);
    expect(text).toContain('nothing changes');
    expect(leaksIn([text, json], [...objects, ...others])).toEqual([]);
  });
});
