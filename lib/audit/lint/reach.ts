import { show } from '../../core/errors/format';
import type { AuditPolicySpec, AuditRuleSpec } from '../model';
import { AUDIT_STAGES } from '../model';
import { firstCovering } from './earlier-rules';
import type { Lint } from './lint';
import { policyLint, ruleLint } from './lint';

const DEAD = ruleLint(
  {
    code: 'KV4201',
    level: 'error',
    title: 'a rule is never reached: an earlier one matches all its requests',
    explanation: 'The first matching rule decides.',
    fix: 'move the narrow rule before the wide one, or remove it',
  },
  (rule, report, index, policy) => {
    const earlier = firstCovering(policy, rule, index);
    if (earlier < 0) return;
    const { level } = policy.rules[earlier]!;
    report([], {
      message: `rules[${earlier}], of level ${level}, matches every request of this rule, so this rule is never reached`,
    });
  },
);

const ALL_STAGES = policyLint(
  {
    code: 'KV4202',
    level: 'error',
    title: 'all stages are omitted, so nothing is logged',
    explanation:
      'omitStages of the policy and of the rule add up. For requests that must not be logged write level None.',
    fix: 'write level None for requests that must not be logged, or keep a stage',
  },
  ({ rules, omitStages }, report) => {
    const always = new Set(omitStages);
    rules.forEach((rule, i) => {
      const omitted = new Set([...always, ...(rule.omitStages ?? [])]);
      // A successful request has no stage Panic.
      const isLogged = AUDIT_STAGES.some((stage) => stage !== 'Panic' && !omitted.has(stage));
      if (rule.level === 'None' || isLogged) return;
      report(['rules', i, rule.omitStages === undefined ? 'level' : 'omitStages'], {
        message: 'every stage of a successful request is omitted',
        given: [...omitted].join(', '),
      });
    });
  },
);

const NOTHING = policyLint(
  {
    code: 'KV4203',
    level: 'error',
    title: 'the policy logs nothing',
    explanation:
      'All its rules are of level None, and a request that no rule matches is not logged either. Add a ' +
      'rule at the end.',
    fix: 'add a rule of another level at the end',
  },
  ({ rules }, report) => {
    if (rules.every(({ level }) => level === 'None')) report(['rules'], { message: 'every rule has the level None' });
  },
);

const WILDCARDS = ['users', 'userGroups', 'namespaces', 'verbs'] as const;

/** A lint for individual entries. */
export const WILDCARD: Lint = ruleLint(
  {
    code: 'KV4204',
    level: 'warning',
    title: 'a name contains a * where wildcards are not supported',
    explanation:
      'Only resources, groups (from 1.36) and paths take a *. Names of users, user groups, namespaces and verbs ' +
      'must match exactly. Leave the list out for all.',
    fix: 'leave the list out for all, or name each one',
  },
  (rule, report) => {
    for (const property of WILDCARDS) {
      (rule[property] ?? []).forEach((name, i) => {
        if (name.includes('*'))
          report([property, i], {
            message: `* is not a wildcard in ${property}, so ${show(name)} is compared literally`,
            given: show(name),
          });
      });
    }
  },
);

/** Lints for which requests reach a rule. */
export const REACH_LINTS: readonly Lint[] = [DEAD, ALL_STAGES, NOTHING];

/** Whether the requests in `question` reach the rule at `index`, meaning that no earlier rule covers them. */
export function reaches(policy: AuditPolicySpec, index: number, question: AuditRuleSpec): boolean {
  return firstCovering(policy, question, index) < 0;
}
