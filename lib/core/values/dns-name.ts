import { CORE } from '../errors/codes';
import { KvorumError, raise } from '../errors/error';
import { show } from '../errors/format';
import { LABEL_PATTERN, SUBDOMAIN_PATTERN } from '../schema/patterns';

/** Names as DNS and Kubernetes accept them (RFC 1123). */
export class DnsName {
  /** Whether a string is a single label: lower-case letters, digits and hyphens, at most 63 characters. */
  public static isLabel(text: unknown): text is string {
    return typeof text === 'string' && LABEL_PATTERN.pattern.test(text);
  }

  /** Whether a string is a DNS name: labels separated by dots, at most 253 characters. */
  public static isSubdomain(text: unknown): text is string {
    const { pattern, maxLength } = SUBDOMAIN_PATTERN;
    return typeof text === 'string' && text.length <= maxLength && pattern.test(text);
  }

  /**
   * Returns the string if it is a label.
   *
   * @throws KV1303 when it is not one.
   */
  public static label(text: string): string {
    return DnsName.isLabel(text) ? text : rejectName(text, LABEL_PATTERN.form);
  }

  /**
   * Returns the string if it is a DNS name.
   *
   * @throws KV1303 when it is not.
   */
  public static subdomain(text: string): string {
    return DnsName.isSubdomain(text)
      ? text
      : rejectName(text, `at most ${SUBDOMAIN_PATTERN.maxLength} ${SUBDOMAIN_PATTERN.form}`);
  }

  private constructor() {
    // Only its static functions are used.
  }
}

function rejectName(text: unknown, allowed: string): never {
  return raise(
    new KvorumError(CORE.badName, undefined, { message: 'the value is not a DNS name', given: show(text), allowed }),
  );
}
