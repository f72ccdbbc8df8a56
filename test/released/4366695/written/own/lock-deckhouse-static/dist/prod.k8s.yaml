apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: global
spec:
  settings:
    highAvailability: true
  version: 2
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: control-plane-manager
spec:
  enabled: true
  settings:
    apiserver:
      admissionPlugins:
        - AlwaysPullImages
      auditLog:
        output: File
        path: /var/log/audit/kubernetes
      authn:
        oidcCA: |
          -----BEGIN CERTIFICATE-----
          MIIBgDCCASegAwIBAgIUBJwXHm/gMUi3AZ3qEg2jHwnjgBIwCgYIKoZIzj0EAwIw
          FTETMBEGA1UEAwwKZXhhbXBsZS1jYTAgFw0yNjEyMjYwMzQyMDNaGA8yMTI2MTIw
          MjAzNDIwM1owFTETMBEGA1UEAwwKZXhhbXBsZS1jYTBZMBMGByqGSM49AgEGCCqG
          SM49AwEHA0IABHou+1Krm0XRFEjBOtz0ItR7DB0DsaE2ekRlm7AYTX9FNbMHVdsp
          3vcMQkmuDGH5H/hwmjveHbyqVK5ApLDEg+ajUzBRMB0GA1UdDgQWBBTRwXNarI6N
          zPgE3c484cT9S8ANKDAfBgNVHSMEGDAWgBTRwXNarI6NzPgE3c484cT9S8ANKDAP
          BgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0cAMEQCIAOXdcfInlKUSKC8HaTc
          dZmG6ODxSfQdXuszrxMGTM4MAiArF520CKRd1oYiYTpHRpdMMP5zWof5Lx/tFPNp
          ChV4Eg==
          -----END CERTIFICATE-----
        oidcIssuerAddress: 10.0.0.101
        oidcIssuerURL: https://sso.example.org
        webhookCA: |
          -----BEGIN CERTIFICATE-----
          MIIBgDCCASegAwIBAgIUBJwXHm/gMUi3AZ3qEg2jHwnjgBIwCgYIKoZIzj0EAwIw
          FTETMBEGA1UEAwwKZXhhbXBsZS1jYTAgFw0yNjEyMjYwMzQyMDNaGA8yMTI2MTIw
          MjAzNDIwM1owFTETMBEGA1UEAwwKZXhhbXBsZS1jYTBZMBMGByqGSM49AgEGCCqG
          SM49AwEHA0IABHou+1Krm0XRFEjBOtz0ItR7DB0DsaE2ekRlm7AYTX9FNbMHVdsp
          3vcMQkmuDGH5H/hwmjveHbyqVK5ApLDEg+ajUzBRMB0GA1UdDgQWBBTRwXNarI6N
          zPgE3c484cT9S8ANKDAfBgNVHSMEGDAWgBTRwXNarI6NzPgE3c484cT9S8ANKDAP
          BgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0cAMEQCIAOXdcfInlKUSKC8HaTc
          dZmG6ODxSfQdXuszrxMGTM4MAiArF520CKRd1oYiYTpHRpdMMP5zWof5Lx/tFPNp
          ChV4Eg==
          -----END CERTIFICATE-----
        webhookCacheTTL: 5m
        webhookURL: https://authn.example.org
      authz:
        webhookCA: |
          -----BEGIN CERTIFICATE-----
          MIIBgDCCASegAwIBAgIUBJwXHm/gMUi3AZ3qEg2jHwnjgBIwCgYIKoZIzj0EAwIw
          FTETMBEGA1UEAwwKZXhhbXBsZS1jYTAgFw0yNjEyMjYwMzQyMDNaGA8yMTI2MTIw
          MjAzNDIwM1owFTETMBEGA1UEAwwKZXhhbXBsZS1jYTBZMBMGByqGSM49AgEGCCqG
          SM49AwEHA0IABHou+1Krm0XRFEjBOtz0ItR7DB0DsaE2ekRlm7AYTX9FNbMHVdsp
          3vcMQkmuDGH5H/hwmjveHbyqVK5ApLDEg+ajUzBRMB0GA1UdDgQWBBTRwXNarI6N
          zPgE3c484cT9S8ANKDAfBgNVHSMEGDAWgBTRwXNarI6NzPgE3c484cT9S8ANKDAP
          BgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0cAMEQCIAOXdcfInlKUSKC8HaTc
          dZmG6ODxSfQdXuszrxMGTM4MAiArF520CKRd1oYiYTpHRpdMMP5zWof5Lx/tFPNp
          ChV4Eg==
          -----END CERTIFICATE-----
        webhookURL: https://authz.example.org
      basicAuditPolicyEnabled: false
      bindToWildcard: true
      certSANs:
        - api.example.org
        - 10.0.0.100
      encryptionEnabled: true
      serviceAccount:
        additionalAPIAudiences:
          - vault
        additionalAPIIssuers:
          - https://old.example.org
        issuer: https://api.example.org
    enabledFeatureGates:
      - ComponentFlagz
    encryptionAlgorithm: RSA-4096
    etcd:
      backup:
        enabled: true
      maxDbSize: 4294967296
    failedNodePodEvictionTimeoutSeconds: 120
    kubernetesVersion: "1.34"
    nodeMonitorGracePeriodSeconds: 50
    resourcesRequests:
      cpu: 1500m
      memory: 4Gi
  version: 3
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: node-manager
spec:
  enabled: true
  settings:
    instancePrefix: prod
  version: 3
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: cni-flannel
spec:
  enabled: true
  settings:
    podNetworkMode: VXLAN
  version: 1
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: deckhouse
spec:
  enabled: true
  settings:
    bundle: Managed
  version: 1
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: master
spec:
  disruptions:
    approvalMode: Manual
  nodeTemplate:
    labels:
      node-role.kubernetes.io/control-plane: ""
      node-role.kubernetes.io/master: ""
    taints:
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
  nodeType: Static
  staticInstances:
    count: 2
    labelSelector:
      matchLabels:
        node-group: master
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: worker
spec:
  nodeType: Static
  staticInstances:
    count: 1
    labelSelector:
      matchLabels:
        node-group: worker
