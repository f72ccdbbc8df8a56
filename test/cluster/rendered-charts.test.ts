/** What a synth makes of the output of `helm template`. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject, App, Chart, Helm, Include, JsonPatch } from 'cdk8s';
import { dump, loadAll } from 'js-yaml';
import { ClusterApp, SecretValue } from 'kvorum';
import { Manifests } from 'kvorum/existing';
import { ClusterNetwork } from 'kvorum/kubeadm';

import { foundOf } from '../support/findings';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import type { Program } from './changed-programs';
import { adopted, changed, edit, outputOf } from './changed-programs';
import { onHosts } from './deployed-programs';

const folder = freshFolder();
silentStderr();

const object = (kind: string, name: string, more: object = {}) => ({
  apiVersion: kind === 'Job' ? 'batch/v1' : 'v1',
  kind,
  metadata: { name, ...more },
});
const hook = (kind: string, name: string, events: string) =>
  object(kind, name, { annotations: { 'helm.sh/hook': events } });
const list = (...items: readonly object[]) => ({ ...object('List', 'all'), items });
const stream = (objects: readonly object[]): string => objects.map((one) => `---\n${dump(one)}`).join('');

type Source = (chart: Chart, text: string) => unknown;

const fileWith = (name: string, text: string): string => {
  writeFileSync(join(folder(), name), text, { mode: 0o755 });
  return join(folder(), name);
};
const SOURCES: Readonly<Record<string, Source>> = {
  Helm: (chart, text) =>
    new Helm(chart, 'store', {
      chart: 'store',
      helmExecutable: fileWith('helm', `#!/bin/sh\ncat << 'END'\n${text}END\n`),
    }),
  Include: (chart, text) => new Include(chart, 'store', { url: fileWith('store.yaml', text) }),
  Manifests: (chart, text) => Manifests.fromYaml(chart, 'store', text),
};

function withChart(
  objects: readonly object[],
  source = SOURCES.Include!,
  props: object = { namespace: 'shop' },
): Program {
  return (app) => {
    onHosts()(app);
    source(new Chart(app.node.findChild('prod'), 'shop', props), stream(objects));
  };
}

function appOf(program: Program): ClusterApp {
  const app = ClusterApp.forTesting();
  program(app);
  return app;
}

/** The names of the objects in the namespace shop. */
function written(app: ClusterApp): readonly string[] {
  const all = loadAll(app.synthYaml()) as readonly { metadata: { name: string; namespace?: string } }[];
  return all.flatMap(({ metadata }) => (metadata.namespace === 'shop' ? metadata.name : [])).sort();
}

describe('hooks', () => {
  const HOOKS = [
    ...['pre-delete', 'post-delete,pre-rollback', 'test', ' Test-Success'].map((events, i) =>
      hook('Job', `never-sent-${i}`, events),
    ),
    hook('Job', 'setup', 'post-install'),
    hook('Job', 'migrate', 'pre-upgrade, pre-rollback'),
    hook('ConfigMap', 'first', 'pre-install'),
    hook('ConfigMap', 'ordinary', 'crd-install'),
  ];

  it.each(Object.entries(SOURCES))(
    'for a deletion, a rollback or a test are not written or recorded: %s',
    (_, source) => {
      const app = appOf(withChart(HOOKS, source));
      expect(written(app)).toEqual(['first', 'migrate', 'ordinary', 'setup']);
      expect(
        app
          .render()
          .filter(({ text }) => text.includes('never-sent-'))
          .map(({ path }) => path),
      ).toEqual([]);
    },
  );

  it('for a deletion, a rollback or a test are errors in a plain App, which would write them', () => {
    const app = new App();
    withChart(HOOKS)(app as ClusterApp);
    expect(foundOf(app, 'KV2521').map(({ path }) => path)).toEqual(
      [0, 1, 2, 3].map((i) => `prod/shop/store/never-sent-${i}-job`),
    );
    expect(foundOf(appOf(withChart(HOOKS)), 'KV2521')).toEqual([]);
  });

  it('are left out of a Pod network, too', () => {
    const chart = new Chart(new App(), 'network');
    SOURCES.Include!(chart, stream(HOOKS));
    const options = { podSubnet: '10.244.0.0/16' };
    for (const { text } of [ClusterNetwork.chart(chart, options), ClusterNetwork.manifest(stream(HOOKS), options)]) {
      expect([text?.includes('never-sent-'), text?.includes('setup')]).toEqual([false, true]);
    }
  });

  it('that run at the installation are written until the lock has their chart, without a row in the plan', () => {
    const lock = adopted(withChart(HOOKS), folder());
    edit(lock, (text) => {
      const { clusters, ...others } = JSON.parse(text);
      return JSON.stringify({ ...others, clusters: { prod: { ...clusters.prod, unsent: [], unknown: undefined } } });
    });
    const { app, code } = changed(withChart(HOOKS), lock);
    expect([written(app), code]).toEqual([['first', 'migrate', 'ordinary'], 0]);
    expect(written(changed(withChart([hook('Job', 'other', 'pre-install')]), lock).app)).toEqual(['other']);
  });
});

