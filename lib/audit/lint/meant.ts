/** Common wrong verbs, and the verbs that requests actually have. */
export const MEANT_VERBS: Readonly<Record<string, string>> = {
  read: 'write get, list and watch',
  view: 'write get, list and watch',
  write: 'write create, update, patch and delete',
  edit: 'write update and patch',
  modify: 'write update and patch',
  remove: 'write delete and deletecollection',
  post: 'write create',
  put: 'write update',
  exec: 'name pods/exec among the resources, with the verbs create and get',
  attach: 'name pods/attach among the resources, with the verbs create and get',
  'port-forward': 'name pods/portforward among the resources, with the verbs create and get',
  portforward: 'name pods/portforward among the resources, with the verbs create and get',
  proxy: 'name pods/proxy, services/proxy or nodes/proxy among the resources',
  logs: 'name pods/log among the resources, with the verb get',
};

/** Kinds that have no resource of their own, and where their requests go. */
export const MEANT_RESOURCES: Readonly<Record<string, string>> = {
  tokenrequests: 'name serviceaccounts/token of the core group: that is where a TokenRequest goes',
  scales: 'name the subresource scale, such as deployments/scale',
  evictions: 'name pods/eviction of the core group',
};

/** Common wrong group names, and groups that were removed. */
export const MEANT_GROUPS: Readonly<Record<string, string>> = {
  core: "the core group is ''",
  v1: "the core group is ''",
  extensions: 'remove it: its resources are in apps, networking.k8s.io and policy since Kubernetes 1.22',
  metrics: 'write metrics.k8s.io',
};
