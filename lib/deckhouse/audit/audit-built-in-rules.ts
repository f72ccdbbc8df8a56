import type { AuditResources } from '../../audit/model';
import { AuditRule } from '../../audit/rule';
import { isKnownTo } from '../../core/schema/availability';
import type { DeckhouseRelease } from '../release';

/** A built-in Deckhouse audit rule. Built-in rules come before the user's rules. */
export interface BuiltInAuditRule {
  /** What the rule covers, for messages. */
  readonly about: string;
  /** First release that has it. */
  readonly since: string;
  /** The rule. */
  readonly rule: AuditRule;
}

const OLDEST = '1.66';
const WRITES = ['create', 'update', 'patch', 'delete'];

const RBAC = 'rbac.authorization.k8s.io';
const core = (...resources: readonly string[]): readonly AuditResources[] => [{ group: '', resources }];

// The built-in rules that are known to affect other rules. Rules for individual ConfigMaps and for Deckhouse's own
// service accounts, whose names change between releases, are omitted: they do not shadow a user's rule. Created on
// first use, because most programs have no custom policy.
let known: readonly BuiltInAuditRule[] | undefined;

const builtInRules = (): readonly BuiltInAuditRule[] => [
  {
    about: 'endpoints and events, not logged',
    since: OLDEST,
    rule: AuditRule.none({ resources: core('endpoints', 'events') }),
  },
  {
    about: 'leases, not logged',
    since: OLDEST,
    rule: AuditRule.none({ resources: [{ group: 'coordination.k8s.io', resources: ['leases'] }] }),
  },
  {
    about: 'checkpoints of the vertical autoscaler, not logged',
    since: OLDEST,
    rule: AuditRule.none({
      resources: [{ group: 'autoscaling.k8s.io', resources: ['verticalpodautoscalercheckpoints'] }],
    }),
  },
  {
    about: 'the namespace d8-upmeter, not logged',
    since: OLDEST,
    rule: AuditRule.none({ namespaces: ['d8-upmeter'] }),
  },
  {
    about: 'creation and deletion of nodes, with bodies',
    since: OLDEST,
    rule: AuditRule.requestResponse({ verbs: ['create', 'delete'], resources: core('nodes') }),
  },
  {
    about: 'logs of Pods, metadata',
    since: '1.77',
    rule: AuditRule.metadata({ resources: core('pods/log') }),
  },
  {
    about: 'changes of Pods, with the request',
    since: OLDEST,
    rule: AuditRule.request({ verbs: WRITES, resources: core('pods') }),
  },
  {
    about: 'changes in kube-system, metadata',
    since: OLDEST,
    rule: AuditRule.metadata({ verbs: WRITES, namespaces: ['kube-system'] }),
  },
  { about: 'every list, metadata', since: OLDEST, rule: AuditRule.metadata({ verbs: ['list'] }) },
  {
    about: 'creation and deletion of service accounts, metadata',
    since: OLDEST,
    rule: AuditRule.metadata({ verbs: ['create', 'delete'], resources: core('serviceaccounts') }),
  },
  {
    about: 'changes of roles, with the request',
    since: OLDEST,
    rule: AuditRule.request({ verbs: WRITES, resources: [{ group: RBAC, resources: ['roles', 'clusterroles'] }] }),
  },
  {
    about: 'changes of cluster role bindings, with the request',
    since: OLDEST,
    rule: AuditRule.request({
      verbs: ['create', 'update', 'delete'],
      resources: [{ group: RBAC, resources: ['clusterrolebindings'] }],
    }),
  },
  {
    about: 'commands in Pods, with the request',
    since: OLDEST,
    rule: AuditRule.request({ resources: core('pods/exec', 'pods/attach', 'pods/ephemeralcontainers') }),
  },
];

/** The known built-in rules of a release, in order. */
export function builtInAuditRules(release: DeckhouseRelease): readonly BuiltInAuditRule[] {
  known ??= builtInRules();
  return known.filter(({ since }) => isKnownTo(release, { since }));
}
