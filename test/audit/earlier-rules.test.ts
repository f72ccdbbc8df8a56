import * as fc from 'fast-check';

import { firstCovering } from '../../lib/audit/lint/earlier-rules';
import { resourceMatches } from '../../lib/audit/match';
import type { AuditResources, AuditRuleProps, AuditRuleSpec } from '../../lib/audit/model';
import { AuditPolicy } from '../../lib/audit/policy';
import { runs } from '../support/seed';
import { growth } from '../support/work';

/** The definition, without any index: whether a rule is about all requests of another one. */
function covers(wide: AuditRuleProps, narrow: AuditRuleProps): boolean {
  const { namespaces = [], resources = [], nonResourceURLs: patterns = [] } = wide;
  const { namespaces: own = [], resources: entries = [], nonResourceURLs: paths = [] } = narrow;
  if (!(['users', 'userGroups', 'verbs'] as const).every((list) => allows(wide[list], narrow[list]))) return false;
  if (namespaces.length + resources.length > 0) {
    if (own.length + entries.length === 0 || !allows(namespaces, own)) return false;
    return resources.length === 0 || (entries.length > 0 && entries.every((entry) => coversEntry(resources, entry)));
  }
  const isIn = (path: string) => (pattern: string) =>
    pattern === '*' ||
    pattern === path ||
    (pattern.endsWith('*') && path !== '*' && path.startsWith(pattern.slice(0, -1)));
  return patterns.length === 0 || (paths.length > 0 && paths.every((path) => patterns.some(isIn(path))));
}

function allows(wide: readonly string[] = [], narrow: readonly string[] = []): boolean {
  return wide.length === 0 || (narrow.length > 0 && narrow.every((name) => wide.includes(name)));
}

function coversEntry(wide: readonly AuditResources[], narrow: AuditResources): boolean {
  const candidates = wide.filter(({ group = '' }) => group === '*' || group === (narrow.group ?? ''));
  const patterns = narrow.resources?.length ? narrow.resources : ['*'];
  return (
    candidates.some(({ resources = [] }) => resources.length === 0) ||
    patterns.every((pattern) =>
      candidates.some(
        ({ resources = [], resourceNames }) =>
          allows(resourceNames, narrow.resourceNames) && resources.some((own) => coversPattern(own, pattern)),
      ),
    )
  );
}

function coversPattern(wide: string, narrow: string): boolean {
  const [resource = '', subresource = ''] = narrow.split('/');
  if (wide === '*' || wide === narrow) return true;
  return resource !== '*' && subresource !== '*' && resourceMatches(wide, resource, subresource);
}

const names = (...all: readonly string[]): fc.Arbitrary<string[]> => fc.subarray([...all]);
const rule = (users: fc.Arbitrary<string[]>): fc.Arbitrary<AuditRuleSpec> =>
  fc.record(
    {
      level: fc.constant('Metadata' as const),
      users,
      userGroups: names('g', 'h'),
      verbs: names('get', 'list'),
      namespaces: names('', 'x'),
      resources: fc.array(
        fc.record(
          {
            group: fc.constantFrom('', 'apps', '*'),
            resources: names('*', 'pods', 'pods/*', 'pods/log', '*/scale'),
            resourceNames: names('n', 'm'),
          },
          { requiredKeys: [] },
        ),
        { maxLength: 2 },
      ),
      nonResourceURLs: names('*', '/a', '/a*', '/ab', '/ab*'),
    },
    { requiredKeys: ['level'] },
  );

test.each([
  ['few rules', fc.array(rule(names('a', 'b')), { minLength: 2, maxLength: 12 }), 500],
  [
    'many rules, and names that few of them have',
    fc.array(rule(fc.integer({ min: 0, max: 100 }).map((i) => ['a', `u${i}`])), { minLength: 300, maxLength: 400 }),
    5,
  ],
])('the first covering rule matches a brute-force search: %s', async (_, policies, count) => {
  let found = 0;
  await fc.assert(
    fc.property(policies, (rules) => {
      const policy = { rules };
      for (const [i, narrow] of rules.entries()) {
        const expected = rules.slice(0, i).findIndex((wide) => covers(wide, narrow));
        expect(firstCovering(policy, narrow, i)).toBe(expected);
        if (expected >= 0) found += 1;
      }
    }),
    runs(count),
  );
  expect(found).toBeGreaterThan(250);
});

test.each<[string, (i: number) => string]>([
  ['users of the same resource', (i) => `users: [u${i}]\n  resources: [{resources: [pods]}]`],
  ['namespaces of one user', (i) => `users: [a]\n  namespaces: [n${i}]`],
  ['resources of groups', (i) => `resources: [{group: g${i}.io, resources: [r]}]`],
  ['objects', (i) => `resources: [{resources: [pods], resourceNames: [n${i}]}]`],
  ['paths', (i) => `nonResourceURLs: [/${i}/*]`],
  ['names beside a common one', (i) => `users: [a, u${i}]\n  namespaces: [n, n${i % 10}]`],
  ['nothing, all the same', () => 'verbs: [get]'],
  ['things of a wrong type', () => 'users: 1\n  nonResourceURLs: [a]'],
])('ten times the rules make ten times the work: %s', (_, fields) => {
  const check = (size: number): void => {
    const rules = Array.from({ length: size }, (__, i) => `- level: Request\n  ${fields(i)}\n`);
    AuditPolicy.check(`apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n${rules.join('')}`);
  };
  expect(growth(check)).toBeLessThan(11);
});
