import { fieldsAt, stringAt } from '../../core/schema/fields-at';
import { Cidr } from '../../core/values/ip';
import type { InitConfigurationFields } from '../kinds/dhctl/init-configuration';
import { PUBLIC_REGISTRY, registryHost } from '../kinds/dhctl/init-configuration';
import type { DeckhouseRelease } from '../release';
import type { DeckhouseRegistry, DeckhouseRegistryProxy } from '../settings/deckhouse-registry';
import { toSeconds } from '../settings/patterns';
import { clusterConfiguration } from './cluster-documents';
import { formatNames } from './engine/listed';
import type { RenderedObject } from './engine/rendered-object';
import type { ModuleConfigFields, RenderedTree } from './engine/rendered-tree';
import { objectRule, treeRule } from './engine/rule';
import { hostAddresses } from './host-addresses';
import { collectNetworks } from './networks';

// Registry and proxy.

export const HTTP_HAS_NO_CA = objectRule<InitConfigurationFields>(
  {
    code: 'KV3708',
    level: 'error',
    title: 'a registry with scheme HTTP has a CA certificate',
    explanation: 'dhctl rejects it: choose HTTPS, or remove registryCA.',
    fix: 'choose HTTPS, or remove registryCA',
    source: 'dhctl',
    enforced: { by: 'httpRegistryCaCheck', before: 'KV3715' },
  },
  ['InitConfiguration'],
  ({ fields: { deckhouse } }, report) => {
    if (deckhouse.registryScheme !== 'HTTP' || deckhouse.registryCA === undefined || deckhouse.registryCA === '')
      return;
    report('deckhouse.registryCA', {
      message: 'registryCA is set, but registryScheme is HTTP, which uses no certificate',
      fix: 'remove registryCA, or set registryScheme to HTTPS',
    });
  },
);

export const REGISTRY_HAS_CREDENTIALS = objectRule<InitConfigurationFields>(
  {
    code: 'KV3720',
    level: 'error',
    advice: true,
    title: 'a registry has no registryDockerCfg, before 1.75',
    explanation:
      'dhctl needs an entry for the host of imagesRepo, even if the registry has no login. Its default has only ' +
      'registry.deckhouse.io. A running cluster does not read the document, so this is a warning unless the cluster is new.',
    fix: 'set registryDockerCfg; for a registry without a login, its entry is empty',
    source: 'the config parser of dhctl 1.66 and 1.74',
  },
  ['InitConfiguration'],
  ({ fields: { deckhouse }, release }, report) => {
    const host = registryHost(deckhouse.imagesRepo);
    if (deckhouse.registryDockerCfg !== undefined || host === PUBLIC_REGISTRY) return;
    if (release.has('optionalRegistryCredentials')) return;
    report('deckhouse.registryDockerCfg', {
      message: `dhctl ${release.version} rejects the registry ${host} without registryDockerCfg`,
      fix: `set it to Docker's config.json in base64; without a login, that file is {"auths":{"${host}":{}}}`,
    });
  },
);

/** The InitConfiguration, if both it and the ModuleConfig deckhouse name a registry. */
function secondRegistry(tree: RenderedTree): RenderedObject<InitConfigurationFields> | undefined {
  const [init] = tree.own<InitConfigurationFields>('InitConfiguration');
  const { imagesRepo, registryDockerCfg, registryCA, registryScheme } = init?.fields.deckhouse ?? {};
  const isNamed = [imagesRepo, registryDockerCfg, registryCA, registryScheme].some((value) => value !== undefined);
  return isNamed && tree.settings('deckhouse').registry !== undefined ? init : undefined;
}

const rejectsTwoRegistries = (release: DeckhouseRelease): boolean =>
  release.has('installFromRegistrySettings') && !release.has('registryInBothPlaces');
const SET_TWICE = { message: 'the ModuleConfig deckhouse also sets the registry' };

export const ONE_PLACE_FOR_THE_REGISTRY = treeRule(
  {
    code: 'KV3709',
    level: 'warning',
    title: 'the registry is set in two places',
    explanation:
      'ModuleConfig deckhouse (settings.registry) and InitConfiguration both set where images come from. From 1.77 on ' +
      'dhctl prefers the first: leave the other one out.',
    fix: 'leave one of the two out',
    source: 'dhctl',
  },
  (tree, report) => {
    const init = secondRegistry(tree);
    if (init !== undefined && !rejectsTwoRegistries(init.release)) report(init.scope, 'deckhouse', SET_TWICE);
  },
);

