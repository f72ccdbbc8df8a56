import type { Diagnostic } from '../../core/errors/diagnostic';
import { defineFinding } from '../../core/errors/finding-type';
import type { AuditPolicySpec, AuditRuleSpec } from '../model';
import type { PolicyPlace } from '../policy-place';

const NO_REQUEST = defineFinding('audit', {
  code: 'KV4212',
  level: 'warning',
  title: 'no request matches a rule',
  explanation:
    'Nothing that one of its lists names ever occurs in a request. What the rule should log is handled by the rules after it, and ' +
    'what it should hide is logged.',
  fix: 'correct the names in the other warnings about this rule',
  source: 'kube-apiserver, request info',
});

const LISTS = ['users', 'userGroups', 'verbs', 'namespaces', 'nonResourceURLs'] as const;

/**
 * Reports rules that no request matches.
 *
 * @param policy The policy.
 * @param entries The findings of the entry lints. One dead entry among others is harmless, but a list of only dead
 * entries disables the rule.
 */
export function findDeadRules(
  policy: AuditPolicySpec,
  entries: readonly Diagnostic<PolicyPlace>[],
): readonly Diagnostic<PolicyPlace>[] {
  const dead = new Map<number, Set<string>>();
  for (const { path } of entries) {
    const [, rule, ...entry] = path;
    const known = dead.get(Number(rule)) ?? new Set();
    dead.set(Number(rule), known.add(entry.join('.')));
  }
  return [...dead].flatMap(([i, paths]) => {
    const list = deadList(policy.rules[i]!, paths);
    if (list === undefined) return [];
    const details = { message: `no request has any of the ${list} of this rule` };
    return [{ type: NO_REQUEST, path: ['rules', i], details }];
  });
}

/** The first list of a rule in which no entry can match. */
function deadList(rule: AuditRuleSpec, dead: ReadonlySet<string>): string | undefined {
  const plain = LISTS.find((name) => {
    const list = rule[name] ?? [];
    return list.length > 0 && list.every((_, i) => dead.has(`${name}.${i}`));
  });
  if (plain !== undefined) return plain;
  const entries = rule.resources ?? [];
  const isDead = entries.every(({ resources = [] }, i) => {
    const at = `resources.${i}`;
    if (dead.has(`${at}.group`)) return true;
    return resources.length > 0 && resources.every((_, j) => dead.has(`${at}.resources.${j}`));
  });
  return entries.length > 0 && isDead ? 'resources' : undefined;
}
