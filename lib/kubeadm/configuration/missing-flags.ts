import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { CLUSTER } from '../facts/codes/cluster';

/** A flag, or one item of its list: `authorization-mode=Webhook`. */
type Setting = string;

const MODE_FILES = [
  ['authorization-mode=Webhook', 'authorization-webhook-config-file'],
  ['authorization-mode=ABAC', 'authorization-policy-file'],
] as const;

/** These admission plugins have no default configuration. */
const CONFIGURED_PLUGINS = ['EventRateLimit', 'ImagePolicyWebhook'];

/**
 * Reports API server flags that prevent startup unless another flag is also set.
 *
 * @param placeOf The property that sets a flag.
 * @param fixOf How to add a flag.
 */
export function validateMissingFlag(
  flags: Readonly<Record<string, string>>,
  placeOf: (flag: string) => string,
  fixOf: (needed: Setting) => string = fixInProps,
): readonly Diagnostic[] {
  const has = (setting: Setting): boolean => {
    const [flag = '', item] = setting.split('=');
    const value = flags[flag] ?? '';
    return item === undefined ? value !== '' : value.split(',').includes(item);
  };
  // The OIDC and mode flags are skipped if the matching config file is set: that combination is rejected anyway.
  const oidc = has('authentication-config') ? undefined : Object.keys(flags).find((flag) => flag.startsWith('oidc-'));
  const modes = has('authorization-config') ? [] : MODE_FILES;
  const needs: readonly (readonly [Setting, needed: Setting])[] = [
    ...(oidc === undefined ? [] : ['oidc-issuer-url', 'oidc-client-id'].map((needed) => [oidc, needed] as const)),
    ...modes.flatMap(([mode, file]) => [[mode, file] as const, [file, mode] as const]),
    ...CONFIGURED_PLUGINS.map((name) => [`enable-admission-plugins=${name}`, 'admission-control-config-file'] as const),
  ];
  return needs
    .filter(([setting, needed]) => has(setting) && !has(needed))
    .map(([setting, needed]) =>
      problem(CLUSTER.missingFlag, placeOf(setting.split('=')[0]!), `--${setting} needs --${needed}`, {
        fix: fixOf(needed),
      }),
    );
}

function fixInProps(needed: Setting): string {
  return needed.endsWith('-file')
    ? `add a file with the flag ${needed} to \`files\``
    : `add ${needed} to extraArgs.apiServer`;
}
