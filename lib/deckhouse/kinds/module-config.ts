import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { isUnresolved } from '../../core/schema/check-schema';
import type { ObjectSchema } from '../../core/schema/schema';
import { flag, integer, jsonObject, object, oneOf, optional, required, text } from '../../core/schema/schema';
import type { DeckhouseRelease } from '../release';
import { RAW_SETTINGS, validateRawSettings, typedModule } from '../settings/raw';
import { nameUnknownFields } from '../unknown-fields';
import type { FieldValues, PlatformKind } from './kind';
import { OBJECT_NAME } from './kind';

/** The fields of a ModuleConfig. */
export interface ModuleConfigSpec {
  /**
   * Whether the module is enabled.
   *
   * @default - as in the Deckhouse module bundle
   */
  readonly enabled?: boolean;
  /**
   * Version of the settings. Required with settings. Deckhouse converts older versions.
   *
   * @default - none
   */
  readonly version?: number;
  /**
   * The module's settings, in the format of `version`. Those of control-plane-manager, global and node-manager are
   * checked; `ControlPlaneManager`, `GlobalSettings` and `NodeManager` write them in the format of the release.
   *
   * @default - the module's defaults
   */
  readonly settings?: Readonly<Record<string, unknown>>;
  /**
   * `NoResourceReconciliation`: Deckhouse does not restore the module's objects, even if they are changed or deleted.
   * Since 1.70.
   *
   * @default - none
   */
  readonly maintenance?: 'NoResourceReconciliation';
  /**
   * The source of the module, if several sources have it. Never `Embedded`.
   *
   * @default - the only source
   */
  readonly source?: string;
  /**
   * Name of the ModuleUpdatePolicy.
   *
   * @default - Deckhouse's policy
   */
  readonly updatePolicy?: string;
}

export const MODULE_CONFIG_SPEC = object<ModuleConfigSpec>({
  enabled: optional(flag()),
  version: optional(integer({ min: 1 })),
  settings: optional(jsonObject()),
  maintenance: optional(oneOf(['NoResourceReconciliation']), { since: '1.70' }),
  source: optional(text({ pattern: /^(?!Embedded$)/, form: 'the name of a ModuleSource; not Embedded' })),
  updatePolicy: optional(text()),
});

/** The ModuleConfig schemas of modules with known settings, by module name. */
const WITH_SECRETS: ReadonlyMap<string, ObjectSchema> = new Map(
  Object.entries(RAW_SETTINGS).map(([name, settings]) => {
    const spec: ObjectSchema = { type: 'object', fields: { settings: { shape: settings, required: false } } };
    return [name, { type: 'object', fields: { spec: { shape: spec, required: true } } }];
  }),
);

export const MODULE_CONFIG: PlatformKind = {
  kind: 'ModuleConfig',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1alpha1' }],
  fields: { spec: required(MODULE_CONFIG_SPEC) },
  name: OBJECT_NAME,
  validate: validateSettings,
  secrets: (name) => WITH_SECRETS.get(name),
};

function validateSettings(body: FieldValues, name: string, release: DeckhouseRelease): readonly Diagnostic[] {
  const { version, settings } = body.spec as ModuleConfigSpec;
  // Lazy values are checked again once they are known.
  if (isUnresolved(body.spec) || isUnresolved(version) || isUnresolved(settings)) return [];
  const empty = settings === undefined || settings === null || Object.keys(settings).length === 0;
  if ((version === undefined || version === null) && !empty) {
    const details = {
      message: 'the settings have no version',
      property: 'spec.version',
      fix: 'add version, the version of the settings',
    };
    return [{ type: CORE.requiredField, details }];
  }
  const module = typedModule(name);
  // Without settings, Deckhouse ignores the version.
  if (module === undefined || empty || version === undefined || version === null) return [];
  return nameUnknownFields(validateRawSettings(module, version, settings, release), module, 'spec.settings.');
}
