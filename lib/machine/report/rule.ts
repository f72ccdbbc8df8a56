import type { FindingLevel, FindingType } from '../../core/errors/finding-type';
import { defineFinding } from '../../core/errors/finding-type';

/** One rule for configs: its code and upstream's message. */
export interface ReportRule {
  /** The definition of its code. */
  readonly type: FindingType;
  /** Upstream's message. */
  readonly message: string;
  /** Whether only this library detects the problem. Such a finding never fails a transpilation. */
  readonly isNote?: boolean;
}

/** Defines the rules of one source. */
export function defineRules(source: string) {
  return (
    code: string,
    level: FindingLevel,
    message: string,
    explanation: string,
    fix: string,
    more: Pick<FindingType, 'advice'> = {},
  ): ReportRule => ({
    type: defineFinding('machine', {
      code,
      level,
      title: titleOf(message),
      explanation,
      fix,
      source,
      rule: true,
      ...more,
    }),
    message,
  });
}

// A title starts in lower case, unless it starts with a name.
function titleOf(message: string): string {
  return /^[A-Z][a-z]/.test(message) ? message[0]!.toLowerCase() + message.slice(1) : message;
}
