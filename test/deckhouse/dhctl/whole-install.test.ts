import { ApiObject, Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { ClusterApp, ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import type { DeckhouseProps } from 'kvorum/deckhouse';
import { CertManager, Cni, CniModule, Deckhouse, DeckhouseRelease, ModuleConfig } from 'kvorum/deckhouse';
import { loadAll } from 'js-yaml';

import { refusals } from '../../support/errors';
import { manifestsOf } from '../../support/manifests';
import { chartFor } from '../objects';
import { asRunning } from '../running';

// What dhctl gets to read, so that the first master has all that it needs.

interface Document {
  readonly kind: string;
  readonly metadata?: { readonly name: string };
  readonly spec?: unknown;
}

const masters = [0, 1, 2].map((i) => ({ name: `master-${i}`, address: `10.0.0.1${i}` }));

function cluster(props: DeckhouseProps = {}): MultiMasterCluster {
  return asRunning(
    new MultiMasterCluster(ClusterApp.forTesting(), 'prod', {
      replicas: 3,
      distribution: new Deckhouse({ release: DeckhouseRelease.V1_77, cni: Cni.cilium(), ...props }),
      infrastructure: new ExistingHosts({ masters }),
    }),
  );
}

function configOf({ node }: MultiMasterCluster): string {
  return (node.root as ClusterApp).render().find(({ path }) => path.endsWith('config.yml'))?.text ?? '';
}

/** The ModuleConfigs of config.yml, by name. */
function modulesOf(of: MultiMasterCluster): Readonly<Record<string, unknown>> {
  const documents = loadAll(configOf(of)) as Document[];
  const modules = documents.filter(({ kind }) => kind === 'ModuleConfig');
  return Object.fromEntries(modules.map(({ metadata, spec }) => [metadata?.name, spec]));
}

describe('the dhctl configuration', () => {
  it('has the CNI, other built-in modules and disabled ones, as they are in the manifests', () => {
    const prod = cluster({
      cni: Cni.cilium({ tunnelMode: 'VXLAN' }),
      deckhouse: { releaseChannel: 'Stable', bundle: 'Default', logLevel: 'Info' },
      userAuthn: { publishAPI: { enabled: true } },
    });
    new ModuleConfig(prod, 'prometheus', { metadata: { name: 'prometheus' }, spec: { enabled: false } });
    const modules = modulesOf(prod);
    expect(Object.keys(modules)).toEqual([
      'cni-cilium',
      'control-plane-manager',
      'deckhouse',
      'global',
      'prometheus',
      'user-authn',
    ]);
    expect(modules['cni-cilium']).toEqual({ enabled: true, version: 1, settings: { tunnelMode: 'VXLAN' } });
    expect(modules.deckhouse).toEqual({
      enabled: true,
      version: 1,
      settings: { releaseChannel: 'Stable', bundle: 'Default', logLevel: 'Info' },
    });
    const applied = manifestsOf(prod).filter(({ kind }) => kind === 'ModuleConfig');
    expect(Object.fromEntries(applied.map(({ metadata, spec }) => [metadata.name, spec]))).toEqual(modules);
  });

  it('omits a module that is neither enabled nor disabled, which dhctl rejects', () => {
    const prod = cluster();
    new ModuleConfig(prod, 'loki', {
      metadata: { name: 'loki' },
      spec: { version: 1, settings: { storageClass: 'a' } },
    });
    expect(Object.keys(modulesOf(prod))).not.toContain('loki');
  });

  it('includes hand-written ModuleConfigs, but not those of another API group', () => {
    const prod = cluster();
    const write = (id: string, apiVersion: string) =>
      new ApiObject(prod, id, { apiVersion, kind: 'ModuleConfig', metadata: { name: id }, spec: { enabled: true } });
    write('user-authz', 'deckhouse.io/v1alpha1');
    write('kube-dns', 'example.com/v1');
    expect(Object.keys(modulesOf(prod))).toContain('user-authz');
    expect(Object.keys(modulesOf(prod))).not.toContain('kube-dns');
  });

  describe('with modules that need other objects', () => {
    const USUAL = ['cni-cilium', 'control-plane-manager', 'deckhouse', 'global'];
    const add = (scope: Construct, name: string, fields = {}) =>
      new ModuleConfig(scope, name, { metadata: { name }, spec: { enabled: true, ...fields } });
    const othersOf = (of: MultiMasterCluster) => Object.keys(modulesOf(of)).filter((name) => !USUAL.includes(name));

    it('follows addDependency, also between the constructs above two modules', () => {
      const prod = cluster();
      const [first, second] = [new Construct(prod, 'first'), new Construct(prod, 'second')];
      add(prod, 'cert-manager').addDependency(add(second, 'user-authn'));
      add(first, 'user-authz');
      second.node.addDependency(first);
      expect(othersOf(prod)).toEqual(['user-authz', 'user-authn', 'cert-manager']);
    });

    it.each([
      ['sds-local-volume', {}],
      ['user-authz', { updatePolicy: 'slow' }],
      ['user-authz', { source: 'own' }],
    ])('leaves %s with %j to the manifests, with all that depends on it', (name, fields) => {
      const prod = cluster();
      const between = add(prod, 'user-authn');
      between.addDependency(add(prod, name, fields));
      add(prod, 'cert-manager').addDependency(between);
      expect(othersOf(prod)).toEqual([]);
      expect(manifestsOf(prod).find(({ metadata }) => metadata.name === name)).toMatchObject({ spec: fields });
    });

    it('keeps what the installation needs, without the fields that name other objects', () => {
      const prod = cluster();
      const namespace = new ApiObject(prod, 'ns', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'a' } });
      add(prod, 'kube-dns', { updatePolicy: 'slow' }).addDependency(namespace);
      add(prod, 'console', { enabled: false, source: 'own' }).addDependency(namespace);
      add(prod, 'user-authz').addDependency(namespace);
      const modules = modulesOf(prod);
      expect([modules['kube-dns'], modules.console, modules['user-authz']]).toEqual([
        { enabled: true },
        { enabled: false },
        undefined,
      ]);
    });

    it('leaves a cycle to the app, which reports it', () => {
      const prod = cluster();
      const [one, two] = [add(prod, 'user-authn'), add(prod, 'user-authz')];
      one.addDependency(two);
      two.addDependency(one);
      expect(() => configOf(prod)).toThrow(/KV150/);
    });
  });

  it('has the ModuleConfigs of its own cluster only', () => {
    const prod = cluster();
    const test = asRunning(
      new MultiMasterCluster(prod.node.root, 'test', {
        replicas: 1,
        distribution: new Deckhouse({ release: DeckhouseRelease.V1_77, cni: Cni.flannel() }),
        infrastructure: new ExistingHosts({ masters: [{ name: 'test-0', address: '10.0.1.1' }] }),
      }),
    );
    expect(Object.keys(modulesOf(prod))).toContain('cni-cilium');
    expect(Object.keys(modulesOf(prod))).not.toContain('cni-flannel');
    expect(test.deckhouse.modules.map(({ resource }) => resource.name)).toEqual(['cni-flannel']);
  });

  it('keeps module secrets as secrets', () => {
    const prod = cluster({
      certManager: { email: 'ops@example.com', cloudflareAPIToken: SecretValue.fromEnv('CLOUDFLARE_TOKEN') },
      deckhouse: {
        registry: {
          mode: 'Direct',
          direct: {
            imagesRepo: 'registry.deckhouse.io/deckhouse/ee',
            license: SecretValue.unsafePlainText('the-license'),
          },
        },
      },
    });
    const text = configOf(prod);
    expect(text).toContain('cloudflareAPIToken: <secret:env:CLOUDFLARE_TOKEN>');
    expect(text).toContain('license: <secret:plain-text>');
    const file = prod.deckhouse.dhctl?.configFile._produce();
    expect(SecretValue.isSecretValue(file)).toBe(true);
    process.env.CLOUDFLARE_TOKEN = 'the-token';
    try {
      expect((file as SecretValue)._resolve()).toContain('cloudflareAPIToken: the-token');
      expect((file as SecretValue)._resolve()).toContain('license: the-license');
    } finally {
      delete process.env.CLOUDFLARE_TOKEN;
    }
  });
});

