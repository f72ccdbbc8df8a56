// A cluster has one name and its own folder, and a running one keeps both.
import { rmSync } from 'node:fs';
import { join } from 'node:path';

import { ApiObject, Chart, YamlOutputType } from 'cdk8s';
import { Construct } from 'constructs';
import * as fc from 'fast-check';
import type { ClusterAppProps, MultiMasterClusterProps } from 'kvorum';
import { ClusterApp, Findings, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease, DhctlYandexCloud } from 'kvorum/deckhouse';
import { RcloneRemote, ResticRepository } from 'kvorum/etcd';
import { ClusterSecrets } from 'kvorum/kubeadm';
import { YandexCloud } from 'kvorum/yandex';

import { kvorum } from '../cli/kvorum';
import { asRunning } from '../deckhouse/running';
import { hosts, kubeadm, lab } from '../kubeadm/clusters';
import { SSH_KEY } from '../machine/cloud-clusters';
import { codesOf, errorsOf } from '../support/errors';
import { freshFolder } from '../support/folders';
import { runs } from '../support/seed';
import { silentStderr } from '../support/stderr';
import { backend, PROPS } from '../yandex/cloud-cluster';
import type { Program } from './changed-programs';
import { adopted, changed } from './changed-programs';

const folder = freshFolder();
silentStderr();

type Props = Partial<MultiMasterClusterProps>;
/** @param place A cloud folder, or a storage. */
type Kind = (scope: Construct, id: string, props?: Props, place?: string) => MultiMasterCluster;

let made = 0;
const steady = (id: string) => kubeadm({ phase: 'steady', secrets: ClusterSecrets.fromDirectory(`secrets/${id}`) });
const restic = (place: string) =>
  new ResticRepository({
    image: 'docker.io/restic/restic:0.18.0',
    secretName: 'restic',
    environment: { RESTIC_REPOSITORY: `s3:s3.example.org/${place}`, RESTIC_PASSWORD: SecretValue.fromEnv('PASSWORD') },
  });

