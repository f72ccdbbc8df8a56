import { AuditPolicy, AuditRule } from '../../lib/audit';
import type { AuditPolicyOptions, AuditRuleProps } from '../../lib/audit';

/** `CODE property: message` of what a policy's lints say. */
function lints(rules: readonly AuditRule[], options: AuditPolicyOptions = {}): readonly string[] {
  return AuditPolicy.of(rules, { omitStages: ['RequestReceived'], ...options })
    .findings({ kubernetes: '1.36' })
    .map(({ code, details }) => `${code} ${details.property ?? ''}: ${details.message}`);
}
const none = (props?: AuditRuleProps): AuditRule => AuditRule.none(props);
const metadata = (props?: AuditRuleProps): AuditRule => AuditRule.metadata(props);
const request = (props?: AuditRuleProps): AuditRule => AuditRule.request(props);
const requestResponse = (props?: AuditRuleProps): AuditRule => AuditRule.requestResponse(props);
const group = (name: string, ...resources: string[]) => ({ resources: [{ group: name, resources }] });
const core = (...resources: string[]) => group('', ...resources);
const LAST = metadata({ verbs: ['delete'] });
const EXEC = ['pods', 'pods/*'];

describe('unreachable rules', () => {
  it.each([
    ['behind a rule for everything', [metadata(), none({ users: ['a'] })], 'rules[0], of level Metadata'],
    ['behind the same rule', [none({ users: ['a'] }), metadata({ users: ['a'] }), LAST], 'rules[0], of level None'],
    [
      'behind a wider list',
      [none({ verbs: ['get', 'list'] }), metadata({ ...core('secrets'), verbs: ['get'] }), LAST],
      'rules[0]',
    ],
    ['behind a wider pattern', [metadata(core('pods/*')), none(core('pods/log', 'pods'))], 'rules[0]'],
    ['behind any group', [metadata(group('*', '*')), none(core('pods/log'))], 'rules[0]'],
    [
      'behind a wider path',
      [none({ nonResourceURLs: ['/api*'] }), metadata({ nonResourceURLs: ['/apis', '/api/v1*'] }), LAST],
      'rules[0]',
    ],
    [
      'behind namespaces',
      [metadata({ namespaces: ['a', 'b'] }), none({ namespaces: ['a'], ...core('pods') })],
      'rules[0]',
    ],
  ])('%s', (_name, rules, message) => {
    const dead = lints(rules).filter((s) => s.startsWith('KV4201'));
    expect(dead).toEqual([expect.stringContaining(`KV4201 rules[1]: ${message}`)]);
  });

  it.each([
    ['other users', [none({ users: ['a'] }), metadata({ users: ['b'] })]],
    ['a narrow rule before a wide one', [none({ users: ['a'] }), metadata()]],
    ['resources before paths', [metadata(core('*')), none({ nonResourceURLs: ['*'] })]],
    [
      'single objects',
      [none({ resources: [{ group: '', resources: ['secrets'], resourceNames: ['a'] }] }), metadata(core('secrets'))],
    ],
    ['subresources', [none(core('pods')), metadata(core('pods/log', ...EXEC))]],
    ['half of the verbs', [none({ verbs: ['get'] }), metadata({ verbs: ['get', 'list'] })]],
    ['all subresources behind one', [none(core('pods/log')), metadata(core('pods/*'))]],
  ])('not %s', (_name, rules) => {
    expect(lints(rules)).toEqual([]);
  });
});

describe('policies that log nothing', () => {
  it('a rule omits all stages, including those that the policy omits', () => {
    expect(
      lints([metadata({ omitStages: ['ResponseComplete', 'ResponseStarted'] })], { omitStages: ['RequestReceived'] }),
    ).toEqual(['KV4202 rules[0].omitStages: every stage of a successful request is omitted']);
    expect(lints([metadata({ omitStages: ['ResponseStarted'] })], { omitStages: ['RequestReceived'] })).toEqual([]);
    expect(
      lints([none({ users: ['a'], omitStages: ['RequestReceived', 'ResponseStarted', 'ResponseComplete'] }), LAST]),
    ).toEqual([]);
  });

  it('only rules of level None', () => {
    expect(lints([none()])).toEqual(['KV4203 rules: every rule has the level None']);
    expect(lints([none({ users: ['a'] }), metadata()])).toEqual([]);
  });
});

