import type { AnySchema, ObjectSchema } from '../../core/schema/schema';
import { decimal, flag, integer, jsonObject, list, map, oneOf, text } from '../../core/schema/schema';
import { GO_DURATION_FORM } from '../../core/values/duration';

const QUANTITY = text({
  pattern: /^\d+(?:\.\d+)?(?:[mkMGTPE]|[KMGTPE]i|e\d+)?$/,
  form: 'a quantity, for example 500m or 1Gi',
});

/** The fields of kubelet.config.k8s.io/v1beta1, by type. The kubelet only logs unknown fields. */
const FIELDS: readonly (readonly [AnySchema, names: string])[] = [
  [QUANTITY, `containerLogMaxSize`],
  [decimal(), `memoryThrottlingFactor`],
  [
    flag(),
    `cgroupsPerQOS cpuCFSQuota enableContentionProfiling enableControllerAttachDetach enableDebugFlagsHandler
    enableDebuggingHandlers enableProfilingHandler enableServer enableSystemLogHandler enableSystemLogQuery
    failCgroupV1 failSwapOn kernelMemcgNotification localStorageCapacityIsolation makeIPTablesUtilChains
    mergeDefaultEvictionSettings protectKernelDefaults registerNode rotateCertificates runOnce seccompDefault
    serializeImagePulls serverTLSBootstrap singleProcessOOMKill`,
  ],
  [integer(), `evictionMaxPodGracePeriod nodeStatusMaxImages oomScoreAdj podPidsLimit`],
  [
    integer({ min: 0 }),
    `containerLogMaxFiles containerLogMaxWorkers eventBurst eventRecordQPS healthzPort iptablesDropBit
    iptablesMasqueradeBit kubeAPIBurst kubeAPIQPS maxOpenFiles maxParallelImagePulls maxPods
    nodeLeaseDurationSeconds podsPerCore port readOnlyPort registryBurst registryPullQPS`,
  ],
  [integer({ min: 0, max: 100 }), `imageGCHighThresholdPercent imageGCLowThresholdPercent`],
  [
    jsonObject(),
    `authentication authorization crashLoopBackOff logging memorySwap staticPodURLHeader tracing userNamespaces`,
  ],
  [list(integer()), `tlsCurvePreferences`],
  [list(jsonObject()), `registerWithTaints reservedMemory shutdownGracePeriodByPodPriority`],
  [
    list(text()),
    `allowedUnsafeSysctls clusterDNS enforceNodeAllocatable preloadedImagesVerificationAllowlist tlsCipherSuites`,
  ],
  [map(QUANTITY), `kubeReserved systemReserved`],
  [map(flag()), `featureGates`],
  [
    map(text()),
    `cpuManagerPolicyOptions defaultPodSysctls evictionHard evictionMinimumReclaim evictionSoft
    evictionSoftGracePeriod qosReserved topologyManagerPolicyOptions`,
  ],
  [oneOf(['none', 'static']), `cpuManagerPolicy`],
  [
    text(),
    `address cgroupDriver cgroupRoot clusterDomain configMapAndSecretChangeDetectionStrategy containerRuntimeEndpoint
    contentType hairpinMode healthzBindAddress imagePullCredentialsVerificationPolicy imageServiceEndpoint
    kubeReservedCgroup kubeletCgroups memoryManagerPolicy memoryReservationPolicy podCIDR podLogsDir providerID
    reservedSystemCPUs resolvConf showHiddenMetricsForVersion staticPodPath staticPodURL systemCgroups
    systemReservedCgroup tlsCertFile tlsMinVersion tlsPrivateKeyFile topologyManagerPolicy topologyManagerScope
    volumePluginDir`,
  ],
  [
    text(GO_DURATION_FORM),
    `containerLogMonitorInterval cpuCFSQuotaPeriod cpuManagerReconcilePeriod evictionPressureTransitionPeriod
    fileCheckFrequency httpCheckFrequency imageMaximumGCAge imageMinimumGCAge nodeStatusReportFrequency
    nodeStatusUpdateFrequency runtimeRequestTimeout shutdownGracePeriod shutdownGracePeriodCriticalPods
    streamingConnectionIdleTimeout syncFrequency volumeStatsAggPeriod`,
  ],
];

/** The schema of a KubeletConfiguration. */
export const KUBELET_FIELDS: ObjectSchema = {
  type: 'object',
  fields: Object.fromEntries(
    FIELDS.flatMap(([shape, names]) => names.split(/\s+/).map((name) => [name, { shape, required: false }])),
  ),
};

/** The first minor version of each field that was added after 1.31. */
export const KUBELET_FIELDS_SINCE: Readonly<Record<string, number>> = {
  crashLoopBackOff: 32,
  singleProcessOOMKill: 32,
  imagePullCredentialsVerificationPolicy: 33,
  mergeDefaultEvictionSettings: 33,
  preloadedImagesVerificationAllowlist: 33,
  userNamespaces: 33,
  memoryReservationPolicy: 36,
  tlsCurvePreferences: 36,
  defaultPodSysctls: 37,
};
