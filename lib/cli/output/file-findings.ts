import type { AuditFinding } from '../../audit/finding';
import { KvorumError } from '../../core/errors/error';
import { UsageError } from '../../tools/system/errors';

/** The reasons that `--acknowledge` gives, by code. */
export function reasonsOf(given: readonly string[]): Readonly<Record<string, string>> {
  const pairs = given.map((text) => {
    const [, code = '', reason = ''] = /^([^=]*)=(.*)$/s.exec(text) ?? [];
    if (reason === '')
      throw new UsageError(`--acknowledge requires a code and a reason, such as KV4211=REASON: ${text}`);
    return [code, reason] as const;
  });
  return Object.fromEntries(pairs);
}

/** Reports problems that are found before any file is read as option errors: a bad version or request. */
export function checkOptions<T>(check: () => T): T {
  try {
    return check();
  } catch (e) {
    throw KvorumError.isKvorumError(e) ? new UsageError(e.message) : e;
  }
}

/** A finding as `--json` prints it. */
export function findingJson({ type, details, position }: AuditFinding): object {
  const { code, level, fix } = type;
  return { code, level, ...(fix !== undefined && { fix }), ...details, ...position };
}
