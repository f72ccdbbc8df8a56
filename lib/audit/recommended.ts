import { isDeepStrictEqual } from 'node:util';

import type { AuditLevel, AuditRuleProps } from './model';
import { AuditRule } from './rule';

// The tests run all checks on these rules, so that programs need not repeat them on every run.
const none = (props: AuditRuleProps): AuditRule => createRule('None', props);
const metadata = (props: AuditRuleProps): AuditRule => createRule('Metadata', props);
const request = (props: AuditRuleProps): AuditRule => createRule('Request', props);

function createRule(level: AuditLevel, props: AuditRuleProps): AuditRule {
  return AuditRule._read({ level, ...props });
}

const WRITES = ['create', 'update', 'patch', 'delete', 'deletecollection'];

const SHELLS = ['pods/exec', 'pods/attach', 'pods/portforward'];
const PROXIES = ['pods/proxy', 'services/proxy', 'nodes/proxy'];
const DEBUG = 'pods/ephemeralcontainers';

const entering = (resources: readonly string[]): AuditRule => request({ resources: [{ group: '', resources }] });

/**
 * Replaces the recommended rules in a list with those of kvorum 0.5.0, which logged the bodies of debug containers. A
 * running cluster has these until its API servers are restarted.
 */
export function withFormerRecommendation(rules: readonly AuditRule[]): readonly AuditRule[] {
  const { spec } = entering([...SHELLS, ...PROXIES]);
  return rules.map((rule) => (isDeepStrictEqual(rule.spec, spec) ? entering([...SHELLS, DEBUG, ...PROXIES]) : rule));
}

/**
 * Rules to start with. Bodies that hold secrets are not logged.
 *
 * On kubeadm they are the whole policy; on Deckhouse they come after the built-in rules.
 */
export const recommendedRules = (): readonly AuditRule[] => [
  // Probes and discovery come every few seconds from everywhere, and do not change anything.
  none({
    nonResourceURLs: ['/healthz*', '/livez*', '/readyz*', '/version', '/openapi*', '/api*'],
    verbs: ['get'],
  }),

  // Events are a separate log, and each lease is renewed every two seconds by its holder.
  none({
    resources: [
      { group: '', resources: ['events'] },
      { group: 'events.k8s.io', resources: ['events'] },
      { group: 'coordination.k8s.io', resources: ['leases'] },
    ],
  }),

  // The log must show who reads or changes a secret, but not its content.
  metadata({
    resources: [
      { group: '', resources: ['secrets', 'serviceaccounts/token'] },
      { group: 'authentication.k8s.io', resources: ['tokenreviews'] },
    ],
  }),

  // Nodes and the control plane read all the time, and are meant to.
  none({ userGroups: ['system:nodes'], verbs: ['get', 'list', 'watch'] }),
  none({
    users: [
      'system:apiserver',
      'system:kube-controller-manager',
      'system:kube-scheduler',
      'system:kube-proxy',
      'system:serviceaccount:kube-system:kube-proxy',
    ],
    verbs: ['get', 'list', 'watch'],
  }),

  // Requests that enter a container or bypass the API: the user then acts with another identity's permissions.
  // Debug containers are left to the last rule: their body has environment variables, and may be the whole Pod.
  entering([...SHELLS, ...PROXIES]),

  // Permissions and admission: an investigation needs the new state.
  request({
    verbs: WRITES,
    resources: [
      { group: 'rbac.authorization.k8s.io' },
      { group: 'admissionregistration.k8s.io' },
      { group: 'certificates.k8s.io' },
      { group: 'apiregistration.k8s.io' },
    ],
  }),

  // Anonymous requests, including reads, are unexpected in most clusters.
  metadata({ userGroups: ['system:unauthenticated'] }),

  // Every other change: who, what and when. No bodies, because workloads and ConfigMaps may contain passwords.
  metadata({ verbs: WRITES }),

  // Other reads are most of the load. No rule matches them, so they are not logged.
];
