kind: ClusterConfiguration