export const DHCTL_TAKES_ONE_REGISTRY = treeRule(
  {
    code: 'KV3716',
    level: 'error',
    advice: true,
    title: 'dhctl 1.75 and 1.76 reject a registry that is set in two places',
    explanation:
      'They install nothing if both InitConfiguration and the ModuleConfig deckhouse name a registry. A running cluster does not read the former.',
    fix: 'remove the registry from InitConfiguration: `init: { deckhouse: {} }` of Deckhouse',
    source: 'the config parser of dhctl 1.76',
  },
  (tree, report) => {
    const init = secondRegistry(tree);
    if (init !== undefined && rejectsTwoRegistries(init.release)) report(init.scope, 'deckhouse', SET_TWICE);
  },
);

const REGISTRY = 'spec.settings.registry';
const SECTIONS = { direct: 'Direct', unmanaged: 'Unmanaged', proxy: 'Proxy' } as const;
const SHORTEST_TTL_SECONDS = 300;

export const REGISTRY_SETTINGS_AGREE = objectRule<ModuleConfigFields>(
  {
    code: 'KV3717',
    level: 'error',
    advice: true,
    title: 'the registry settings contradict each other',
    explanation:
      'dhctl rejects a user without a password and the reverse, a CA with HTTP, the section of another mode, and a ttl ' +
      'below five minutes.',
    fix: 'correct the registry settings of the module deckhouse',
    source: 'the config parser of dhctl 1.76',
  },
  ['ModuleConfig'],
  ({ name, fields }, report) => {
    const registry: DeckhouseRegistry = name === 'deckhouse' ? fieldsAt(fields, 'spec', 'settings', 'registry') : {};
    const { mode = 'Unmanaged' } = registry;
    for (const section of Object.keys(SECTIONS) as (keyof typeof SECTIONS)[]) {
      const source: DeckhouseRegistryProxy | undefined = registry[section];
      if (source === undefined) continue;
      const at = `${REGISTRY}.${section}`;
      if (SECTIONS[section] !== mode) {
        report(at, {
          message: `the section is for the mode ${SECTIONS[section]}, but the mode is ${mode}`,
          given: `mode ${mode}`,
          fix: `set mode: '${SECTIONS[section]}'`,
        });
      }
      if ((source.username === undefined) !== (source.password === undefined)) {
        const missing = source.username === undefined ? 'username' : 'password';
        report(`${at}.${missing}`, {
          message: `${missing} is missing`,
          fix: 'set both username and password, or neither',
        });
      }
      if (source.scheme === 'HTTP' && source.ca !== undefined && source.ca !== '') {
        report(`${at}.ca`, {
          message: 'ca is set, but scheme is HTTP, which uses no certificate',
          fix: 'remove ca, or set scheme to HTTPS',
        });
      }
      if (source.ttl !== undefined && toSeconds(source.ttl) < SHORTEST_TTL_SECONDS) {
        report(`${at}.ttl`, {
          message: 'the ttl is shorter than five minutes',
          given: source.ttl,
          allowed: 'at least 5m',
          fix: 'set 5m or more',
        });
      }
    }
  },
);

export const REGISTRY_FITS_THE_CLUSTER = treeRule(
  {
    code: 'KV3718',
    level: 'error',
    advice: true,
    title: 'dhctl cannot install this cluster with these registry settings',
    explanation:
      'dhctl does not install in the mode Local, nor in the mode Proxy in a cloud, nor with any registry settings if the ' +
      'container runtime is NotManaged. A running static cluster can switch to Local: acknowledge this then.',
    fix: 'choose the mode Direct or Unmanaged; with the runtime NotManaged, set the registry in InitConfiguration instead',
    source: 'the config parser of dhctl 1.76',
  },
  (tree, report) => {
    const cluster = clusterConfiguration(tree);
    const module = tree.moduleConfig('deckhouse');
    const { registry } = tree.settings('deckhouse');
    if (
      cluster === undefined ||
      module === undefined ||
      registry === undefined ||
      !cluster.release.has('installFromRegistrySettings')
    )
      return;
    const mode = stringAt(registry, 'mode');
    const { clusterType, defaultCRI } = cluster.fields;
    if (mode === 'Local')
      report(module.scope, `${REGISTRY}.mode`, {
        message: 'dhctl cannot install a cluster with the registry mode Local',
        given: mode,
      });
    if (mode === 'Proxy' && clusterType === 'Cloud')
      report(module.scope, `${REGISTRY}.mode`, {
        message: 'the registry mode Proxy needs a static cluster, but clusterType is Cloud',
        given: mode,
      });
    if (defaultCRI === 'NotManaged')
      report(cluster.scope, 'defaultCRI', {
        message: 'the container runtime is NotManaged, but the registry settings need a runtime that Deckhouse manages',
        given: defaultCRI,
      });
  },
);

