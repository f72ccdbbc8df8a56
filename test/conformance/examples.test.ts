import { generateKeyPairSync } from 'node:crypto';
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { load, loadAll } from 'js-yaml';
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';

import { program as auditProgram } from '../../examples/audit-policy/main';
import { program as hybridProgram } from '../../examples/deckhouse-hybrid/main';
import { program as staticProgram } from '../../examples/deckhouse-static/main';
import { program as wholeProgram } from '../../examples/deckhouse-whole-install/main';
import { program as yandexProgram } from '../../examples/deckhouse-yandex/main';
import { loadPolicies } from '../judges/deckhouse/admission';
import { judgeSettings } from '../judges/deckhouse/module-settings';
import { ApiServer } from '../judges/kubernetes/apiserver';
import { describeConformance } from '../judges/shared';
import { PlatformRepo } from '../package/platform-repo';
import { newFolder, removeFolder } from '../support/folders';
import { PUBLIC_KEY } from '../deckhouse/keys';
import { silentStderr } from '../support/stderr';
import { crdNeeds, crdsOf, JUDGED_RELEASES, judgeDhctl } from './deckhouse/settings';
import { yandexProgramBefore177 } from './deckhouse/yandex-program';

const EXAMPLES: readonly (readonly [string, (app: ClusterApp, release: DeckhouseRelease) => unknown])[] = [
  [
    'quick-start',
    (app, release) => new MultiMasterCluster(app, 'prod', { replicas: 3, distribution: new Deckhouse({ release }) }),
  ],
  [
    'default settings',
    (app, release) =>
      new MultiMasterCluster(app, 'prod', { replicas: 3, distribution: new Deckhouse({ release, deckhouse: {} }) }),
  ],
  ['audit-policy', auditProgram],
  ['deckhouse-hybrid', hybridProgram],
  ['deckhouse-static', staticProgram],
  ['deckhouse-whole-install', wholeProgram],
  [
    'deckhouse-yandex',
    // Its zones are those that take machines today, and one of them is not known to older releases.
    (app, release) => (release.isAtLeast('1.77') ? yandexProgram : yandexProgramBefore177)(app, release),
  ],
];

interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string };
  readonly spec: { readonly settings?: object };
}

// Real secrets of no worth: the judges read what an operator's synth would write, not placeholders.
let folder: string;
let repo: PlatformRepo;
beforeAll(() => {
  repo = new PlatformRepo();
  expect(repo.tsc('--project', 'tsconfig.json')).toMatchObject({ status: 0, stdout: '' });
  folder = newFolder();
  const { privateKey } = generateKeyPairSync('ed25519');
  process.env.SSH_KEY_FILE = join(folder, 'id_ed25519');
  writeFileSync(process.env.SSH_KEY_FILE, privateKey.export({ type: 'pkcs8', format: 'pem' }), { mode: 0o600 });
  process.env.SSH_PUBLIC_KEY = PUBLIC_KEY;
  process.env.ONCALL_PASSWORD_HASH = `$2y$10$${'a'.repeat(53)}`;
  process.env.ONCALL_NODE_PASSWORD_HASH = '$6$salt$hash';
  process.env.YC_SERVICE_ACCOUNT_KEY_FILE = join(folder, 'key.json');
  writeFileSync(process.env.YC_SERVICE_ACCOUNT_KEY_FILE, JSON.stringify({ id: 'test', private_key: 'none' }), {
    mode: 0o600,
  });
});
afterAll(() => {
  repo.remove();
  removeFolder(folder);
});

describe.each(JUDGED_RELEASES)('for Deckhouse %s', (version, schemas) => {
  const policies = schemas === 'v1.66' ? [] : [`upstream/deckhouse/policies/${schemas}`];
  const needs = {
    shared: [...crdNeeds(schemas), ...policies],
    judges: ['etcd', 'kube-apiserver', 'kubectl', 'module-settings'],
  } as const;

  describeConformance('the examples', needs, () => {
    let server: ApiServer;
    beforeAll(async () => {
      // The module of ingresses has left the platform since: its kind is that of the last release that had it.
      const crds = mkdtempSync(join(folder, 'crds-'));
      cpSync(crdsOf('v1.76'), crds, {
        recursive: true,
        filter: (path) => !path.endsWith('.yaml') || path.endsWith('ingress_nginx_controller.yaml'),
      });
      cpSync(crdsOf(schemas), crds, { recursive: true });
      server = await ApiServer.start({ crds });
      if (schemas !== 'v1.66') await loadPolicies(server, schemas);
    });
    afterAll(() => server.stop());
    silentStderr();

    const written = new Map<object, ClusterApp>();
    const synth = (program: (app: ClusterApp, release: DeckhouseRelease) => unknown): ClusterApp => {
      const known = written.get(program);
      if (known !== undefined) return known;
      const app = new ClusterApp({ outdir: join(mkdtempSync(join(folder, 'synth-')), 'dist') });
      program(app, DeckhouseRelease.of(version));
      app.synth();
      written.set(program, app);
      return app;
    };

    it.each(EXAMPLES)('%s: kubectl create accepts all of dist/', async (_example, program) => {
      const verdict = await server.createDryRun(synth(program).outdir, { validate: 'strict' });
      expect(verdict).toMatchObject({ accepted: true });
    });

    it('platform-repo: kubectl create accepts all of dist/', async () => {
      expect(repo.synth(version)).toMatchObject({ status: 0 });
      await server.createNamespace('website');
      const verdict = await server.createDryRun(join(repo.folder, 'dist'), { validate: 'strict' });
      expect(verdict).toMatchObject({ accepted: true });
      const settings = loadAll(readFileSync(join(repo.folder, 'dist/nodes.k8s.yaml'), 'utf8')) as Manifest[];
      const controlPlane = settings.find((m) => m.kind === 'ModuleConfig');
      expect(judgeSettings(schemas, 'control-plane-manager', controlPlane?.spec.settings ?? {})).toEqual([]);
    });

    it.each(EXAMPLES)('%s: the settings match the module schemas', (_example, program) => {
      const app = synth(program);
      const manifests = app
        .render()
        .filter((f) => f.kind === 'manifest')
        .flatMap((f) => loadAll(f.text) as Manifest[])
        // The schemas of these releases lack the provider's module, which the hybrid example only enables.
        .filter((m) => m.kind === 'ModuleConfig' && m.metadata.name !== 'cloud-provider-yandex');
      expect(manifests.length).toBeGreaterThan(1);
      for (const { metadata, spec } of manifests) {
        expect(judgeSettings(schemas, metadata.name, spec.settings ?? {})).toEqual([]);
      }
    });

    // The first two have no infrastructure, so there is nothing to install.
    it.each(EXAMPLES.slice(2))("%s: dhctl's documents match their schemas", (_example, program) => {
      const app = synth(program);
      const text = readFileSync(join(app.kvorumOutdir, 'prod/dhctl/config.yml'), 'utf8');
      const documents = text.split(/^---$/m).map((d) => load(d) as Manifest);
      expect(documents.length).toBeGreaterThan(1);
      for (const document of documents) {
        const { kind, metadata, spec } = document;
        // dhctl holds the settings of modules against the modules' own schemas.
        const faults =
          kind === 'ModuleConfig'
            ? judgeSettings(schemas, metadata.name, spec.settings ?? {})
            : judgeDhctl(schemas, kind as never, document);
        expect([kind, ...faults]).toEqual([kind]);
      }
    });
  });
});
