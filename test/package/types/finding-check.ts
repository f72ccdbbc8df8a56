import type { Finding, FindingCheck, Findings } from 'kvorum';

export const codesOf = (check: FindingCheck): string[] => check().map((finding) => finding.type.code);

export function addChecks(findings: Findings, check: FindingCheck, { type, scope, details }: Finding): void {
  findings.addCheck(check);
  findings.addCheck(() => [{ type, scope, details }]);
  // @ts-expect-error a finding needs a type
  findings.addCheck(() => [{ scope, details }]);
}