describe('a List', () => {
  it.each(Object.entries(SOURCES))('is written and recorded as its items: %s', (_, source) => {
    const nested = list(object('ConfigMap', 'b'), hook('Job', 'uninstall', 'pre-delete'));
    const app = appOf(withChart([list(object('ConfigMap', 'a'), nested)], source));
    expect(written(app)).toEqual(['a', 'b']);
    app.synth();
    const keys = Object.keys(JSON.parse(outputOf(app, 'prod/shape.json')).clusters.prod.objects);
    expect(keys.filter((key) => key.includes('/shop/'))).toEqual(['ConfigMap/shop/a', 'ConfigMap/shop/b']);
  });

  it('keeps its patches, and the secrets of its items', () => {
    const app = ClusterApp.forTesting();
    const chart = new Chart(app, 'shop', { namespace: 'shop' });
    new ApiObject(
      chart,
      'secrets',
      list({ ...object('Secret', 'login'), data: { word: SecretValue.fromEnv('WORD') } }),
    );
    const maps = new ApiObject(chart, 'maps', {
      ...object('ConfigMapList', 'maps'),
      items: [{ metadata: { name: 'a' } }],
    });
    expect(written(app)).toEqual(['a', 'login']);
    maps.addJsonPatch(JsonPatch.replace('/items/0/metadata/name', 'b'));
    expect(written(app)).toEqual(['b', 'login']);
    expect(app.render().find(({ text }) => text.includes('login'))?.secret).toBe(true);
  });

  it('is not any kind whose name ends in List', () => {
    expect(written(appOf(withChart([{ ...object('AllowList', 'hosts'), items: ['a'] }])))).toEqual(['hosts']);
  });
});

describe('the namespace of a release', () => {
  const ACCOUNT = object('ServiceAccount', 'store');
  const BINDING = {
    ...object('ClusterRoleBinding', 'store'),
    subjects: [{ kind: 'ServiceAccount', name: 'store', namespace: 'shop' }],
  };
  const messages = (props: object, objects: readonly object[], source = SOURCES.Helm) =>
    foundOf(appOf(withChart(objects, source, props)), 'KV2520').map(({ message }) => message);

  it('is reported for objects that get none, or another one than their binding names', () => {
    expect(messages({}, [ACCOUNT, BINDING])).toEqual([
      expect.stringContaining('no namespace is set for ServiceAccount store,'),
    ]);
    expect(messages({ namespace: 'web' }, [ACCOUNT, BINDING])).toEqual([
      expect.stringContaining('goes to web, but its binding names shop'),
    ]);
  });

  it('is not reported if the chart or the objects have it, or without Helm', () => {
    expect(messages({ namespace: 'shop' }, [ACCOUNT, BINDING])).toEqual([]);
    expect(
      messages({}, [object('ServiceAccount', 'store', { namespace: 'shop' }), BINDING, object('ClusterIssuer', 'a')]),
    ).toEqual([]);
    expect(messages({}, [ACCOUNT], SOURCES.Include)).toEqual([]);
  });
});
