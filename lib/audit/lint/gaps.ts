import { show } from '../../core/errors/format';
import { resourceMatches } from '../match';
import type { AuditRuleSpec } from '../model';
import type { Lint } from './lint';
import { policyLint } from './lint';

const READS = ['get', 'list'];
const WRITES = ['create', 'update', 'patch', 'delete'];
const EVERYWHERE = '';

const HIDDEN_SECRETS = policyLint(
  {
    code: 'KV4216',
    level: 'warning',
    title: 'requests for Secrets are not logged',
    explanation:
      'A rule of level None excludes them before another rule can log them. After an incident, the first question ' +
      'is who has read a Secret. `namespaces` of a rule says where a request goes, not where it comes from.',
    fix: 'put a rule of level Metadata for secrets before this one',
  },
  ({ rules }, report) => {
    const decided = new Set<string>();
    rules.slice(0, -1).forEach((rule, i) => {
      if (isOfSome(rule)) return;
      const { verbs = [], namespaces = [] } = rule;
      const matched = [...READS, ...WRITES].filter((verb) => verbs.length === 0 || verbs.includes(verb));
      // The empty namespace means cluster-scoped objects, so it never matches a Secret.
      const places = namespaces.length === 0 ? [EVERYWHERE] : namespaces.filter((name) => name !== '');
      const hidden = places.flatMap((place) => {
        const own = matched.filter((verb) => ![EVERYWHERE, place].some((one) => decided.has(`${verb} ${one}`)));
        own.forEach((verb) => decided.add(`${verb} ${place}`));
        const what = kindsOf(own);
        return what === '' ? [] : [{ place, what }];
      });
      const [first] = hidden;
      if (rule.level !== 'None' || first === undefined) return;
      const where = first.place === EVERYWHERE ? '' : ` in the namespace ${show(first.place)}`;
      report(['rules', i, 'level'], { message: `${first.what} of Secrets${where} are not logged`, given: 'None' });
    });
  },
);

/** The kinds of requests (reads, changes) whose verbs are all in this list; empty if there are none. */
function kindsOf(verbs: readonly string[]): string {
  return Object.entries({ reads: READS, changes: WRITES })
    .filter(([, all]) => all.every((verb) => verbs.includes(verb)))
    .map(([kind]) => kind)
    .join(' and ');
}

/** Whether a rule matches only some users or objects, or no Secrets. Omitting those from the log is deliberate. */
function isOfSome(rule: AuditRuleSpec): boolean {
  const { users = [], userGroups = [], nonResourceURLs = [], resources = [] } = rule;
  if (users.length + nonResourceURLs.length > 0) return true;
  if (userGroups.length > 0 && !userGroups.includes('system:authenticated')) return true;
  return (
    resources.length > 0 &&
    !resources.some(
      ({ group = '', resources: patterns = [], resourceNames = [] }) =>
        (group === '' || group === '*') &&
        resourceNames.length === 0 &&
        (patterns.length === 0 || patterns.some((pattern) => resourceMatches(pattern, 'secrets', ''))),
    )
  );
}

const TWICE = policyLint(
  {
    code: 'KV4217',
    level: 'warning',
    title: 'each request is logged twice',
    explanation:
      'Once when it arrives, and once when it is answered. The second entry contains everything from the first ' +
      'one, and the result.',
    fix: 'write `omitStages: [RequestReceived]` for the whole policy',
    source: 'Kubernetes documentation on auditing',
  },
  ({ rules, omitStages = [] }, report) => {
    const isSaid = omitStages.length > 0 || rules.some((rule) => (rule.omitStages ?? []).length > 0);
    const first = rules.findIndex(({ level }) => level !== 'None');
    if (isSaid || first < 0) return;
    report(['rules', first, 'level'], { message: 'no stage is omitted, so each request is logged twice' });
  },
);

/** Lints for requests that are missing from the log or logged twice. */
export const GAP_LINTS: readonly Lint[] = [HIDDEN_SECRETS, TWICE];