---
apiVersion: deckhouse.io/v1alpha2
kind: StaticInstance
metadata:
  labels:
    node-group: master
  name: master-1
spec:
  address: 10.0.0.11
  credentialsRef:
    apiVersion: deckhouse.io/v1alpha2
    kind: SSHCredentials
    name: static-nodes
---
apiVersion: deckhouse.io/v1alpha2
kind: StaticInstance
metadata:
  labels:
    node-group: master
  name: master-2
spec:
  address: 10.0.0.12
  credentialsRef:
    apiVersion: deckhouse.io/v1alpha2
    kind: SSHCredentials
    name: static-nodes
---
apiVersion: deckhouse.io/v1alpha2
kind: StaticInstance
metadata:
  labels:
    node-group: worker
  name: worker-0
spec:
  address: 10.0.0.20
  credentialsRef:
    apiVersion: deckhouse.io/v1alpha2
    kind: SSHCredentials
    name: static-nodes
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: tuned
spec:
  cri:
    containerd:
      maxConcurrentDownloads: 5
    type: Containerd
  kubelet:
    containerLogMaxFiles: 6
    containerLogMaxSize: 100Mi
    maxPods: 200
    memorySwap:
      limitedSwap:
        size: 2G
      swapBehavior: LimitedSwap
      swappiness: 10
    resourceReservation:
      mode: Static
      static:
        cpu: 500m
        ephemeralStorage: 2Gi
        memory: 1Gi
    rootDir: /data/kubelet
    seccompDefault: true
    topologyManager:
      enabled: true
      policy: BestEffort
      scope: Pod
  nodeTemplate:
    taints:
      - effect: NoExecute
        key: dedicated
        value: tuned
  nodeType: Static
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: shared
spec:
  cri:
    containerdV2:
      maxConcurrentDownloads: 5
    type: ContainerdV2
  gpu:
    sharing: TimeSlicing
    timeSlicing:
      partitionCount: 8
  nodeType: Static
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: sliced
spec:
  gpu:
    mig:
      customConfigs:
        - index: 0
          slices:
            - count: 2
              profile: 1g.5gb
      partedConfig: custom
    sharing: MIG
  nodeType: Static
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: immutable
spec:
  nodeType: Static
  systemType: Immutable
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: unmanaged
spec:
  cri:
    notManaged:
      criSocketPath: /run/crio/crio.sock
    type: NotManaged
  nodeType: Static
---
apiVersion: deckhouse.io/v1
kind: IngressNginxController
metadata:
  name: nginx
spec:
  hostPort:
    httpPort: 80
    httpsPort: 443
  inlet: HostPort
