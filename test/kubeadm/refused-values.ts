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
];
