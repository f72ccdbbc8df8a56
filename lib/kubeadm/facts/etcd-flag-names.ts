/** An etcd flag, with the first and last etcd 3 minor version that has it, among the versions that kubeadm installs. */
export interface EtcdFlag {
  readonly since: number;
  readonly until: number;
  readonly isSwitch: boolean;
}

// Includes flags that `etcd --help` hides. A conformance test checks them against the binaries.
const NAMES: readonly (readonly [since: number, until: number, isSwitch: boolean, names: string])[] = [
  [
    5,
    5,
    false,
    `experimental-enable-v2v3 proxy proxy-dial-timeout proxy-failure-wait proxy-read-timeout proxy-refresh-interval
    proxy-write-timeout`,
  ],
  [5, 5, true, `enable-v2`],
  [
    5,
    6,
    false,
    `discovery discovery-proxy experimental-bootstrap-defrag-threshold-megabytes experimental-compact-hash-check-time
    experimental-compaction-batch-limit experimental-compaction-sleep-interval experimental-corrupt-check-time
    experimental-distributed-tracing-address experimental-distributed-tracing-instance-id
    experimental-distributed-tracing-sampling-rate experimental-distributed-tracing-service-name
    experimental-downgrade-check-time experimental-snapshot-catchup-entries experimental-warning-apply-duration
    experimental-watch-progress-notify-interval`,
  ],
  [
    5,
    6,
    true,
    `experimental-compact-hash-check-enabled experimental-enable-distributed-tracing
    experimental-enable-lease-checkpoint experimental-enable-lease-checkpoint-persist
    experimental-initial-corrupt-check experimental-memory-mlock experimental-peer-skip-client-san-verification
    experimental-stop-grpc-service-on-defrag experimental-txn-mode-write-with-shared-buffer`,
  ],
  [
    5,
    7,
    false,
    `advertise-client-urls auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention
    backend-batch-interval backend-batch-limit backend-bbolt-freelist-type bcrypt-cost cert-file cipher-suites
    client-cert-allowed-hostname client-cert-file client-crl-file client-key-file cluster-active-size
    cluster-remove-delay cluster-sync-interval config config-file cors data-dir discovery-fallback discovery-srv
    discovery-srv-name election-timeout force grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout
    heartbeat-interval host-whitelist initial-advertise-peer-urls initial-cluster initial-cluster-state
    initial-cluster-token key-file listen-client-http-urls listen-client-urls listen-metrics-urls listen-peer-urls
    log-level log-outputs log-rotation-config-json logger max-concurrent-streams max-request-bytes max-result-buffer
    max-retry-attempts max-snapshots max-txn-ops max-wals metrics name peer-cert-allowed-cn
    peer-cert-allowed-hostname peer-cert-file peer-client-cert-file peer-client-key-file peer-crl-file
    peer-election-timeout peer-heartbeat-interval peer-key-file peer-trusted-ca-file quota-backend-bytes
    raft-read-timeout raft-write-timeout retry-interval self-signed-cert-validity snapshot snapshot-count
    tls-max-version tls-min-version trusted-ca-file v v2-deprecation vv wal-dir`,
  ],
  [
    5,
    7,
    true,
    `auto-tls client-cert-auth enable-grpc-gateway enable-log-rotation enable-pprof force-new-cluster
    initial-election-tick-advance peer-auto-tls peer-client-cert-auth pre-vote socket-reuse-address
    socket-reuse-port strict-reconfig-check unsafe-no-fsync version`,
  ],
  [6, 6, false, `experimental-warning-unary-request-duration`],
  [
    6,
    7,
    false,
    `bootstrap-defrag-threshold-megabytes compact-hash-check-time compaction-batch-limit compaction-sleep-interval
    corrupt-check-time discovery-cacert discovery-cert discovery-dial-timeout discovery-endpoints
    discovery-keepalive-time discovery-keepalive-timeout discovery-key discovery-password discovery-request-timeout
    discovery-token discovery-user distributed-tracing-address distributed-tracing-instance-id
    distributed-tracing-sampling-rate distributed-tracing-service-name downgrade-check-time feature-gates log-format
    max-learners snapshot-catchup-entries warning-apply-duration warning-unary-request-duration
    watch-progress-notify-interval`,
  ],
  [
    6,
    7,
    true,
    `discovery-insecure-skip-tls-verify discovery-insecure-transport enable-distributed-tracing memory-mlock
    peer-skip-client-san-verification`,
  ],
];

/** The etcd flags by name. */
export const ETCD_FLAG_NAMES: ReadonlyMap<string, EtcdFlag> = new Map(
  NAMES.flatMap(([since, until, isSwitch, names]) =>
    names.split(/\s+/).map((name) => [name, { since, until, isSwitch }] as const),
  ),
);
