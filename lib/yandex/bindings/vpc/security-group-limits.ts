import type { Construct } from 'constructs';

import { Findings } from '../../../core/errors/findings';
import { isPlain } from '../../../core/schema/type-guards';
import { CLOUD } from '../../codes';

/** The maximum number of rules in a group, and of networks in a rule. */
const MOST = 50;

/** Reports at synth if a group has too many rules. */
export function checkRuleCount(group: Construct, count: () => number): void {
  checkCount(group, 'the group has too many rules', count);
}

/**
 * Reports at synth if a rule has too many networks.
 *
 * @param rule The rendered rule, with names in snake case.
 */
export function checkNetworkCount(scope: Construct, rule: unknown): void {
  if (!isPlain(rule)) return;
  const { v4_cidr_blocks: v4 = [], v6_cidr_blocks: v6 = [] } = rule;
  checkCount(scope, 'a rule has too many networks', () => [v4, v6].flat().length);
}

function checkCount(scope: Construct, message: string, count: () => number): void {
  Findings.of(scope).addCheck(() =>
    count() > MOST
      ? [{ type: CLOUD.manyRules, scope, details: { message, given: `${count()}`, allowed: `at most ${MOST}` } }]
      : [],
  );
}
