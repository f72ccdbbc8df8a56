/** Values, and whether the real programs refuse them. The unit tests ask the library, the conformance tests the programs. */

type Row<T> = readonly [value: T, isRefused: boolean];

export const ETCD_FLAGS: readonly Row<Readonly<Record<string, string>>>[] = [
  [{ 'heartbeat-interval': '500', 'election-timeout': '1000' }, true],
  [{ 'heartbeat-interval': '201' }, true],
  [{ 'heartbeat-interval': '200' }, false],
  [{ 'heartbeat-interval': '100ms' }, true],
  [{ 'heartbeat-interval': '0' }, true],
  [{ 'election-timeout': '50001' }, true],
  [{ 'election-timeout': '50000' }, false],
  [{ 'quota-backend-bytes': '8GB' }, true],
  [{ 'quota-backend-bytes': '8589934592', 'snapshot-count': '5000' }, false],
  [{ 'snapshot-count': '10k' }, true],
  [{ 'auto-compaction-retention': '3d' }, true],
  [{ 'auto-compaction-retention': '72h', 'auto-compaction-mode': 'periodic' }, false],
  [{ 'auto-compaction-mode': 'hourly' }, true],
  [{ 'grpc-keepalive-timeout': '20' }, true],
  [{ 'grpc-keepalive-timeout': '1m0.5s' }, false],
  [{ 'log-level': 'verbose' }, true],
  [{ 'log-format': 'text' }, true],
  [{ 'log-format': 'console', logger: 'zap' }, false],
  [{ logger: 'capnslog' }, true],
  [{ 'enable-pprof': 'yes' }, true],
  [{ 'enable-pprof': 'True' }, false],
  [{ 'listen-metrics-urls': '0.0.0.0:2381' }, true],
  [{ 'listen-metrics-urls': 'http://master01:2381' }, true],
  [{ 'listen-metrics-urls': 'http://127.0.0.1' }, true],
  [{ 'listen-metrics-urls': 'http://127.0.0.1:2381/metrics' }, true],
  [{ 'listen-metrics-urls': 'http://127.0.0.1:2381,http://localhost:2382' }, false],
  [{ 'tls-min-version': 'VersionTLS12' }, true],
  [{ 'tls-min-version': 'TLS1.3' }, false],
  [{ 'tls-min-version': 'TLS1.3', 'tls-max-version': 'TLS1.2' }, true],
  [{ 'tls-min-version': 'TLS1.3', 'cipher-suites': 'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256' }, true],
  [{ 'tls-min-version': 'TLS1.2', 'cipher-suites': 'TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256' }, false],
  [{ 'cipher-suites': 'ECDHE-RSA-AES128-GCM-SHA256' }, true],
];

const OIDC = { 'oidc-issuer-url': 'https://sso.example.org', 'oidc-client-id': 'kubernetes' };

/** Flags of the API server, with the words with which it exits, if it does. */
export const API_SERVER_FLAGS: readonly (readonly [Readonly<Record<string, string>>, refusal: string | undefined])[] = [
  [{ 'oidc-issuer-url': OIDC['oidc-issuer-url'] }, 'oidc-client-id'],
  [{ 'oidc-client-id': 'kubernetes', 'oidc-groups-claim': 'groups' }, 'oidc-issuer-url'],
  [OIDC, undefined],
  [{ 'authorization-mode': 'Node,RBAC,Webhook' }, 'Webhook'],
  [{ 'authorization-mode': 'Node,ABAC' }, 'ABAC'],
  [{ 'authorization-webhook-config-file': '/etc/pki/hook.yaml' }, 'Webhook'],
  [{ 'authorization-mode': 'Node,Webhook', 'authorization-webhook-config-file': '/etc/pki/hook.yaml' }, undefined],
  [{ 'enable-admission-plugins': 'NodeRestriction,EventRateLimit' }, 'EventRateLimit'],
  [{ 'enable-admission-plugins': 'ImagePolicyWebhook' }, 'ImagePolicyWebhook'],
  [{ 'enable-admission-plugins': 'NodeRestriction,AlwaysPullImages' }, undefined],
];

export const SUBNETS: readonly Row<{ readonly serviceSubnet?: string; readonly podSubnet?: string }>[] = [
  [{ serviceSubnet: '172.0.0.0/8' }, true],
  [{ serviceSubnet: '172.0.0.0/11' }, true],
  [{ serviceSubnet: '172.16.0.0/12' }, false],
  [{ serviceSubnet: '172.16.0.0/28' }, false],
  [{ serviceSubnet: '172.16.0.0/29' }, true],
  [{ podSubnet: '172.16.0.0/25' }, true],
  [{ podSubnet: '172.16.0.0/24' }, false],
  [{ podSubnet: '172.0.0.0/8' }, false],
  [{ podSubnet: '172.0.0.0/7' }, true],
];

export const KUBELET_SETTINGS: readonly Row<Readonly<Record<string, unknown>>>[] = [
  [{ enforceNodeAllocatable: ['pods', 'system-reserved'] }, true],
  [{ enforceNodeAllocatable: ['pods', 'system-reserved'], systemReservedCgroup: '/system.slice' }, false],
  [{ enforceNodeAllocatable: ['kube-reserved'], systemReservedCgroup: '/system.slice' }, true],
  [{ cgroupsPerQOS: false }, true],
  [{ cgroupsPerQOS: false, enforceNodeAllocatable: [] }, false],
  [{ systemCgroups: '/system.slice' }, true],
  [{ reservedSystemCPUs: '0', systemReservedCgroup: '/system.slice' }, true],
  [{ imageGCHighThresholdPercent: 80 }, true],
  [{ imageGCHighThresholdPercent: 81 }, false],
  [{ maxParallelImagePulls: 5, serializeImagePulls: true }, true],
  [{ maxParallelImagePulls: 5 }, false],
  [{ shutdownGracePeriodCriticalPods: '10s' }, true],
  [{ shutdownGracePeriodCriticalPods: '10s', shutdownGracePeriod: '1m' }, false],
  [
    { shutdownGracePeriodByPodPriority: [{ priority: 0, shutdownGracePeriodSeconds: 60 }], shutdownGracePeriod: '1m' },
    true,
  ],
  [{ shutdownGracePeriodByPodPriority: [{ priority: 0, shutdownGracePeriodSeconds: 60 }] }, false],
  [{ enforceNodeAllocatable: ['none', 'pods'] }, true],
  [{ enforceNodeAllocatable: ['pod'] }, true],
  [{ enforceNodeAllocatable: ['none'] }, false],
  [{ containerLogMaxFiles: 1 }, true],
  [{ containerLogMaxFiles: 2 }, false],
  [{ memorySwap: { swapBehavior: 'UnlimitedSwap' } }, true],
  [{ memorySwap: { swapBehavior: 'LimitedSwap' } }, false],
  [{ topologyManagerPolicy: 'single-numa' }, true],
  [{ topologyManagerScope: 'Pod' }, true],
  [{ hairpinMode: 'veth' }, true],
  [{ topologyManagerPolicy: 'single-numa-node', topologyManagerScope: 'pod', hairpinMode: 'hairpin-veth' }, false],
];