const inDhctlCloud: Kind = (scope, id, props, place = 'a') =>
  asRunning(
    new MultiMasterCluster(scope, id, {
      replicas: 3,
      distribution: new Deckhouse({ release: DeckhouseRelease.V1_76 }),
      infrastructure: new DhctlYandexCloud({
        cloudID: 'b1g0example0cloud000',
        folderID: `b1g0example0folder0${place}`,
        serviceAccountJSON: SecretValue.fromFile('key.json'),
        sshPublicKey: SSH_KEY,
        layout: 'Standard',
        nodeNetworkCIDR: '10.0.0.0/22',
        masters: { instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000' } },
      }),
      ...props,
    }),
  );

const inCloud: Kind = (scope, id, props, place = 'a') => {
  const infrastructure = new YandexCloud({ ...PROPS, backend, folderId: `b1g0example0folder0${place}` });
  const cluster = lab(scope as ClusterApp, steady(String(++made)), { infrastructure, ...props }, id);
  Findings.of(cluster).acknowledge('KV7124', 'the configs are erased');
  return cluster;
};

const withBackup: Kind = (scope, id, props, place = 'a') => {
  const infrastructure = hosts({ masters: [{ name: 'master', address: `10.1.0.${++made}` }], workers: [] });
  const etcd = { backup: { offCluster: restic(place) } };
  return lab(scope as ClusterApp, steady(String(made)), { replicas: 1, infrastructure, etcd, ...props }, id);
};

const KINDS = Object.entries({ inDhctlCloud, inCloud, withBackup });

const program =
  (build: (app: ClusterApp) => unknown): Program =>
  (app) => {
    made = 0;
    build(app);
  };
const wrapped = (kind: Kind, props: Props = {}) => program((app) => kind(new Construct(app, 'env'), 'cluster', props));

function appOf(build: Program, props: ClusterAppProps = {}): ClusterApp {
  const app = ClusterApp.forTesting(props);
  build(app);
  return app;
}

/** Without the files that show the paths of constructs. */
function outputOf(app: ClusterApp): Record<string, string> {
  const files = app
    .render()
    .filter(({ path }) => !/(?:report|shape|plan|manifest)\.json$|stacks.txt|digest/.test(path));
  return Object.fromEntries(files.map(({ folder, path, text }) => [`${folder}/${path}`, text]));
}

const manifestsOf = (app: ClusterApp): string[] =>
  app.render().flatMap(({ kind, path }) => (kind === 'manifest' ? path : []));

const warningsOf = (app: ClusterApp): string[] =>
  JSON.parse(app.render().find(({ kind }) => kind === 'report')!.text).warnings.map(({ code }) => code);

describe.each(KINDS)('%s', (_, kind) => {
  it('a wrapped cluster with a name has the output of a cluster with that id', () => {
    const app = appOf(wrapped(kind, { name: 'prod' }));
    expect(outputOf(app)).toEqual(outputOf(appOf(program((app) => kind(app, 'prod')))));
    expect(warningsOf(app)).not.toContain('KV2511');
  });

  it('a running cluster can be wrapped without a change', () => {
    const lock = adopted(
      program((app) => kind(app, 'prod')),
      folder(),
    );
    expect(changed(wrapped(kind, { name: 'prod' }), lock)).toMatchObject({ code: 0 });
  });

  it('a running cluster keeps every name and path when its construct sets a name', () => {
    const lock = adopted(wrapped(kind), folder());
    const named = appOf(wrapped(kind, { name: 'prod' }), { lock });
    expect(outputOf(named)).toEqual(outputOf(appOf(wrapped(kind), { lock })));
    expect(warningsOf(named)).toContain('KV2511');
    expect(changed(wrapped(kind, { name: 'prod' }), lock)).toMatchObject({ code: 0 });
  });

  it.each([['production'], [undefined]])('the name of a running cluster cannot become %s', (name) => {
    const lock = adopted(wrapped(kind, { name: 'prod' }), folder());
    expect(changed(wrapped(kind, { name: 'prod' }), lock)).toMatchObject({ code: 0 });
    const { code, text } = changed(wrapped(kind, { name }), lock);
    expect([code, text]).toEqual([1, expect.stringMatching(/KV8513[^]*set `name: 'prod'` again/)]);
  });

  const two = (props: Props, place?: string, acknowledges = false) =>
    program((app) => {
      kind(new Construct(app, 'prod'), 'cluster');
      const dev = kind(new Construct(app, 'dev'), 'cluster', props, place);
      if (acknowledges) Findings.of(dev).acknowledge('KV1516', 'for the test');
    });

  it('equal names in one place are an error for a new cluster', () => {
    expect(errorsOf(() => appOf(two({})).render()).map(({ code, path }) => `${code} ${path}`)).toEqual([
      'KV1516 dev/cluster',
    ]);
  });

  it('another name or another place is accepted', () => {
    expect(warningsOf(appOf(two({ name: 'dev' })))).not.toContain('KV1516');
    expect(warningsOf(appOf(two({}, 'b')))).not.toContain('KV1516');
  });

  it('equal names of running clusters are a warning', () => {
    const lock = adopted(two({}, undefined, true), folder());
    expect(warningsOf(appOf(two({}), { lock }))).toContain('KV1516');
  });
});

it.each([
  ['the prefix of dhctl', inDhctlCloud, 'KV8511'],
  ['the keys of Terraform states', inCloud, 'KV2512'],
  ['neither', withBackup, 'ordinary changes'],
])('`moved` renames a cluster, unless its name is in %s', (_, kind, result) => {
  const lock = adopted(wrapped(kind, { name: 'prod' }), folder());
  expect(changed(wrapped(kind, { name: 'live', moved: { prod: 'live' } }), lock).text).toContain(result);
});

it.each([
  [inDhctlCloud, withBackup],
  [withBackup, inDhctlCloud],
])('the name of a running cluster of another distribution is rejected as such', (before, after) => {
  const lock = adopted(wrapped(before, { name: 'prod' }), folder());
  const errors = errorsOf(() => appOf(wrapped(after, { name: 'prod' }), { lock }).render());
  expect(errors.map(({ message }) => message)).toContainEqual(
    expect.stringMatching(/^KV8511.*(?:kubeadm -> Deckhouse|Deckhouse -> kubeadm)/),
  );
});

it('clusters of different distributions share the names of a cloud folder', () => {
  const app = ClusterApp.forTesting();
  inDhctlCloud(new Construct(app, 'a'), 'cluster');
  inCloud(new Construct(app, 'b'), 'cluster');
  expect(codesOf(() => app.render())).toEqual(['KV1516']);
});

it.each([
  ['backups:one', ['KV1516']],
  ['backups:two', []],
])('an rclone storage is known by its destination: %s', (second, codes) => {
  const app = ClusterApp.forTesting();
  for (const [id, destination] of Object.entries({ a: 'backups:one', b: second })) {
    const offCluster = new RcloneRemote({ image: 'docker.io/rclone/rclone:1.71.0', secretName: 'rclone', destination });
    withBackup(new Construct(app, id), 'cluster', { etcd: { backup: { offCluster } } });
  }
  expect(codesOf(() => app.render()).filter((code) => code === 'KV1516')).toEqual(codes);
});

const plain = (scope: Construct, id: string, props: Props = {}) =>
  new MultiMasterCluster(scope, id, { replicas: 3, ...props });

it('two clusters of an app cannot have one name, unless the first was rejected', () => {
  const app = ClusterApp.forTesting();
  expect(() => plain(app, 'rejected', { name: 'prod', firstMaster: 'none' })).toThrow();
  expect(plain(app, 'a', { name: 'prod' }).name).toBe('prod');
  expect(codesOf(() => plain(app, 'prod'))).toEqual(['KV2510']);
});

it.each([
  ...['', 'Prod', '1st', 'a/b', '../a', 'a-', 'a'.repeat(41)].map((name) => ({ name })),
  ...['', '..', '../a', '/a', 'a/', 'a/../b'].map((manifestsFolder) => ({ manifestsFolder })),
])('%j is rejected', (props) => {
  expect(errorsOf(() => plain(ClusterApp.forTesting(), 'a', props)).map(({ property }) => property)).toEqual(
    Object.keys(props),
  );
});

describe('the manifests folder', () => {
  const clusters = (all: Record<string, Props>) =>
    program((app) => Object.entries(all).map(([id, props]) => plain(app, id, props)));
  const open = (app: ClusterApp) => manifestsOf(app).filter((path) => !path.includes('-secrets'));

  it('is outdir for one cluster, and a subfolder for each of several', () => {
    expect(open(appOf(clusters({ prod: {} })))).toEqual(['prod.k8s.yaml']);
    const app = appOf(clusters({ prod: {}, dev: {} }));
    new ApiObject(new Chart(app, 'shop'), 'map', { apiVersion: 'v1', kind: 'ConfigMap' });
    expect(open(app)).toEqual(['prod/prod.k8s.yaml', 'dev/dev.k8s.yaml', 'shop.k8s.yaml']);
  });

  it.each([
    YamlOutputType.FILE_PER_APP,
    YamlOutputType.FILE_PER_CHART,
    YamlOutputType.FILE_PER_RESOURCE,
    YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE,
  ])('has the files that the cluster would have alone, with the output type %s', (yamlOutputType) => {
    const alone = appOf(clusters({ prod: {} }), { yamlOutputType });
    const both = appOf(clusters({ dev: {}, prod: {} }), { yamlOutputType });
    // cdk8s numbers the files if charts depend on each other.
    new Chart(both.node.findChild('dev'), 'inner');
    expect(manifestsOf(both).filter((path) => !path.startsWith('dev/'))).toEqual(
      manifestsOf(alone).map((path) => `prod/${path}`),
    );
  });

  it("is the one in a kubeadm cluster's guide", () => {
    const app = appOf(program((app) => ['prod', 'dev'].map((id) => withBackup(app, id))));
    expect(outputOf(app)['files/prod/BOOT.md']).toContain('`kubectl apply -f dist/prod/`');
  });

  it('is shared only with an acknowledgement', () => {
    const lock = adopted(clusters({ prod: {} }), folder());
    const [error, ...others] = errorsOf(() => appOf(clusters({ prod: {}, dev: {} }), { lock }).render());
    expect([error!.code, others]).toEqual(['KV1509', []]);
    expect(error!.message).toContain("set `manifestsFolder: 'prod'` on prod");
    expect(open(appOf(clusters({ prod: { manifestsFolder: 'prod' }, dev: {} }), { lock }))).toEqual([
      'prod/prod.k8s.yaml',
      'dev/dev.k8s.yaml',
    ]);
    const app = appOf(clusters({ prod: {}, dev: {} }), { lock });
    Findings.of(app).acknowledge('KV1509', 'each file is applied to its own cluster');
    expect(open(app)).toEqual(['prod.k8s.yaml', 'dev.k8s.yaml']);
  });

  it.each([
    ['a', 'a', true],
    ['a', 'a/b', true],
    ['a/b', 'a', true],
    ['a', 'ab', false],
    ['a/b', 'a/c', false],
  ])('%s and %s are shared: %s', (one, other, isShared) => {
    const app = appOf(clusters({ prod: { manifestsFolder: one }, dev: { manifestsFolder: other } }));
    expect(codesOf(() => app.render())).toEqual(isShared ? ['KV1509'] : []);
  });

  it('of a running cluster stays and is not shared, in any history of the other clusters', async () => {
    const step = fc.record({ names: fc.shuffledSubarray(['a', 'b', 'c'], { minLength: 1 }), adopts: fc.boolean() });
    await fc.assert(
      fc.property(fc.array(step, { minLength: 2, maxLength: 5 }), (steps) => {
        const lock = join(folder(), 'kvorum.lock.json');
        rmSync(lock, { force: true });
        const running = new Map<string, string>();
        for (const { names, adopts } of steps) {
          const app = appOf(clusters(Object.fromEntries(names.map((name) => [name, {}]))), { lock });
          const isShared = names.length > 1 && names.some((name) => running.get(name) === `${name}.k8s.yaml`);
          expect([...new Set(codesOf(() => app.synth()))]).toEqual(isShared ? ['KV1509'] : []);
          if (isShared) continue;
          const paths = open(app);
          expect(paths).toEqual(names.map((name, i) => running.get(name) ?? paths[i]));
          if (names.length > 1) expect(paths).toEqual(names.map((name) => `${name}/${name}.k8s.yaml`));
          const fresh = names.find((name) => !running.has(name));
          if (!adopts || fresh === undefined) continue;
          expect(kvorum('accept', '--adopt', fresh, '--lock', lock, '--output', app.kvorumOutdir).code).toBe(0);
          running.set(fresh, paths[names.indexOf(fresh)]!);
        }
      }),
      runs(40),
    );
  });
});
