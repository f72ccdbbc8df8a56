import { JsonPatch } from 'cdk8s';
import type { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { throwIfProblems } from '../../core/errors/diagnostic';
import { ANY_TARGET, checkSchema, isUnresolved } from '../../core/schema/check-schema';
import { ANYTHING, copyProps } from '../../core/schema/props';
import { object } from '../../core/schema/schema';
import type { ModuleConfigSpec } from '../kinds/module-config';
import type { DeckhouseRelease } from '../release';
import { ModuleConfig } from '../resources/cluster-objects';
import type { ModuleSchema } from '../settings/module-schema';
import { findNullFields, toCheckedSchema } from '../settings/module-schema';
import { nameUnknownFields, withoutAcknowledged } from '../unknown-fields';

/** A module, as `kvorum import-modules` describes it. */
export interface ModuleDefinition {
  /** The name of the module, which its ModuleConfig has too. */
  readonly name: string;
  /** The version of the settings. */
  readonly version: number;
  /** The schema of this version. */
  readonly schema: ModuleSchema;
}

/** Props of the constructs that `kvorum import-modules` writes. */
export interface TypedModuleConfigProps {
  /**
   * The module's settings. Any string in them may be a `SecretValue`; the object then goes to the chart's secret file.
   *
   * @default - the module's defaults
   */
  readonly settings?: object;
  /**
   * Whether the module is enabled.
   *
   * @default - true; none for `global`
   */
  readonly enabled?: boolean;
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
  /**
   * `NoResourceReconciliation`: Deckhouse does not restore the module's objects, even if they are changed or deleted.
   * Since 1.70.
   *
   * @default - none
   */
  readonly maintenance?: 'NoResourceReconciliation';
  /**
   * Labels of the ModuleConfig.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * Annotations of the ModuleConfig.
   *
   * @default - only those against pruning
   */
  readonly annotations?: Readonly<Record<string, string>>;
  /**
   * The release for which the object is written.
   *
   * @default - the release of the nearest scope that has one
   */
  readonly release?: DeckhouseRelease;
}

// ModuleConfig checks the values.
const PROPS = object<TypedModuleConfigProps>({
  settings: ANYTHING,
  enabled: ANYTHING,
  source: ANYTHING,
  updatePolicy: ANYTHING,
  maintenance: ANYTHING,
  labels: ANYTHING,
  annotations: ANYTHING,
  release: ANYTHING,
});

/**
 * Base class of the constructs that `kvorum import-modules` writes: a ModuleConfig that sets the version of its
 * settings, and checks them against the module's schema, also after patches.
 */
export abstract class TypedModuleConfig extends ModuleConfig {
  readonly #module: ModuleDefinition;

  /** @throws KV12xx for settings that the schema does not accept, and the errors of `ModuleConfig`. */
  protected constructor(scope: Construct, id: string, module: ModuleDefinition, props: TypedModuleConfigProps = {}) {
    const path = pathOf(scope, id);
    const { settings = {}, labels, annotations, release, ...options } = copyProps(path, props, PROPS);
    const nulls = findNullFields(module.schema, props.settings, '/spec/settings');
    // Deckhouse warns about a version without settings.
    const hasSettings = isUnresolved(settings) || Object.keys(settings).length + nulls.length > 0;
    const spec: ModuleConfigSpec = {
      ...(module.name === 'global' ? {} : { enabled: true }),
      ...options,
      ...(hasSettings ? { version: module.version, settings: settings as ModuleConfigSpec['settings'] } : {}),
    };
    throwIfProblems(path, withoutAcknowledged(validateSettings(module, settings, spec.enabled), scope));
    super(scope, id, { metadata: { name: module.name, labels, annotations }, release, spec });
    this.#module = module;
    // cdk8s drops nulls, unless a patch adds them.
    for (const pointer of nulls) this.addJsonPatch(JsonPatch.add(pointer, null));
  }

  /** @internal */
  public override _check(manifest: Readonly<Record<string, unknown>>): readonly Diagnostic[] {
    const problems = super._check(manifest);
    const { enabled, version = this.#module.version, settings = {} } = (manifest.spec ?? {}) as ModuleConfigSpec;
    if (version !== this.#module.version) return problems;
    // The library has schemas of its own for some modules.
    const reported = new Set(problems.map(({ details }) => details.property));
    const more = validateSettings(this.#module, settings, enabled);
    return [...problems, ...more.filter(({ details }) => !reported.has(details.property))];
  }
}

function validateSettings(
  { name, schema }: ModuleDefinition,
  settings: unknown,
  enabled = true,
): readonly Diagnostic[] {
  // A module that is disabled needs none of its required settings.
  const checked = toCheckedSchema(enabled ? schema : { ...schema, required: [] });
  return nameUnknownFields(checkSchema(checked, settings, 'spec.settings', ANY_TARGET), name, 'spec.settings.');
}
