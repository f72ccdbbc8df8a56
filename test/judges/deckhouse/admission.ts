/** What Deckhouse's admission rejects: its real policies, the rules for NodeGroup updates, and webhooks that fail closed. */
import type { ApiServer } from '../kubernetes/apiserver';
import { kubectl } from '../kubernetes/kubectl';
import { until } from '../run';
import { NODE_GROUP_UPDATE_POLICIES, REJECTIONS } from './node-group-updates';
import { upstream } from './release';

/** A policy rejects it. */
const PROBE = ['create', 'namespace', 'd8-probe', '--dry-run=server'];

/** Loads the admission policies of a release, and waits until they apply. Load the CRDs first. */
export async function loadPolicies(api: ApiServer, folder: string): Promise<void> {
  const admins = ['clusterrolebinding', 'admins', '--clusterrole=cluster-admin', '--group=kubeadm:cluster-admins'];
  for (const args of [admins, ['--filename', upstream('policies', folder)]]) {
    const { accepted, stderr } = await kubectl(api.kubeconfig, ['create', ...args]);
    if (!accepted) throw new Error(stderr);
  }
  await until('the policies are in force', async () => {
    const { stderr } = await kubectl(api.kubeconfigOf('kubernetes-admin'), PROBE);
    return stderr.includes('ValidatingAdmissionPolicy');
  });
  await loadNodeGroupRules(api);
}

/** Loads the rules for NodeGroup updates, and waits until they apply. Load the CRDs first. */
export async function loadNodeGroupRules(api: ApiServer): Promise<void> {
  const staticInstances = { labelSelector: { matchLabels: { probe: 'yes' } } };
  const probe = {
    apiVersion: 'deckhouse.io/v1',
    kind: 'NodeGroup',
    metadata: { name: 'probe' },
    spec: { nodeType: 'Static', staticInstances },
  };
  const must = async (verb: string, items: readonly object[]): Promise<void> => {
    const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    const { accepted, stderr } = await kubectl(api.kubeconfig, [verb, '--filename=-'], list);
    if (!accepted) throw new Error(stderr);
  };
  await must('create', [...NODE_GROUP_UPDATE_POLICIES, probe]);
  const patch = ['patch', 'nodegroup', 'probe', '--type=merge', '--dry-run=server', '--patch'];
  await until('the rules for NodeGroup updates are in force', async () => {
    const { stderr } = await kubectl(api.kubeconfig, [...patch, '{"spec":{"staticInstances":null}}']);
    return stderr.includes(REJECTIONS.selector);
  });
  // Until a policy has read the nodes, it rejects every update.
  await until('the rules know the nodes', async () => {
    const { accepted } = await kubectl(api.kubeconfig, [...patch, '{"spec":{"staticInstances":{"count":1}}}']);
    return accepted;
  });
  await must('delete', [probe]);
}

/** Deckhouse's webhooks while none of their Pods runs. Nothing listens on the port. */
export const DEAD_WEBHOOKS = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: 'webhook-handler' },
  webhooks: [
    {
      name: 'webhook-handler.deckhouse.io',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      failurePolicy: 'Fail',
      clientConfig: { url: 'https://127.0.0.1:1/' },
      rules: [
        {
          apiGroups: ['deckhouse.io'],
          apiVersions: ['*'],
          operations: ['CREATE', 'UPDATE'],
          resources: ['moduleconfigs', 'nodegroups', 'nodeusers', 'sshcredentials', 'staticinstances'],
        },
      ],
    },
  ],
};
