import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { CORE } from '../../core/errors/codes';
import { KvorumError, raise } from '../../core/errors/error';
import { show } from '../../core/errors/format';
import { ANYTHING, copyProps, FLAG } from '../../core/schema/props';
import { object } from '../../core/schema/schema';
import type { DeckhouseProps } from '../deckhouse-props';
import type { CertManagerSettings } from '../settings/cert-manager';
import type { DeckhouseModuleSettings } from '../settings/deckhouse';
import type { UserAuthnSettings } from '../settings/user-authn';
import { Cni } from './cni';
import type { ModuleSettingsOptions } from './module-settings';
import { MODULE, ModuleSettings } from './module-settings';

/** Props of `DeckhouseSettings`. */
export interface DeckhouseSettingsProps extends ModuleSettingsOptions {
  /**
   * The settings, with the fields of the newest release.
   *
   * @default - `logLevel: Info`, which is Deckhouse's default
   */
  readonly settings?: DeckhouseModuleSettings;
}

/** Settings of Deckhouse itself: release channel, module bundle, updates. */
export class DeckhouseSettings extends ModuleSettings {
  /**
   * @throws KV12xx for settings that no release accepts, KV1207 and KV1208 for those that the target release does not
   * have.
   */
  public constructor(scope: Construct, id: string, props: DeckhouseSettingsProps = {}) {
    const given = copyProps(pathOf(scope, id), props, object<DeckhouseSettingsProps>(MODULE));
    // An admission policy rejects this ModuleConfig without settings, and dhctl crashes on it.
    const hasSettings = Object.values(given.settings ?? {}).some((value) => value !== undefined);
    super(scope, id, 'deckhouse', hasSettings ? given.settings! : { logLevel: 'Info' }, given);
  }
}

/** Props of `UserAuthn`. */
export interface UserAuthnProps extends ModuleSettingsOptions {
  /**
   * The settings, with the fields of the newest release.
   *
   * @default - none: Deckhouse's defaults
   */
  readonly settings?: UserAuthnSettings;
}

/** Settings of the authentication module. */
export class UserAuthn extends ModuleSettings {
  /**
   * @throws KV12xx for settings that no release accepts, KV1207 and KV1208 for those that the target release does not
   * have.
   */
  public constructor(scope: Construct, id: string, props: UserAuthnProps = {}) {
    const given = copyProps(pathOf(scope, id), props, object<UserAuthnProps>(MODULE));
    super(scope, id, 'user-authn', given.settings ?? {}, given);
  }
}

/** Props of `CertManager`. */
export interface CertManagerProps extends ModuleSettingsOptions {
  /**
   * The settings, with the fields of the newest release.
   *
   * @default - none: Deckhouse's defaults
   */
  readonly settings?: CertManagerSettings;
}

/** Settings of the module that issues certificates. */
export class CertManager extends ModuleSettings {
  /**
   * @throws KV12xx for settings that no release accepts, KV1207 and KV1208 for those that the target release does not
   * have.
   */
  public constructor(scope: Construct, id: string, props: CertManagerProps = {}) {
    const given = copyProps(pathOf(scope, id), props, object<CertManagerProps>(MODULE));
    super(scope, id, 'cert-manager', given.settings ?? {}, given);
  }
}

/** Props of `CniModule`. */
export interface CniModuleProps extends ModuleSettingsOptions {
  /** The CNI and its settings. */
  readonly cni: Cni;
}

const CNI_MODULE = object<Partial<CniModuleProps>>({
  cni: ANYTHING,
  enabled: FLAG,
  newestVersion: FLAG,
  release: ANYTHING,
});

/** Enables the chosen CNI. A cluster has exactly one. */
export class CniModule extends ModuleSettings {
  /**
   * @throws KV1203 when `cni` is not a Cni, KV12xx for settings that no release accepts, KV1207 and KV1208 for those
   * that the target release does not have.
   */
  public constructor(scope: Construct, id: string, props: CniModuleProps) {
    const given = copyProps(pathOf(scope, id), props, CNI_MODULE);
    const cni = Cni.isCni(given.cni) ? given.cni : rejectCni(pathOf(scope, id), given.cni);
    super(scope, id, cni.module, cni._settings, given);
  }
}

function rejectCni(path: string, given: unknown): never {
  const allowed = 'Cni.cilium(), Cni.flannel() or Cni.simpleBridge()';
  const details = { message: 'the value is not a Cni', property: 'cni', given: show(given), allowed };
  return raise(new KvorumError(CORE.wrongType, path, details));
}

/**
 * Adds the modules that a program configures in addition to those that every cluster has.
 *
 * @param chart The cluster's chart.
 * @param props The module settings. Modules that are not listed keep the Deckhouse defaults.
 * @param attempt Creates one module and collects its errors.
 */
export function addModules(
  chart: Construct,
  { cni, deckhouse, userAuthn, certManager, controlPlaneManager }: DeckhouseProps,
  attempt: (make: () => ModuleSettings) => ModuleSettings | undefined,
): readonly ModuleSettings[] {
  const newestVersion = controlPlaneManager?.network !== undefined;
  const makers: ((scope: Construct) => ModuleSettings)[] = [];
  if (cni !== undefined) makers.push((scope) => new CniModule(scope, 'cni', { cni }));
  if (deckhouse !== undefined) {
    makers.push((scope) => new DeckhouseSettings(scope, 'deckhouse', { settings: deckhouse }));
  }
  if (userAuthn !== undefined)
    makers.push((scope) => new UserAuthn(scope, 'user-authn', { settings: userAuthn, newestVersion }));
  if (certManager !== undefined) {
    makers.push((scope) => new CertManager(scope, 'cert-manager', { settings: certManager }));
  }
  if (makers.length === 0) return [];
  // Modules get their own scope, because a node group may be called `deckhouse`.
  const scope = new Construct(chart, 'modules');
  return makers.flatMap((make) => attempt(() => make(scope)) ?? []);
}