describe('the modules of a cluster', () => {
  it('are only those that the program names', () => {
    expect(cluster().deckhouse.modules.map(({ resource }) => resource.name)).toEqual(['cni-cilium']);
    const all = cluster({ deckhouse: {}, userAuthn: {}, certManager: {} });
    expect(all.deckhouse.modules.map(({ resource }) => resource.name)).toEqual([
      'cni-cilium',
      'deckhouse',
      'user-authn',
      'cert-manager',
    ]);
  });

  it('are rejected with the property name that the user wrote', () => {
    const props = {
      cni: Cni.cilium({ tunelMode: 'VXLAN' } as never),
      deckhouse: { releaseChannel: 'stable' as never },
      userAuthn: { idTokenTTL: '10' },
    };
    expect(refusals(() => cluster(props))).toEqual([
      'KV1201 settings.tunelMode',
      'KV1204 settings.releaseChannel',
      'KV1206 settings.idTokenTTL',
    ]);
  });

  it.each(['cilium', {}, null, () => Cni.cilium()])('%p is not a CNI', (cni) => {
    expect(refusals(() => new CniModule(chartFor(), 'cni', { cni: cni as never }))).toEqual(['KV1203 cni']);
  });

  it('keep the secrets of a plain ModuleConfig, too', () => {
    const app = ClusterApp.forTesting();
    const chart = new Chart(app, 'modules');
    new ModuleConfig(chart, 'certs', {
      metadata: { name: 'cert-manager' },
      release: DeckhouseRelease.V1_76,
      spec: { enabled: true, version: 1, settings: { cloudflareAPIToken: 'the-token' } },
    });
    const [file] = app.render().filter(({ kind }) => kind === 'manifest');
    expect([file?.path, file?.mode]).toEqual(['modules-secrets.k8s.yaml', 0o600]);
    expect(file?.text).not.toContain('the-token');
  });

  it('can be created without a cluster', () => {
    const chart = chartFor('1.76');
    new CniModule(chart, 'cni', { cni: Cni.simpleBridge() });
    const { resource } = new CertManager(chart, 'certs', { settings: { email: 'ops@example.com' } });
    expect(resource.toJson()).toMatchObject({
      metadata: { name: 'cert-manager' },
      spec: { enabled: true, version: 1, settings: { email: 'ops@example.com' } },
    });
  });
});