export const DECKHOUSE_HAS_SETTINGS = objectRule<ModuleConfigFields>(
  {
    code: 'KV3719',
    level: 'error',
    title: 'the ModuleConfig deckhouse has no settings',
    explanation: 'An admission policy rejects every write of such an object, and dhctl can crash on it.',
    fix: 'add version: 1 and a setting, such as logLevel: Info',
    source: "Deckhouse's policy mc-update-windows; the config parser of dhctl 1.76",
  },
  ['ModuleConfig'],
  ({ name, fields, release }, report) => {
    if (name === 'deckhouse' && fields.spec?.settings === undefined && release.has('requiredDeckhouseSettings'))
      report('spec', { message: 'the ModuleConfig deckhouse has no settings' });
  },
);

export const PROXY_IS_OF_THE_EDITION = treeRule(
  {
    code: 'KV3710',
    level: 'warning',
    title: 'a proxy is set for an edition that may not have it',
    explanation:
      'According to the documentation, older releases support the proxy only in the Enterprise Edition, and newer ' +
      'ones in all editions but the Community Edition. Elsewhere it may have no effect.',
    fix: 'check that the edition supports the proxy, or remove it',
    source: 'ClusterConfiguration schema',
  },
  (tree, report) => {
    const cluster = clusterConfiguration(tree);
    const [init] = tree.own<InitConfigurationFields>('InitConfiguration');
    const repo =
      init === undefined ? undefined : (init.fields.deckhouse.imagesRepo ?? 'registry.deckhouse.io/deckhouse/ce');
    const edition = /\/(ce|be|se|se-plus)$/i.exec(repo ?? '')?.[1]?.toLowerCase();
    if (cluster?.fields.proxy === undefined || edition === undefined) return;
    if (edition !== 'ce' && cluster.release.has('proxyInAllPaidEditions')) return;
    report(cluster.scope, 'proxy', {
      message: `proxy is set, but the edition ${edition.toUpperCase()} of ${cluster.release.name} may not support it`,
      given: repo ?? '',
    });
  },
);

export const PROXY_SPARES_THE_NODES = treeRule(
  {
    code: 'KV3711',
    level: 'warning',
    title: 'nodes are reached through the proxy',
    explanation: 'Requests from Pods to services in the network of the nodes would go through the proxy.',
    fix: 'name the network in noProxy',
    source: "Deckhouse's documentation",
  },
  (tree, report) => {
    const cluster = clusterConfiguration(tree);
    if (cluster?.fields.proxy === undefined) return;
    const spared = (cluster.fields.proxy.noProxy ?? []).flatMap((entry) => Cidr.lenient(entry) ?? []);
    for (const { name, cidr } of collectNetworks(tree)) {
      if (name.endsWith('Pods') || name.endsWith('Services') || spared.some((s) => s.contains(cidr))) continue;
      report(cluster.scope, 'proxy.noProxy', { message: `the ${name} is missing`, fix: `add ${cidr.toString()}` });
    }
    // A host in one of these networks is already exempt, or was reported with its network.
    const covered = [...spared, ...collectNetworks(tree).map(({ cidr }) => cidr)];
    const named = new Set(cluster.fields.proxy.noProxy);
    const missing = hostAddresses(tree).filter(
      (address) => !named.has(address.toString()) && !covered.some((cidr) => cidr.contains(address)),
    );
    if (missing.length === 0) return;
    report(cluster.scope, 'proxy.noProxy', {
      message: 'noProxy does not cover the addresses of some hosts',
      given: formatNames(new Set(missing.map(String))),
      fix: 'add the network of the hosts to noProxy',
    });
  },
);
