/** Kinds that have no namespace. Keys in locks depend on this list, so no kind may leave it. */
export const CLUSTER_SCOPED_KINDS: ReadonlySet<string> = new Set([
  ...['APIService', 'CSIDriver', 'ClusterRole', 'ClusterRoleBinding', 'CustomResourceDefinition', 'DeviceClass'],
  ...['FlowSchema', 'IngressClass', 'MutatingWebhookConfiguration', 'Namespace', 'PersistentVolume', 'PriorityClass'],
  ...['PriorityLevelConfiguration', 'RuntimeClass', 'ServiceCIDR', 'StorageClass', 'ValidatingAdmissionPolicy'],
  ...['ValidatingAdmissionPolicyBinding', 'ValidatingWebhookConfiguration', 'VolumeAttributesClass'],
  // Deckhouse
  ...['ClusterAuthorizationRule', 'IngressNginxController', 'KubeSchedulerWebhookConfiguration'],
  ...['LocalPathProvisioner', 'ModuleConfig', 'NodeGroup', 'NodeGroupConfiguration', 'NodeUser', 'SSHCredentials'],
  ...['StaticInstance', 'YandexInstanceClass'],
]);

/** These have no namespace in Deckhouse, but operators of databases and brokers have namespaced kinds of the same names. */
export const AMBIGUOUS_KINDS: ReadonlySet<string> = new Set(['Group', 'User']);
