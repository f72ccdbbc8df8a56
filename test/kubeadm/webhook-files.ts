import type { ApiServerFile } from 'kvorum/kubeadm';

const KUBECONFIG = '/etc/kubernetes/authorization/webhook.yaml';

/** An authorization webhook that is only asked about a user who does not exist, and its kubeconfig. */
export const AUTHORIZATION_FILES: readonly [ApiServerFile, ApiServerFile] = [
  {
    flag: 'authorization-config',
    path: '/etc/kubernetes/authorization/config.yaml',
    content: `apiVersion: apiserver.config.k8s.io/v1
kind: AuthorizationConfiguration
authorizers:
  - { type: Node, name: node }
  - { type: RBAC, name: rbac }
  - type: Webhook
    name: guests
    webhook:
      timeout: 1s
      failurePolicy: NoOpinion
      subjectAccessReviewVersion: v1
      matchConditionSubjectAccessReviewVersion: v1
      matchConditions: [{ expression: "request.user == 'guest'" }]
      connectionInfo: { type: KubeConfigFile, kubeConfigFile: ${KUBECONFIG} }
`,
  },
  {
    path: KUBECONFIG,
    content: `apiVersion: v1
kind: Config
clusters: [{ name: webhook, cluster: { server: 'https://127.0.0.1:9443', certificate-authority: ../pki/ca.crt } }]
contexts: [{ name: webhook, context: { cluster: webhook } }]
current-context: webhook
`,
  },
];
