import { AuditPolicy, auditPolicyProblem } from '../../audit/policy';
import { CORE } from '../../core/errors/codes';
import { joinErrors, KvorumError, raise } from '../../core/errors/error';
import { defineFinding } from '../../core/errors/finding-type';
import { show } from '../../core/errors/format';
import { isPlain } from '../../core/schema/check-schema';
import type { ControlPlaneManagerSettings } from '../settings/control-plane-manager';
import type { ApiserverSettings } from '../settings/control-plane-manager-apiserver';
import type { AuditLogReader } from './audit-log-reader';

/** Audit policy and destination of the audit log. */
export interface AuditLogOptions {
  /**
   * The policy. Its rules come after the built-in ones.
   *
   * @default - none: the built-in rules alone
   */
  readonly policy?: AuditPolicy;
  /**
   * Whether Deckhouse's own rules come first.
   *
   * @default - `basicAuditPolicyEnabled` of the settings, otherwise true
   */
  readonly builtInRules?: boolean;
  /**
   * `File`: files on each master, rotated. `Stdout`: the log of the API server's Pod.
   *
   * @default 'File'
   */
  readonly output?: 'File' | 'Stdout';
  /**
   * Folder of the log files. Cannot be combined with `Stdout`.
   *
   * @default '/var/log/kube-audit'
   */
  readonly path?: string;
  /**
   * Ships the log off the masters with the log-shipper module.
   *
   * @default - the log stays on each master, and is lost with it
   */
  readonly reader?: AuditLogReader;
}

const CONTRADICTION = defineFinding('deckhouse', {
  code: 'KV3905',
  level: 'error',
  title: 'audit and the settings of the API server contradict each other',
  explanation:
    '`audit` sets auditPolicyEnabled, basicAuditPolicyEnabled and auditLog. Leave them out of the ' +
    'settings of the API ' +
    'server.',
  fix: 'leave them out of the settings of the API server, or leave `audit` out',
  source: 'kvorum',
});

/**
 * Normalizes a policy or options to options.
 *
 * @throws KV1203 for a value that is neither a policy nor options.
 */
export function normalizeAuditOptions(path: string, given: AuditPolicy | AuditLogOptions): AuditLogOptions {
  if (AuditPolicy.isAuditPolicy(given)) return { policy: given };
  const wrong = (property: string, value: unknown, allowed: string): never =>
    raise(
      new KvorumError(CORE.wrongType, path, {
        message: 'the value has the wrong type',
        property,
        given: show(value),
        allowed,
      }),
    );
  if (!isPlain(given)) return wrong('audit', given, 'an AuditPolicy, or an object of options');
  const known = ['policy', 'builtInRules', 'output', 'path', 'reader'];
  const unknown = Object.keys(given).find((key) => !known.includes(key));
  if (unknown !== undefined) {
    const details = {
      message: `there is no option ${show(unknown)}`,
      property: `audit.${unknown}`,
      allowed: known.join(', '),
    };
    raise(new KvorumError(CORE.unknownField, path, details));
  }
  const { policy, builtInRules } = given as AuditLogOptions;
  const problem = policy === undefined ? undefined : auditPolicyProblem(path, 'audit.policy', policy);
  if (problem !== undefined) raise(problem);
  if (builtInRules !== undefined && typeof builtInRules !== 'boolean') {
    wrong('audit.builtInRules', builtInRules, 'true or false');
  }
  return given;
}

/** Control plane settings that include the audit log, and whether the built-in rules are enabled. */
export interface AuditedSettings {
  readonly settings: ControlPlaneManagerSettings;
  /** Whether Deckhouse's own rules come first. */
  readonly builtInRules: boolean;
}

/**
 * Merges the audit log options into the control plane settings.
 *
 * @throws KV3905 when the settings contradict the options.
 */
export function withAudit(
  path: string,
  settings: ControlPlaneManagerSettings,
  { policy, builtInRules: wanted, output, path: folder }: AuditLogOptions,
): AuditedSettings {
  const given: ApiserverSettings = isPlain(settings.apiserver) ? settings.apiserver : {};
  const builtInRules = wanted ?? given.basicAuditPolicyEnabled ?? true;
  const auditLog = {
    ...(output !== undefined && { output }),
    ...(folder !== undefined && { path: folder }),
  };
  const audit = {
    auditPolicyEnabled: policy !== undefined,
    basicAuditPolicyEnabled: builtInRules,
    ...(Object.keys(auditLog).length > 0 && { auditLog }),
  };
  const contradictions = (['auditPolicyEnabled', 'basicAuditPolicyEnabled', 'auditLog'] as const).filter(
    (key) =>
      given[key] !== undefined && audit[key] !== undefined && JSON.stringify(given[key]) !== JSON.stringify(audit[key]),
  );
  if (contradictions.length > 0) {
    raise(
      joinErrors(
        contradictions.map((key) => {
          const details = {
            message: `this setting contradicts \`audit\`, which sets it to ${JSON.stringify(audit[key])}`,
            property: `settings.apiserver.${key}`,
          };
          return new KvorumError(CONTRADICTION, path, { ...details, given: JSON.stringify(given[key]) });
        }),
      ),
    );
  }
  // `auditPolicyEnabled` is left at the Deckhouse default unless there is a policy or an explicit setting.
  const own = policy === undefined && given.auditPolicyEnabled === undefined ? without(audit) : audit;
  return { settings: { ...settings, apiserver: { ...given, ...own } }, builtInRules };
}

function without({ auditPolicyEnabled: _off, ...rest }: NonNullable<ControlPlaneManagerSettings['apiserver']>): object {
  return rest;
}