describe('names that match no request', () => {
  it.each([
    [
      'a wildcard',
      metadata({ users: ['system:*'] }),
      'KV4204 rules[0].users[0]: * is not a wildcard in users, so "system:*" is compared literally',
    ],
    [
      'a wildcard for verbs',
      metadata({ verbs: ['*'] }),
      'KV4204 rules[0].verbs[0]: * is not a wildcard in verbs, so "*" is compared literally',
    ],
    [
      'a verb in upper case',
      metadata({ verbs: ['GET'] }),
      'KV4205 rules[0].verbs[0]: no request of this rule can have the verb "GET"',
    ],
    [
      'a verb of RBAC',
      metadata({ verbs: ['impersonate'] }),
      'KV4205 rules[0].verbs[0]: no request of this rule can have the verb "impersonate"',
    ],
    [
      'a method for resources',
      metadata({ ...core('secrets'), verbs: ['post'] }),
      'KV4205 rules[0].verbs[0]: no request of this rule can have the verb "post"',
    ],
    [
      'a verb for paths',
      metadata({ nonResourceURLs: ['*'], verbs: ['list'] }),
      'KV4205 rules[0].verbs[0]: no request of this rule can have the verb "list"',
    ],
    [
      'a kind',
      metadata(core('Pod')),
      'KV4206 rules[0].resources[0].resources[0]: there is no such resource in the core group',
    ],
    [
      'a resource of another group',
      metadata(core('deployments')),
      'KV4206 rules[0].resources[0].resources[0]: there is no such resource in the core group',
    ],
    [
      'a subresource',
      metadata(core('secrets/log')),
      'KV4206 rules[0].resources[0].resources[0]: secrets have no such subresource',
    ],
    [
      'a short group',
      metadata(group('rbac', 'roles')),
      'KV4207 rules[0].resources[0].group: the API group "rbac" does not exist',
    ],
    [
      'the name of the core group',
      metadata(group('core')),
      'KV4207 rules[0].resources[0].group: the API group "core" does not exist',
    ],
    [
      'a verb of another resource',
      metadata({ ...group('authentication.k8s.io', 'tokenreviews'), verbs: ['list'] }),
      'KV4208 rules[0].resources[0].resources[0]: tokenreviews support none of the verbs of this rule',
    ],
    [
      'a resource without namespaces',
      metadata({ ...core('persistentvolumes'), namespaces: ['a'] }),
      'KV4209 rules[0].resources[0].resources[0]: persistentvolumes are cluster-scoped, so a rule with namespaces never matches them',
    ],
    [
      'two wildcards',
      metadata(core('*/*')),
      'KV4206 rules[0].resources[0].resources[0]: no request matches this pattern',
    ],
    [
      'a path of a resource',
      metadata({ nonResourceURLs: ['/api/v1/namespaces/*'] }),
      'KV4214 rules[0].nonResourceURLs[0]: "/api/v1/namespaces/*" is a resource path, which nonResourceURLs never matches',
    ],
    [
      'a path with a query',
      metadata({ nonResourceURLs: ['/healthz?*'] }),
      'KV4214 rules[0].nonResourceURLs[0]: "/healthz?*" never matches, because paths are compared without their query',
    ],
    [
      'a group as a user',
      metadata({ users: ['system:nodes'] }),
      'KV4215 rules[0].users[0]: "system:nodes" is a group, but is listed in users',
    ],
    [
      'half of a user',
      metadata({ users: ['system:node'] }),
      'KV4215 rules[0].users[0]: no user or group is named "system:node"',
    ],
    [
      'the short name of a service account',
      metadata({ users: ['deckhouse'], userGroups: ['system:serviceaccounts'] }),
      'KV4218 rules[0].users[0]: "deckhouse" is in none of the userGroups of this rule',
    ],
    [
      'a service account of another namespace',
      metadata({ users: ['system:serviceaccount:a:ci'], userGroups: ['system:serviceaccounts:b', 'system:nodes'] }),
      'KV4218 rules[0].users[0]',
    ],
    [
      'a user as a group',
      metadata({ userGroups: ['system:serviceaccount:kube-system:cache'] }),
      'KV4215 rules[0].userGroups[0]: "system:serviceaccount:kube-system:cache" is a user, but is listed in userGroups',
    ],
  ])('%s', (_name, rule, message) => {
    const found = lints([rule]);
    expect(found[0]).toContain(message);
    expect(found.slice(1)).toEqual([expect.stringMatching(/^KV4212 rules\[0\]: no request has any of the /)]);
  });

  it.each([
    ['system:serviceaccount:a:ci', ['system:serviceaccounts']],
    ['system:serviceaccount:a:ci', ['system:serviceaccounts:b', 'system:serviceaccounts:a']],
    ['system:node:worker-0', ['system:nodes']],
    ['ann', ['system:serviceaccounts', 'ops']],
  ])('do not include %s, who can be in %j', (user, userGroups) => {
    expect(lints([metadata({ users: [user], userGroups })])).toEqual([]);
  });

  it('do not disable a rule that also has a matching name', () => {
    const policy = AuditPolicy.of(
      [
        metadata({ ...core('services/log', 'services/*', 'services'), verbs: ['get', 'read'] }),
        metadata({ resources: [{ group: 'extensions' }, { group: 'apps' }] }),
        metadata({ users: ['system:masters', 'admin'] }),
        metadata({ nonResourceURLs: ['/api/v1/pods', '/api/v1', '/api*', '/apis/apps/*'] }),
      ],
      { omitStages: ['RequestReceived'] },
    );
    expect(policy.findings().map(({ code, level }) => `${code} ${level}`)).toEqual([
      'KV4205 warning',
      'KV4206 warning',
      'KV4207 warning',
      'KV4214 warning',
      'KV4215 warning',
    ]);
  });

  it.each([
    ['methods for paths', metadata({ nonResourceURLs: ['*'], verbs: ['get', 'post'] })],
    ['both for everything', metadata({ verbs: ['list', 'post'] })],
    ['custom resources', metadata(group('example.com', 'Widget'))],
    ['wildcards of resources', metadata(group('apps', '*', '*/scale', 'deployments/*'))],
    ['the right verb', metadata({ ...core('secrets', 'configmaps'), verbs: ['create'] })],
    ['the empty namespace', metadata({ ...core('persistentvolumes'), namespaces: ['a', ''] })],
    ['namespaces themselves', metadata({ ...core('namespaces'), namespaces: ['a'] })],
  ])('not %s', (_name, rule) => {
    expect(lints([rule])).toEqual([]);
  });

  it('get a suggestion', () => {
    const fixes = AuditPolicy.of([
      metadata({ ...core('Pod', 'deployments', 'ingress', 'secretz', 'pods/exek'), verbs: ['creat'] }),
      metadata(group('rbac')),
      metadata({ ...group('authentication.k8s.io', 'tokenrequests'), verbs: ['read', 'exec'] }),
      metadata({
        nonResourceURLs: ['/apis/apps/v1/namespaces/*', '/api/v1/namespaces/a/pods/b/log', '/livez?verbose'],
      }),
    ])
      .findings()
      .flatMap(({ details }) => details.fix ?? []);
    expect(fixes).toEqual([
      'did you mean create?',
      'write get, list and watch',
      'name pods/exec among the resources, with the verbs create and get',
      'did you mean pods?',
      'did you mean deployments of the group apps?',
      'did you mean ingresses of the group networking.k8s.io?',
      'did you mean secrets?',
      'did you mean pods/exec?',
      'name serviceaccounts/token of the core group: that is where a TokenRequest goes',
      'did you mean rbac.authorization.k8s.io?',
      'name resources in place of their path: group "apps"',
      'name the resource in place of its path: group "", resources ["pods/log"]',
      'write "/livez"',
    ]);
  });
});

