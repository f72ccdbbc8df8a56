/** What Deckhouse's admission rejects: its real policies, and webhooks that fail closed. */
import type { ApiServer } from '../kubernetes/apiserver';
import { kubectl } from '../kubernetes/kubectl';
import { until } from '../run';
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
