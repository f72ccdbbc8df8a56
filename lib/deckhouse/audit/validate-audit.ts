import type { CheckedSource } from '../../audit/check';
import { AUDIT } from '../../audit/codes';
import { WideRule } from '../../audit/lint/covers';
import type { AuditPolicySpec } from '../../audit/model';
import type { PolicyPlace } from '../../audit/policy-place';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { defineFinding } from '../../core/errors/finding-type';
import type { DeckhouseRelease } from '../release';
import { builtInAuditRules } from './audit-built-in-rules';

const HOOK = "Deckhouse's hook of the audit policy";

const NOT_READ = defineFinding('deckhouse', {
  code: 'KV3901',
  level: 'error',
  title: 'Deckhouse rejects the audit policy file',
  explanation:
    'Its hook reads the file strictly: an unknown field or a duplicate key fails it, the queue stops, and the ' +
    'previous policy stays in force.',
  fix: 'remove the unknown field, or one of the two keys',
  source: HOOK,
});

const DROPPED = defineFinding('deckhouse', {
  code: 'KV3902',
  level: 'warning',
  title: 'Deckhouse drops a field of an audit policy',
  explanation: 'It keeps only omitStages and rules.',
  fix: 'set omitManagedFields in the rules',
  source: HOOK,
});

const NO_OUTCOME = defineFinding('deckhouse', {
  code: 'KV3903',
  level: 'warning',
  title: 'omitStages also affects the built-in rules of Deckhouse',
  explanation:
    'omitStages of the policy applies to the built-in rules, too: without ResponseComplete the log does ' +
    'not show how a request ended. ' +
    'Set it in the rules.',
  fix: 'set omitStages in the rules',
  source: HOOK,
});

const TAKEN = defineFinding('deckhouse', {
  code: 'KV3904',
  level: 'warning',
  title: 'a rule is never reached: a built-in rule of Deckhouse matches all its requests',
  explanation: 'The built-in rules come first.',
  fix: 'remove the rule, or switch the built-in rules off and write all rules yourself',
  source: "Deckhouse's documentation of its audit rules",
});

/** Reports fields of a policy that Deckhouse drops, and requests that its built-in rules match first. */
export function validateDeckhouseAudit(
  spec: AuditPolicySpec,
  release: DeckhouseRelease,
  builtInRules: boolean,
): readonly Diagnostic<PolicyPlace>[] {
  const problems: Diagnostic<PolicyPlace>[] = [];
  if (spec.omitManagedFields === true) {
    const details = { message: 'Deckhouse drops omitManagedFields of the policy' };
    problems.push({ type: DROPPED, path: ['omitManagedFields'], details });
  }
  const stage = (spec.omitStages ?? []).indexOf('ResponseComplete');
  if (builtInRules && stage >= 0) {
    const details = { message: 'the built-in rules no longer log how a request ended', given: 'ResponseComplete' };
    problems.push({ type: NO_OUTCOME, path: ['omitStages', stage], details });
  }
  if (!builtInRules) return problems;
  const builtIn = builtInAuditRules(release).map(({ rule, about }) => ({ about, rule: new WideRule(rule.spec) }));
  spec.rules.forEach((rule, i) => {
    const taken = builtIn.find((b) => b.rule.covers(rule));
    if (taken === undefined) return;
    const details = { message: `a built-in rule of ${release.name} matches all its requests: ${taken.about}` };
    problems.push({ type: TAKEN, path: ['rules', i], details });
  });
  return problems;
}

/** Reports the problems that Deckhouse's hook would find in a policy file. */
export function validateDeckhouseFile({ source, spec, ignored }: CheckedSource): readonly Diagnostic<PolicyPlace>[] {
  const refused = ignored
    .filter(({ type }) => type === AUDIT.unknownField || type === AUDIT.repeatedKey)
    .map((problem) => ({ ...problem, type: NOT_READ }));
  const { root } = source;
  const isGiven = root?.type === 'map' && root.entries.some(({ key }) => key === 'metadata');
  if (!isGiven || spec.rules === undefined) return refused;
  return [...refused, { type: DROPPED, path: ['metadata'], details: { message: 'Deckhouse drops the metadata' } }];
}