describe('secrets in the log', () => {
  it.each([
    ['a rule for everything', request(), 'secrets, tokenreviews'],
    ['responses of everything', requestResponse(), 'secrets, tokenreviews, serviceaccounts/token'],
    ['Secrets', request(core('secrets')), 'secrets'],
    ['Secrets that are read', requestResponse({ ...core('secrets'), verbs: ['get'] }), 'secrets'],
    ['one Secret', request({ resources: [{ resources: ['secrets'], resourceNames: ['a'] }] }), 'secrets'],
    ['tokens that are made', requestResponse(core('serviceaccounts/*', 'serviceaccounts')), 'serviceaccounts/token'],
    ['a namespace', request({ namespaces: ['a'] }), 'secrets'],
  ])('%s', (_name, rule, names) => {
    expect(lints([rule]).filter((finding) => !finding.startsWith('KV4213'))).toEqual([
      expect.stringMatching(`KV4210 rules\\[0\\]\\.level: bodies of ${names} would be logged`),
    ]);
  });

  it('and ConfigMaps, which is a warning', () => {
    const policy = AuditPolicy.of([request(core('configmaps'))], { omitStages: ['RequestReceived'] });
    expect(policy.findings().map(({ code, level }) => `${code} ${level}`)).toEqual(['KV4213 warning']);
  });

  it('not ConfigMaps listed by name', () => {
    const resources = [{ resources: ['configmaps'], resourceNames: ['aws-auth'] }];
    expect(lints([requestResponse({ resources, verbs: ['update', 'patch'] })])).toEqual([]);
  });

  it.each([
    ['reads at Request', [request({ verbs: ['get', 'list', 'delete'] })]],
    [
      'behind a rule for them',
      [
        metadata({ resources: [{ resources: ['secrets', 'configmaps'] }, { group: 'authentication.k8s.io' }] }),
        request(),
      ],
    ],
    ['metadata', [metadata(core('secrets'))]],
    ['paths', [requestResponse({ nonResourceURLs: ['*'] })]],
    ['other resources', [requestResponse(group('apps'))]],
  ])('not %s', (_name, rules) => {
    expect(lints(rules)).toEqual([]);
  });

  it('finds them after a rule that covers only some users', () => {
    expect(
      lints([metadata({ ...core('secrets'), users: ['a'] }), request({ ...core('secrets'), verbs: ['create'] })]),
    ).toHaveLength(1);
  });
});

