import type { Diagnostic } from '../../core/errors/diagnostic';
import type { AuditPolicySpec } from '../model';
import type { PolicyPlace } from '../policy-place';
import { BODY_LINTS } from './bodies';
import { findDeadRules } from './dead-rules';
import { GAP_LINTS } from './gaps';
import { NOT_IN_GROUPS, OTHER_LIST } from './identities';
import { KNOWN_LINTS } from './known';
import { runLints } from './lint';
import { NEVER_A_PATH } from './paths';
import { REACH_LINTS, WILDCARD } from './reach';

/** Lints for individual rule entries that no request matches. */
const ENTRY_LINTS = [WILDCARD, ...KNOWN_LINTS, NEVER_A_PATH, OTHER_LIST, NOT_IN_GROUPS];
const OTHER_LINTS = [...BODY_LINTS, ...GAP_LINTS];

/** Runs the lints, which find things that the API server accepts but that are hardly ever intended. */
export function lintPolicy(policy: AuditPolicySpec): readonly Diagnostic<PolicyPlace>[] {
  const entries = runLints(ENTRY_LINTS, policy);
  return [
    ...runLints(REACH_LINTS, policy),
    ...entries,
    ...findDeadRules(policy, entries),
    ...runLints(OTHER_LINTS, policy),
  ];
}
