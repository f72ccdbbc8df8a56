/** The Secret with the configuration of a cluster's cloud. dhctl creates it in a cloud; a hybrid cluster has it in its manifests. */
export const PROVIDER_SECRET = { namespace: 'kube-system', name: 'd8-provider-cluster-configuration' } as const;