describe('subresources', () => {
  it('are suggested where they are probably intended', () => {
    expect(lints([metadata(core('pods')), metadata(group('apps'))])).toEqual([
      'KV4211 rules[0].resources[0].resources[0]: no rule logs pods/exec, pods/attach, pods/portforward, pods/ephemeralcontainers',
    ]);
  });

  it.each([
    ['another rule logs them', [metadata(core('pods')), metadata({ verbs: ['create'] })]],
    ['they are there', [metadata(core('pods', 'pods/*'))]],
    ['nothing is logged of the resource', [none(core('pods')), metadata(group('apps'))]],
    ['it has none', [metadata(core('secrets'))]],
  ])('not when %s', (_name, rules) => {
    expect(lints(rules)).toEqual([]);
  });
});

describe('gaps in the log', () => {
  it.each([
    ['reads of everything', none({ verbs: ['get', 'list', 'watch'] }), 'reads'],
    ['everything about Secrets', none(core('secrets')), 'reads and changes'],
    ['all verbs, by an empty list', none({ ...core('secrets'), verbs: [] }), 'reads and changes'],
    ['changes of the core group', none({ ...group(''), verbs: ['create', 'update', 'patch', 'delete'] }), 'changes'],
  ])('Secrets after a rule that hides %s', (_name, rule, what) => {
    expect(lints([rule, LAST])).toEqual([`KV4216 rules[0].level: ${what} of Secrets are not logged`]);
  });

  it.each([
    ['their requests are logged before', [metadata(core('secrets')), none({ verbs: ['get', 'list'] }), LAST]],
    ['it is about some users', [none({ userGroups: ['system:nodes'], verbs: ['get', 'list'] }), LAST]],
    ['it is about one of them', [none({ resources: [{ resources: ['secrets'], resourceNames: ['a'] }] }), LAST]],
    ['it is the last one', [LAST, none()]],
    ['it is about watches', [none({ verbs: ['watch'] }), LAST]],
  ])('not when %s', (_name, rules) => {
    expect(lints(rules)).toEqual([]);
  });

  it('logging each request twice is reported once', () => {
    const twice = 'KV4217 rules[1].level: no stage is omitted, so each request is logged twice';
    expect(lints([none({ users: ['a'] }), LAST, metadata()], { omitStages: [] })).toEqual([twice]);
    expect(lints([metadata({ omitStages: ['RequestReceived'] })], { omitStages: [] })).toEqual([]);
  });
});

describe('Secrets after a rule that does not list them', () => {
  const namespaces = ['kube-system'];

  it.each([
    ['a namespace', [none({ namespaces })], 'reads and changes of Secrets in the namespace "kube-system"'],
    ['the core group of one', [none({ namespaces, ...core(), verbs: ['get', 'list'] })], 'reads of Secrets in the'],
    ['the second of two', [metadata({ namespaces }), none({ namespaces: [...namespaces, 'shop'] })], '"shop"'],
    ['everybody who is logged in', [none({ userGroups: ['system:authenticated'] })], 'changes of Secrets are'],
  ])('%s', (_name, rules, message) => {
    expect(lints([...rules, LAST]).filter((line) => line.startsWith('KV4216'))).toEqual([
      expect.stringContaining(message),
    ]);
  });

  it.each([
    ['they are logged before', [metadata({ namespaces, ...core('secrets') }), none({ namespaces })]],
    ['it is about a user', [none({ namespaces, users: ['a'] })]],
    ['it is about objects outside namespaces', [none({ namespaces: [''] })]],
  ])('not if %s', (_name, rules) => {
    expect(lints([...rules, LAST]).join()).not.toContain('KV4216');
  });
});
