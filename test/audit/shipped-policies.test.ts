/** Policies of the kinds that vendors ship: people start from them, so that none of them may end in an error. */
import { AuditPolicy } from '../../lib/audit';

/** `CODE` of each error and of each warning. */
function found(text: string): Readonly<Record<string, readonly string[]>> {
  const findings = AuditPolicy.check(text, { kubernetes: '1.36' });
  const codesOf = (level: string): readonly string[] => [
    ...new Set(findings.filter((finding) => finding.level === level).map(({ code }) => code)),
  ];
  return { errors: codesOf('error'), warnings: codesOf('warning') };
}

const policy = (...rules: readonly string[]): string =>
  ['apiVersion: audit.k8s.io/v1', 'kind: Policy', 'rules:', ...rules].join('\n');

it.each([
  [
    'names subresources that the verbs of their rule never come with',
    policy(
      '- { level: None, users: ["system:kube-proxy"], verbs: [watch], resources: [{ group: "", resources: [services, services/status] }] }',
      '- { level: None, users: ["system:apiserver"], verbs: [get], resources: [{ resources: [namespaces, namespaces/finalize] }] }',
      '- { level: Metadata, omitStages: [RequestReceived] }',
    ),
    ['KV4208'],
  ],
  [
    'names groups of former times beside those of today',
    policy(
      '- { level: Metadata, resources: [{ resources: [secrets, configmaps, serviceaccounts/token] }, { group: authentication.k8s.io }] }',
      '- { level: RequestResponse, resources: [{ group: "" }, { group: apps }, { group: extensions }, { group: metrics }] }',
      '- { level: Metadata, omitStages: [RequestReceived] }',
    ),
    ['KV4207'],
  ],
  [
    'logs changes of ConfigMaps with their content, and Secrets without',
    policy(
      '- { level: RequestResponse, resources: [{ resources: [configmaps] }] }',
      '- { level: Metadata, resources: [{ resources: [secrets] }, { group: authentication.k8s.io, resources: [tokenreviews, tokenrequests] }] }',
      '- { level: Request, resources: [{ group: "" }, { group: extensions }] }',
      '- { level: Metadata, omitStages: [RequestReceived] }',
    ),
    ['KV4213', 'KV4206', 'KV4207'],
  ],
])('a policy that %s has warnings', (_, text, warnings) => {
  expect(found(text)).toEqual({ errors: [], warnings });
});

it('a policy with a rule that matches no request gets a separate warning', () => {
  const text = policy(
    '- { level: None, users: ["system:nodes"] }',
    '- { level: Metadata, omitStages: [RequestReceived] }',
  );
  expect(found(text)).toEqual({ errors: [], warnings: ['KV4212', 'KV4215'] });
});
