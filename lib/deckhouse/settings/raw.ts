import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import type { Target } from '../../core/schema/check-schema';
import { checkSchema } from '../../core/schema/check-schema';
import type { AnyField, AnySchema, ObjectSchema } from '../../core/schema/schema';
import { flag, map, optional, text } from '../../core/schema/schema';
import type { DeckhouseRelease, TypedModule } from '../release';
import { BARE_LOAD_BALANCER } from './control-plane-manager-publish';
import { MODULES } from './modules';

/**
 * The schemas of the settings as stored in a ModuleConfig. Each covers all versions of a module's settings: the newest
 * format, plus the fields that older versions have elsewhere.
 */
export const RAW_SETTINGS: Readonly<Record<TypedModule, ObjectSchema>> = {
  'cert-manager': byVersion(MODULES['cert-manager']),
  'cni-cilium': byVersion(MODULES['cni-cilium']),
  'cni-flannel': byVersion(MODULES['cni-flannel']),
  'cni-simple-bridge': byVersion(MODULES['cni-simple-bridge']),
  'control-plane-manager': change(byVersion(MODULES['control-plane-manager']), {
    'apiserver.loadBalancer': optional(BARE_LOAD_BALANCER, {
      // It is a Service in front of the API servers.
      change: 'in place',
      settings: [1, 2],
      instead: 'from settings version 3 on it is apiserver.publishAPI.loadBalancer with enabled: true',
    }),
    'apiserver.publishAPI': {
      since: '1.77',
      settings: [3],
      instead: 'before settings version 3 it is apiserver.loadBalancer, which has no enabled',
    },
  }),
  deckhouse: byVersion(MODULES.deckhouse),
  global: change(byVersion(MODULES.global), {
    storageClass: optional(text()),
    'modules.storageClass': { settings: [2], instead: 'in settings version 1 it is storageClass at the root' },
    'modules.ingress': { settings: [3], instead: 'before settings version 3 it is modules.ingressClass' },
    'modules.gatewayAPI': { settings: [3], instead: 'before settings version 3 it is modules.gatewayAPIGateway' },
    // The only object of these settings in which Deckhouse accepts unknown keys.
    'modules.gatewayAPIGateway': { shape: { type: 'map', value: { type: 'json' } } },
  }),
  'node-manager': byVersion(MODULES['node-manager']),
  'user-authn': change(byVersion(MODULES['user-authn']), {
    'publishAPI.enable': optional(flag(), { settings: [1, 1], instead: 'from settings version 2 on it is enabled' }),
  }),
};

/** The module, if the library has its settings. */
export function typedModule(name: string): TypedModule | undefined {
  return Object.hasOwn(RAW_SETTINGS, name) ? (name as TypedModule) : undefined;
}

/**
 * Validates a module's settings as stored in a ModuleConfig.
 *
 * @param module The module.
 * @param version The settings version that the ModuleConfig declares.
 * @param settings The settings.
 * @param release The release that reads them.
 */
export function validateRawSettings(
  module: TypedModule,
  version: number,
  settings: unknown,
  release: DeckhouseRelease,
): readonly Diagnostic[] {
  const newest = release.settingsVersion(module);
  if (version > newest && release.isNewerThanKnown) {
    const message = `version ${version} of the settings is not checked, because it may be new in ${release.name}`;
    return [{ type: CORE.mayBeNew, details: { message, property: 'spec.version' } }];
  }
  if (!Number.isInteger(version) || version < 1 || version > newest) {
    const details = {
      message: `${release.name} does not support version ${version} of the settings of ${module}`,
      property: 'spec.version',
      given: show(version),
      allowed: newest === 1 ? '1' : `1 to ${newest}`,
    };
    return [{ type: version > newest ? CORE.notYetKnown : CORE.notInSet, details }];
  }
  const { name, isNewerThanKnown } = release;
  const target = { name, isNewerThanKnown, settings: version, isAtLeast: release.isAtLeast.bind(release) };
  const problems = checkSchema(RAW_SETTINGS[module], settings, 'spec.settings', target);
  return [...problems, ...validateGateway(module, settings, target)];
}

/** The gateway requires `name` and `namespace`, regardless of its other keys. */
function validateGateway(module: TypedModule, settings: unknown, target: Target): readonly Diagnostic[] {
  const gateway = (settings as { modules?: { gatewayAPIGateway?: unknown } } | undefined)?.modules?.gatewayAPIGateway;
  if (module !== 'global' || gateway === undefined || gateway === null) return [];
  const at = 'spec.settings.modules.gatewayAPIGateway';
  return (['name', 'namespace'] as const).flatMap((key) => {
    const value = (gateway as Readonly<Record<string, unknown>>)[key];
    if (value !== undefined && value !== null) return checkSchema(text(), value, `${at}.${key}`, target);
    return [
      {
        type: CORE.requiredField,
        details: { message: `the field ${key} is missing`, property: `${at}.${key}`, fix: `add ${key}` },
      },
    ];
  });
}

/**
 * Returns the schema with its fields tied to settings versions instead of releases, because a later release accepts an
 * older version and converts it.
 */
function byVersion(shape: AnySchema): ObjectSchema {
  const { fields, choices }: Pick<ObjectSchema, 'fields' | 'choices'> =
    shape.type === 'object' ? shape : { fields: {} };
  return {
    type: 'object',
    ...(choices && { choices }),
    fields: Object.fromEntries(
      Object.entries(fields).map(([key, field]) => {
        const inner = field.shape.type === 'object' ? { ...field, shape: byVersion(field.shape) } : field;
        if (inner.settings === undefined) return [key, inner];
        const { until: _until, ...rest } = inner;
        return [key, rest];
      }),
    ),
  };
}

/** The schema with some fields added or changed, by path. */
function change(shape: ObjectSchema, changes: Readonly<Record<string, Partial<AnyField>>>): ObjectSchema {
  return Object.entries(changes).reduce((changed, [path, field]) => changeOne(changed, path.split('.'), field), shape);
}

function changeOne(
  shape: ObjectSchema,
  [key = '', ...rest]: readonly string[],
  field: Partial<AnyField>,
): ObjectSchema {
  const old: AnyField = shape.fields[key] ?? { shape: map(text()), required: false };
  const made: AnyField =
    rest.length === 0 || old.shape.type !== 'object'
      ? { ...old, ...field }
      : { ...old, shape: changeOne(old.shape, rest, field) };
  return { ...shape, fields: { ...shape.fields, [key]: made } };
}
