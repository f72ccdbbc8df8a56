import { show } from '../../core/errors/format';
import { fieldAt } from '../../core/schema/fields-at';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { DeckhouseRelease, TypedModule } from '../release';
import type { ReleaseFeature } from '../release-features';
import { FIRST_RELEASES } from '../release-features';
import type { CertManagerSettings } from '../settings/cert-manager';
import type { DeckhouseRegistry } from '../settings/deckhouse-registry';
import { toSeconds } from '../settings/patterns';
import type { UserAuthnSettings } from '../settings/user-authn';
import type { ModuleConfigFields } from './engine/rendered-tree';
import type { ObjectRule, Report, RuleText } from './engine/rule';
import { objectRule } from './engine/rule';

// What Deckhouse's validator rejects in settings that match our schemas.

/** A rule over the settings of one module. Deckhouse does not validate those of a disabled module. */
function settingsRule<T>(
  module: TypedModule,
  text: Omit<RuleText, 'level' | 'source'>,
  check: (settings: T, report: Report, release: DeckhouseRelease) => void,
): ObjectRule {
  return objectRule<ModuleConfigFields>(
    { ...text, level: 'error', source: `the schema of the module ${module}` },
    ['ModuleConfig'],
    ({ name, fields: { spec }, release }, report) => {
      if (name !== module || spec?.enabled === false) return;
      check((spec?.settings ?? {}) as T, (property, details) => report(`spec.settings.${property}`, details), release);
    },
  );
}

export const REGISTRY_MODE_HAS_ITS_SECTION = settingsRule<{ readonly registry?: DeckhouseRegistry }>(
  'deckhouse',
  {
    code: 'KV3431',
    title: 'the registry mode lacks its settings',
    explanation:
      'Deckhouse rejects the modes Direct and Proxy without their section, and a section without imagesRepo.',
    fix: 'add the section of the mode, with imagesRepo',
  },
  ({ registry }, report) => {
    const mode = registry?.mode ?? 'Unmanaged';
    const section = mode.toLowerCase();
    const source = fieldAt(registry, section);
    if (source === undefined && ['Direct', 'Proxy'].includes(mode))
      report(`registry.${section}`, { message: `the mode ${mode} requires the section ${section}` });
    if (source !== undefined && fieldAt(source, 'imagesRepo') === undefined)
      report(`registry.${section}.imagesRepo`, { message: 'imagesRepo is missing', fix: 'add imagesRepo' });
  },
);

export const ID_TOKEN_EXPIRES_FIRST = settingsRule<UserAuthnSettings>(
  'user-authn',
  {
    code: 'KV3432',
    title: 'ID tokens live longer than refresh tokens',
    explanation:
      'Deckhouse rejects an idTokenTTL above refreshTokenAbsoluteLifetime. Their defaults are 10m and 4380h.',
    fix: 'lower idTokenTTL, or raise refreshTokenAbsoluteLifetime',
  },
  ({ idTokenTTL = '10m', refreshTokenAbsoluteLifetime = '4380h' }, report, release) => {
    if (!release.has('refreshTokenLifetime') || toSeconds(idTokenTTL) <= toSeconds(refreshTokenAbsoluteLifetime))
      return;
    report('idTokenTTL', {
      message: 'idTokenTTL is longer than refreshTokenAbsoluteLifetime',
      given: idTokenTTL,
      allowed: `at most ${refreshTokenAbsoluteLifetime}`,
    });
  },
);

export const CUSTOM_PASSWORD_RULES_MATCH_THE_LEVEL = settingsRule<UserAuthnSettings>(
  'user-authn',
  {
    code: 'KV3433',
    title: 'the custom password rules do not match the complexity level',
    explanation: 'Deckhouse requires passwordPolicy.custom with the level Custom, and rejects it with any other level.',
    fix: "set both complexityLevel: 'Custom' and custom, or neither",
  },
  ({ passwordPolicy }, report) => {
    const isCustom = passwordPolicy?.complexityLevel === 'Custom';
    if (isCustom === (passwordPolicy?.custom !== undefined)) return;
    report('passwordPolicy.custom', {
      message: isCustom
        ? 'complexityLevel is Custom, but custom is missing'
        : 'custom is set, but complexityLevel is not Custom',
    });
  },
);

/** Characters that RFC 5322 does not allow in a plain address, and dots that separate nothing. */
const NOT_IN_ADDRESS = /["(),:;<>[\\\]]|(?:^|[.@])\.|\.(?:@|$)/;
const BASE64 = /^[A-Za-z\d+/]+={0,2}$/;

export const CERT_MANAGER_VALUES_HAVE_THEIR_FORMAT = settingsRule<CertManagerSettings>(
  'cert-manager',
  {
    code: 'KV3434',
    title: 'a setting of cert-manager has a format that Deckhouse rejects',
    explanation:
      "Deckhouse validates e-mail addresses, requires cloudDNSServiceAccount in Base64, and takes the solvers' CPU only as a string.",
    fix: 'write the value in the allowed format',
  },
  (settings, report) => {
    for (const key of ['email', 'cloudflareEmail'] as const) {
      if (!NOT_IN_ADDRESS.test(settings[key] ?? '')) continue;
      report(key, {
        message: 'the value is not a plain e-mail address',
        given: show(settings[key]),
        allowed: 'for example admin@example.com',
      });
    }
    const account: unknown = settings.cloudDNSServiceAccount;
    if (typeof account === 'string' && !hasPlaceholder(account) && !(BASE64.test(account) && account.length % 4 === 0))
      report('cloudDNSServiceAccount', { message: 'the key is not encoded', allowed: 'Base64, on one line' });
    for (const issuer of ['letsencrypt', 'letsencryptStaging'] as const) {
      for (const bound of ['requests', 'limits'] as const) {
        const cpu = settings[issuer]?.resources?.[bound]?.cpu;
        if (typeof cpu !== 'number') continue;
        report(`${issuer}.resources.${bound}.cpu`, {
          message: 'the value is a number',
          given: show(cpu),
          allowed: "a string, for example '500m'",
        });
      }
    }
  },
);

/** Settings that came with a patch. Their schemas name only the minor release. */
const PATCH_SETTINGS: readonly (readonly [module: TypedModule, setting: string, feature: ReleaseFeature])[] = [
  ['cert-manager', 'highAvailability', 'certManagerHighAvailability'],
  ['cni-cilium', 'ipv4OptionsGuard', 'ipv4OptionsGuard'],
  ['cni-flannel', 'ipv4OptionsGuard', 'ipv4OptionsGuard'],
  ['cni-simple-bridge', 'ipv4OptionsGuard', 'ipv4OptionsGuard'],
];

export const PATCH_HAS_THE_SETTING = objectRule<ModuleConfigFields>(
  {
    code: 'KV3435',
    level: 'error',
    advice: true,
    title: 'a setting needs a later patch release',
    explanation:
      'The named patch rejects the setting. For a cluster in the lock this is a warning, because it may have updated to a ' +
      'later patch since its installation.',
    fix: 'name a patch that has the setting, or leave the setting out',
    source: "Deckhouse's changelogs",
  },
  ['ModuleConfig'],
  ({ name, fields, release }, report) => {
    for (const [module, setting, feature] of PATCH_SETTINGS) {
      if (name !== module || fieldAt(fields, 'spec', 'settings', setting) === undefined || release.has(feature))
        continue;
      report(`spec.settings.${setting}`, {
        message: `Deckhouse ${release.patchVersion} does not have ${setting}`,
        given: release.patchVersion,
        allowed: `${FIRST_RELEASES[feature].join(', ')} and later`,
      });
    }
  },
);
