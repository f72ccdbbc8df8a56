export { ComputeDisk } from './bindings/compute/compute-disk';
export type {
  ComputeDiskConfig,
  ComputeDiskDiskPlacementPolicy,
  ComputeDiskHardwareGeneration,
  ComputeDiskHardwareGenerationLegacyFeatures,
} from './bindings/compute/compute-disk';
export type {
  ComputeInstanceBootDisk,
  ComputeInstanceBootDiskInitializeParams,
  ComputeInstanceFilesystem,
  ComputeInstanceLocalDisk,
  ComputeInstanceSecondaryDisk,
  DiskMode,
} from './bindings/compute/compute-instance-disks';
export type {
  ComputeInstanceNetworkInterface,
  ComputeInstanceNetworkInterfaceDnsRecord,
  ComputeInstanceNetworkInterfaceList,
  ComputeInstanceNetworkInterfaceOutputReference,
} from './bindings/compute/compute-instance-network';
export { ComputeInstance } from './bindings/compute/compute-instance';
export type { ComputeInstanceConfig } from './bindings/compute/compute-instance';
export type {
  ComputeInstanceMetadataOptions,
  ComputeInstancePlacementPolicy,
  ComputeInstancePlacementPolicyHostAffinityRules,
  ComputeInstanceResources,
  ComputeInstanceSchedulingPolicy,
} from './bindings/compute/compute-instance-parts';
export { ComputePlacementGroup } from './bindings/compute/compute-placement-group';
export type { ComputePlacementGroupConfig } from './bindings/compute/compute-placement-group';
export { ComputeSnapshotSchedule } from './bindings/compute/compute-snapshot-schedule';
export type {
  ComputeSnapshotScheduleConfig,
  ComputeSnapshotScheduleSchedulePolicy,
  ComputeSnapshotScheduleSnapshotSpec,
} from './bindings/compute/compute-snapshot-schedule';
export { DataYandexClientConfig } from './bindings/data-yandex-client-config';
export type { DataYandexClientConfigConfig } from './bindings/data-yandex-client-config';
export { DataYandexComputeImage } from './bindings/compute/data-yandex-compute-image';
export type { DataYandexComputeImageConfig } from './bindings/compute/data-yandex-compute-image';
export { DataYandexDnsZone } from './bindings/data-yandex-dns-zone';
export type { DataYandexDnsZoneConfig } from './bindings/data-yandex-dns-zone';
export { DataYandexVpcNetwork } from './bindings/vpc/data-yandex-vpc-network';
export type { DataYandexVpcNetworkConfig } from './bindings/vpc/data-yandex-vpc-network';
export { DataYandexVpcSecurityGroup } from './bindings/vpc/data-yandex-vpc-security-group';
export type { DataYandexVpcSecurityGroupConfig } from './bindings/vpc/data-yandex-vpc-security-group';
export { DataYandexVpcSubnet } from './bindings/vpc/data-yandex-vpc-subnet';
export type { DataYandexVpcSubnetConfig } from './bindings/vpc/data-yandex-vpc-subnet';
export { DnsRecordset } from './bindings/dns-recordset';
export type { DnsRecordsetConfig } from './bindings/dns-recordset';
export { DnsZone } from './bindings/dns-zone';
export type { DnsZoneConfig } from './bindings/dns-zone';
export { IamServiceAccount } from './bindings/iam-service-account';
export type { IamServiceAccountConfig } from './bindings/iam-service-account';
export { KmsSymmetricKey } from './bindings/kms-symmetric-key';
export type { KmsSymmetricKeyConfig } from './bindings/kms-symmetric-key';
export { LbNetworkLoadBalancer } from './bindings/lb-network-load-balancer';
export type {
  IpVersion,
  LbNetworkLoadBalancerAttachedTargetGroup,
  LbNetworkLoadBalancerAttachedTargetGroupHealthcheck,
  LbNetworkLoadBalancerAttachedTargetGroupHealthcheckHttpOptions,
  LbNetworkLoadBalancerAttachedTargetGroupHealthcheckTcpOptions,
  LbNetworkLoadBalancerConfig,
  LbNetworkLoadBalancerListener,
  LbNetworkLoadBalancerListenerExternalAddressSpec,
  LbNetworkLoadBalancerListenerInternalAddressSpec,
} from './bindings/lb-network-load-balancer';
export { LbTargetGroup } from './bindings/lb-target-group';
export type { LbTargetGroupConfig, LbTargetGroupTarget } from './bindings/lb-target-group';
export { YandexResource, YandexDataSource } from './bindings/resource';
export { ResourcemanagerFolderIamMember } from './bindings/resourcemanager-folder-iam-member';
export type { ResourcemanagerFolderIamMemberConfig } from './bindings/resourcemanager-folder-iam-member';
export type { CommonConfig, ExistingConfig } from './bindings/terms';
export type { Timeouts } from '../terraform/fields';
export { CheckedDataSource, CheckedResource } from '../terraform/resource';
export { TerraformExpression } from '../terraform/terraform-expression';
export { VpcAddress } from './bindings/vpc/vpc-address';
export type {
  VpcAddressConfig,
  VpcAddressDnsRecord,
  VpcAddressExternalIpv4Address,
  VpcAddressExternalIpv4AddressOutputReference,
} from './bindings/vpc/vpc-address';
export { VpcGateway } from './bindings/vpc/vpc-gateway';
export type { VpcGatewayConfig, VpcGatewaySharedEgressGateway } from './bindings/vpc/vpc-gateway';
export { VpcNetwork } from './bindings/vpc/vpc-network';
export type { VpcNetworkConfig } from './bindings/vpc/vpc-network';
export { VpcRouteTable } from './bindings/vpc/vpc-route-table';
export type { VpcRouteTableConfig, VpcRouteTableStaticRoute } from './bindings/vpc/vpc-route-table';
export { VpcSecurityGroupRule } from './bindings/vpc/vpc-security-group-rule';
export type { VpcSecurityGroupRuleConfig } from './bindings/vpc/vpc-security-group-rule';
export { VpcSecurityGroup } from './bindings/vpc/vpc-security-group';
export type { VpcSecurityGroupConfig, VpcSecurityGroupIngress } from './bindings/vpc/vpc-security-group';
export type {
  SecurityRulePredefinedTarget,
  SecurityRuleProtocol,
  VpcSecurityRule,
} from './bindings/vpc/vpc-security-rule';
export { VpcSubnet } from './bindings/vpc/vpc-subnet';
export type { VpcSubnetConfig, VpcSubnetDhcpOptions } from './bindings/vpc/vpc-subnet';
export { YandexProvider } from './bindings/yandex-provider';
export type { YandexProviderConfig } from './bindings/yandex-provider';
export type { YandexDisk } from './facts/disks';
export type { YandexCoreFraction, YandexGpuPlatform, YandexPlatform } from './facts/platforms';
export type { YandexZone } from './facts/zones';
export { ApiLoadBalancer } from './network/api-load-balancer';
export type { ApiLoadBalancerProps, BalancedMaster, InternalAddress } from './network/api-load-balancer';
export { ClusterSecurityGroup } from './network/cluster-security-group';
export type { MachineDisk, MasterInstanceProps, YandexMachineProps, YandexSavings } from './machine-props';
export { MasterInstance } from './master-instance';
export { RetiredMasterInstance } from './retired-master-instance';
export type { RetiredMasterInstanceProps } from './retired-master-instance';
export { SecurityGroups } from './network/security-groups';
export type { SecurityGroupsProps } from './network/security-groups';
export { SecurityRuleTarget } from './network/security-rule';
export type { SecurityRule } from './network/security-rule';
export { WorkerInstance } from './worker-instance';
export type { WorkerInstanceProps } from './worker-instance';
export { YandexCloud } from './yandex-cloud';
export type {
  YandexCloudProps,
  YandexClusterNetwork,
  YandexMachines,
  YandexMasters,
  YandexWorkers,
} from './yandex-cloud-props';
export type { YandexCloudSettings, YandexMachineSettings } from './yandex-cloud-settings';
export { YandexNetwork } from './network/yandex-network';
export type { ExistingNetwork, ExistingSubnet, IYandexNetwork, YandexNetworkProps } from './network/yandex-network';
export { YandexSubnet } from './network/yandex-subnet';
export type { YandexQuotas } from './facts/quotas';
export type { YandexBalancedPort, YandexWorkersBalancer } from './network/workers-balancer';
