import type { Diagnostic } from '../core/errors/diagnostic';
import { findClosest, show } from '../core/errors/format';
import { KUBERNETES_SUBDOMAIN_PATTERN } from '../core/schema/patterns';
import { AUDIT } from './codes';
import type { AuditPolicySpec, AuditResources, AuditRuleSpec } from './model';
import { AUDIT_LEVELS, AUDIT_STAGES } from './model';
import type { PathStep, PolicyPlace } from './policy-place';
import { asResources, resourcePath } from './resource-path';

type Path = readonly PathStep[];

const ANY_GROUP_SINCE = 36;
const { pattern: SUBDOMAIN, maxLength: LONGEST_GROUP } = KUBERNETES_SUBDOMAIN_PATTERN;

/**
 * Reports the problems for which the API server rejects a well-formed policy.
 *
 * @param policy The policy.
 * @param minor The server's minor version.
 */
export function validateServer(policy: AuditPolicySpec, minor: number): readonly Diagnostic<PolicyPlace>[] {
  const { rules = [], omitStages } = policy;
  const problems = [
    ...validateStage(omitStages, ['omitStages']),
    ...rules.flatMap((rule, i) => validateRule(rule, minor, ['rules', i])),
  ];
  if (rules.length > 0) return problems;
  return [...problems, { type: AUDIT.noRules, path: ['rules'], details: { message: 'the policy has no rules' } }];
}

/** Reports the problems for which the API server rejects a rule. */
export function validateRule(rule: AuditRuleSpec, minor: number, path: Path): readonly Diagnostic<PolicyPlace>[] {
  return [
    ...validateLevel(rule, path),
    ...(rule.nonResourceURLs ?? []).flatMap((url, i) => validateUrl(url, [...path, 'nonResourceURLs', i])),
    ...(rule.resources ?? []).flatMap((entry, i) => validateResource(entry, minor, [...path, 'resources', i])),
    ...validateStage(rule.omitStages, [...path, 'omitStages']),
    ...validateMix(rule, path),
  ];
}

function validateLevel({ level }: AuditRuleSpec, path: Path): readonly Diagnostic<PolicyPlace>[] {
  if (AUDIT_LEVELS.includes(level)) return [];
  const isMissing = (level ?? '') === ('' as AuditRuleSpec['level']);
  const guess = isMissing ? undefined : findClosest(level, AUDIT_LEVELS);
  const details = {
    message: isMissing ? 'the rule lacks a level' : 'the level does not exist',
    ...(!isMissing && { given: show(level) }),
    allowed: AUDIT_LEVELS.join(', '),
    ...(guess !== undefined && { fix: `did you mean ${guess}?` }),
  };
  return [{ type: AUDIT.badLevel, path: [...path, 'level'], details }];
}

function validateStage(stages: readonly string[] | undefined, path: Path): readonly Diagnostic<PolicyPlace>[] {
  return (stages ?? []).flatMap((stage, i) => {
    if ((AUDIT_STAGES as readonly string[]).includes(stage)) return [];
    const guess = findClosest(stage, AUDIT_STAGES);
    const details = {
      message: 'the stage does not exist',
      given: show(stage),
      allowed: AUDIT_STAGES.join(', '),
      ...(guess !== undefined && { fix: `did you mean ${guess}?` }),
    };
    return [{ type: AUDIT.badStage, path: [...path, i], details }];
  });
}

function validateUrl(url: string, path: Path): readonly Diagnostic<PolicyPlace>[] {
  if (url === '*') return [];
  const problem = (message: string, fix: string): Diagnostic<PolicyPlace> => ({
    type: AUDIT.badUrl,
    path,
    details: { message, given: show(url), fix },
  });
  const resources = resourcePath(url);
  return [
    ...(url.startsWith('/') ? [] : [problem('the path does not begin with a slash', `write ${show(`/${url}`)}`)]),
    ...(url.slice(0, -1).includes('*')
      ? [
          problem(
            'a * is not at the end of the path',
            // For a resource path, the shorter path would be accepted but never match a request.
            resources !== undefined ? asResources(resources) : `write ${show(`${url.slice(0, url.indexOf('*'))}*`)}`,
          ),
        ]
      : []),
  ];
}

function validateResource(entry: AuditResources, minor: number, path: Path): readonly Diagnostic<PolicyPlace>[] {
  const { group = '', resources = [], resourceNames = [] } = entry;
  const problems = validateGroup(group, minor, [...path, 'group']);
  if (resourceNames.length === 0 || resources.length > 0) return problems;
  const details = {
    message: 'resourceNames is set, but the entry lists no resources',
    given: resourceNames.map(show).join(', '),
  };
  return [...problems, { type: AUDIT.namesWithoutResources, path: [...path, 'resourceNames'], details }];
}

function validateGroup(group: string, minor: number, path: Path): readonly Diagnostic<PolicyPlace>[] {
  if (group === '' || (SUBDOMAIN.test(group) && group.length <= LONGEST_GROUP)) return [];
  if (group === '*') {
    if (minor >= ANY_GROUP_SINCE) return [];
    const details = { message: `Kubernetes 1.${minor} does not support the group *`, allowed: '1.36 and later' };
    return [{ type: AUDIT.anyGroup, path, details }];
  }
  const bare = group.split('/')[0]?.toLowerCase() ?? '';
  const details = {
    message: group.includes('/') ? 'the API group includes a version' : 'the group is not a DNS name',
    given: show(group),
    ...(group !== bare && SUBDOMAIN.test(bare) && { fix: `write ${bare}` }),
  };
  return [{ type: AUDIT.badGroup, path, details }];
}

function validateMix(rule: AuditRuleSpec, path: Path): readonly Diagnostic<PolicyPlace>[] {
  const others = (['resources', 'namespaces'] as const).filter((name) => (rule[name] ?? []).length > 0);
  if ((rule.nonResourceURLs ?? []).length === 0 || others.length === 0) return [];
  const details = { message: `the rule has nonResourceURLs, and ${others.join(' and ')}, which cannot be combined` };
  return [{ type: AUDIT.mixedRule, path: [...path, 'nonResourceURLs'], details }];
}
