import { checkSchema } from '../../core/schema/check-schema';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt } from '../../core/schema/fields-at';
import { CLOUD_KINDS } from '../../deckhouse/kinds/dhctl/cloud-configuration';
import { MASTER_TRAITS } from '../../deckhouse/kinds/master-traits';
import type { DeckhouseRelease, TypedModule } from '../../deckhouse/release';
import { MODULES } from '../../deckhouse/settings/modules';
import { toRelease } from '../../deckhouse/settings/to-release';
import type { SourceObject } from '../../existing/source-object';
import { takePolicy } from './audit-policy';
import type { Machines } from './deckhouse-hosts';
import { cloudMachines, importStaticMachines, traitsOf, withoutDefaultTraits } from './deckhouse-hosts';
import type { Draft } from './draft';
import { IncompleteClusterError, unlessEmpty } from './draft';
import { newOf, staticCall } from './expression';
import { isMigratedYandex, migratedYandexMachines } from './migrated-yandex';
import { mapUnknownFields } from './unknown-fields';

// The cluster always writes these objects, so they cannot also be written as layer 1 objects.
const OF_EVERY_CLUSTER = ['ModuleConfig/global', 'ModuleConfig/control-plane-manager', 'NodeGroup/master'];
const OF_DHCTL = ['ClusterConfiguration', 'InitConfiguration', 'StaticClusterConfiguration', ...CLOUD_KINDS];

const PROP_OF_MODULE = {
  deckhouse: 'deckhouse',
  'node-manager': 'nodeManager',
  'user-authn': 'userAuthn',
  'cert-manager': 'certManager',
} as const;
const CNI_OF_MODULE = {
  'cni-cilium': 'cilium',
  'cni-flannel': 'flannel',
  'cni-simple-bridge': 'simpleBridge',
} as const;

/**
 * The props of a `MultiMasterCluster` with Deckhouse.
 *
 * @throws IncompleteClusterError
 */
export function deckhouseCluster(draft: Draft, release: DeckhouseRelease): Fields {
  const find = (identity: string): SourceObject | undefined => draft.input.inventory.find('deckhouse.io', identity);
  const take = (identity: string): Fields | undefined => {
    const object = find(identity);
    return object && draft.take(object);
  };
  const unfit = [...OF_EVERY_CLUSTER, ...OF_DHCTL]
    .flatMap((identity) => find(identity) ?? [])
    .find((object) => !draft.fitsClass(object));
  if (unfit !== undefined)
    throw new IncompleteClusterError(`${unfit.identity} does not fit ${release.name}: see \`kvorum check\``);

  const { clusterType, cloud, ...install } = take('ClusterConfiguration') ?? {};
  const { replicas, infrastructure, existingCredentials } = importMachines(
    draft,
    clusterType === 'Cloud',
    fieldAt(cloud, 'prefix'),
  );
  if (draft.input.verdict.deckhouse?.isGuess === true)
    draft.notes.push(
      `The release ${release.version} is assumed. Correct it in the program, or import again with --deckhouse.`,
    );
  if (clusterType === undefined) {
    draft.warn(
      'The networks and the Kubernetes version are unknown: dhctl/config.yml has defaults, and the lock leaves them out. Set `install` of Deckhouse, or import again with --context.',
    );
  }

  // Older settings that do not match the current schema are left out here, and written as patches.
  const settingsOf = (module: TypedModule): Fields => {
    const object = find(`ModuleConfig/${module}`);
    if (object === undefined) return {};
    const known = mapUnknownFields(draft.redacted(object), draft.unknownIn(object), () => undefined);
    const fits = (key: string): boolean =>
      checkSchema(MODULES[module], { [key]: fieldAt(known, 'spec', 'settings', key) }, '', release).length === 0;
    const settings = Object.entries(fieldsAt(draft.take(object), 'spec', 'settings'));
    return Object.fromEntries(settings.filter(([key]) => fits(key)));
  };
  const isTyped = (module: TypedModule): boolean => {
    const object = find(`ModuleConfig/${module}`);
    const { enabled, version = release.settingsVersion(module) } = fieldsAt(object?.value, 'spec');
    const current = [release.settingsVersion(module), toRelease(module, {}, release).version];
    return object !== undefined && draft.fitsClass(object) && enabled === true && current.includes(version as number);
  };
  const cni = (Object.keys(CNI_OF_MODULE) as (keyof typeof CNI_OF_MODULE)[]).find(isTyped);
  const modules = (Object.keys(PROP_OF_MODULE) as (keyof typeof PROP_OF_MODULE)[]).filter(isTyped);
  const manager = settingsOf('control-plane-manager');
  const { auditPolicyEnabled } = fieldsAt(manager, 'apiserver');
  const distribution = newOf('Deckhouse', {
    release: staticCall('DeckhouseRelease', 'of', release.patch === undefined ? release.version : release.patchVersion),
    existingCredentials,
    install: unlessEmpty(install),
    init: take('InitConfiguration'),
    internalNetworkCIDRs:
      find('StaticClusterConfiguration')?.value.internalNetworkCIDRs &&
      take('StaticClusterConfiguration')?.internalNetworkCIDRs,
    cni: cni && staticCall('Cni', CNI_OF_MODULE[cni], ...[unlessEmpty(settingsOf(cni)) ?? []].flat()),
    global: unlessEmpty(settingsOf('global')),
    controlPlaneManager: unlessEmpty(manager),
    // Otherwise the cluster would get the recommended policy.
    audit: auditPolicyEnabled === undefined ? {} : undefined,
    ...Object.fromEntries(modules.map((module) => [PROP_OF_MODULE[module], settingsOf(module)])),
    masters: masterOptions(take('NodeGroup/master')?.spec, find('NodeGroup/master')?.isFromServer === true),
  });
  return { replicas, audit: auditPolicyEnabled === true ? takePolicy(draft) : undefined, distribution, infrastructure };
}

function importMachines(draft: Draft, isInCloud: boolean, prefix: unknown): Machines {
  if (isMigratedYandex(draft)) return migratedYandexMachines(draft, prefix);
  const { inventory } = draft.input;
  const [provider] = CLOUD_KINDS.flatMap((kind) => inventory.find('deckhouse.io', kind) ?? []);
  if (provider !== undefined) return cloudMachines(draft, provider, prefix);
  const masterType = fieldAt(inventory.find('deckhouse.io', 'NodeGroup/master')?.value, 'spec', 'nodeType') ?? 'Static';
  if (!isInCloud && masterType === 'Static') return importStaticMachines(draft);
  throw new IncompleteClusterError(
    'the masters are in a cloud, and there is no configuration of the provider, such as YandexClusterConfiguration',
  );
}

function masterOptions(spec: unknown, isFromServer: boolean): Fields | undefined {
  if (spec === undefined) return undefined;
  const traits = traitsOf(spec);
  const options = withoutDefaultTraits(MASTER_TRAITS, traits);
  const isTainted = itemsAt(options, 'taints').length < itemsAt(traits, 'taints').length;
  // A file without taints says nothing about them. A patch keeps them out of the program's output, too.
  const isKnown = isFromServer || traits.taints !== undefined;
  return unlessEmpty({ ...options, schedulable: isKnown && !isTainted ? true : undefined });
}
