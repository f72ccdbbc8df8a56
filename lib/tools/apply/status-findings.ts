import { isPlain } from '../../core/schema/type-guards';

/** A finding of `status.sh --json`. */
export interface StatusFinding {
  readonly id: string;
  readonly severity: 'note' | 'problem' | 'unknown';
  readonly hosts: readonly string[];
  /** What it is about, such as a path. Null if the ID and the hosts say it all. */
  readonly subject: string | null;
  readonly message: string;
  readonly repair: { readonly runbooks: readonly string[] };
}

/** The findings, most urgent first. Empty if the script failed before it printed them. */
export function parseFindings(json: string): readonly StatusFinding[] {
  try {
    const result: unknown = JSON.parse(json);
    return isPlain(result) && Array.isArray(result.findings) ? (result.findings as StatusFinding[]) : [];
  } catch {
    return [];
  }
}

/** A finding as `status.sh` prints it. */
export function formatFinding(finding: StatusFinding): string {
  return `! ${describeFinding(finding)}`;
}

/** A finding's message, after its hosts. */
export function describeFinding({ hosts, message }: StatusFinding): string {
  return `${hosts.length === 0 ? '' : `${hosts.join(', ')}: `}${message}`;
}
