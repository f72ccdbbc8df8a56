import type { Diagnostic } from '../../core/errors/diagnostic';
import { checkSchema, isError, isPlain } from '../../core/schema/check-schema';
import { fieldAt } from '../../core/schema/fields-at';
import { wrapSecrets } from '../../core/secrets/secret-fields';
import type { DeckhouseRelease, TypedModule } from '../release';
import { isUnknown, nameUnknownFields } from '../unknown-fields';
import { MODULES } from './modules';

/** A module's settings as stored in a ModuleConfig. */
export interface VersionedSettings {
  /** The version of their schema. */
  readonly version: number;
  /** The settings in the format of this version; empty if there are problems other than unknown fields. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** Problems in the settings, at the properties that the user wrote. */
  readonly problems: readonly Diagnostic[];
}

type Settings = Readonly<Record<string, unknown>>;

/**
 * Converts settings to the version and format that a release reads.
 *
 * A setting that the release does not have is reported with the first release that has it.
 *
 * @param module The module.
 * @param settings The settings in the format of the newest release.
 * @param release The release.
 * @param isNewest Whether to write the newest version even if an older one is the default.
 */
export function toRelease(
  module: TypedModule,
  settings: unknown,
  release: DeckhouseRelease,
  isNewest = false,
): VersionedSettings {
  const most = isNewest || release.has('newestSettingsByDefault') ? Infinity : neededVersion(module, settings);
  const version = Math.min(release.settingsVersion(module), most);
  // The ModuleConfig reports the warnings.
  const errors = checkSchema(MODULES[module], settings, 'settings', release).filter(isError);
  const hasBareLoadBalancer = module === 'control-plane-manager' && version < 3;
  // The conversion removes this block, so an unknown field in it cannot be written where it was given.
  const isConverted = ({ details }: Diagnostic): boolean =>
    hasBareLoadBalancer && details.property?.startsWith('settings.apiserver.publishAPI.') === true;
  const problems = errors.flatMap((one) => (isConverted(one) ? one : nameUnknownFields([one], module, 'settings.')));
  if (!problems.every(isUnknown) || !isPlain(settings)) return { version, settings: {}, problems };
  if (hasBareLoadBalancer) return { version, settings: withBareLoadBalancer(settings), problems };
  if (module === 'global' && version < 2) return { version, settings: withRootStorageClass(settings), problems };
  return { version, settings: wrapSecrets(MODULES[module], settings) as Settings, problems };
}

/** 1.78 converts version 2 of these settings, so programs that were written for version 2 keep their output. */
function neededVersion(module: TypedModule, settings: unknown): number {
  if (module === 'user-authn') return 2;
  if (module !== 'global') return Infinity;
  return ['ingress', 'gatewayAPI'].some((key) => fieldAt(settings, 'modules', key) !== undefined) ? 3 : 2;
}

/** Before settings version 3 the load balancer has a separate block, whose presence switches it on. */
function withBareLoadBalancer(settings: Settings): Settings {
  const { apiserver } = settings;
  if (!isPlain(apiserver) || !isPlain(apiserver.publishAPI)) return settings;
  const { publishAPI, ...rest } = apiserver;
  const { loadBalancer } = publishAPI;
  if (!isPlain(loadBalancer) || loadBalancer.enabled !== true) return { ...settings, apiserver: rest };
  const { enabled: _enabled, ...bare } = loadBalancer;
  return { ...settings, apiserver: { ...rest, loadBalancer: bare } };
}

/** Before settings version 2 the modules' storage class is at the root. */
function withRootStorageClass(settings: Settings): Settings {
  const { modules } = settings;
  if (!isPlain(modules) || modules.storageClass === undefined) return settings;
  const { storageClass, ...rest } = modules;
  const others = Object.keys(rest).length === 0 ? {} : { modules: rest };
  const { modules: _modules, ...root } = settings;
  return { ...root, storageClass, ...others };
}
