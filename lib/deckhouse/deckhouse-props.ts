import type { AuditPolicy } from '../audit/policy';
import type { AuditLogOptions } from './audit/audit-options';
import type { InstallOptions } from './dhctl/install-options';
import type { Cni } from './modules/cni';
import type { MasterOptions } from './nodes/master-node-group';
import type { DeckhouseRelease } from './release';
import type { InitConfigurationProps } from './resources/dhctl-documents';
import type { CertManagerSettings } from './settings/cert-manager';
import type { ControlPlaneManagerSettings } from './settings/control-plane-manager';
import type { DeckhouseModuleSettings } from './settings/deckhouse';
import type { GlobalModuleSettings } from './settings/global';
import type { NodeManagerSettings } from './settings/node-manager';
import type { UserAuthnSettings } from './settings/user-authn';

/** Props of `Deckhouse`. */
export interface DeckhouseProps {
  /**
   * The release that the cluster runs.
   *
   * @default - the release of the nearest scope that has one, otherwise `DeckhouseRelease.DEFAULT` with a warning
   */
  readonly release?: DeckhouseRelease;
  /**
   * The Pod network. Static clusters need one; in a cloud dhctl chooses it.
   *
   * @default - none
   */
  readonly cni?: Cni;
  /**
   * Settings of Deckhouse itself: release channel, module bundle, log level, updates.
   *
   * @default - none: Deckhouse does not update itself
   */
  readonly deckhouse?: DeckhouseModuleSettings;
  /**
   * Settings of the module global, merged into the defaults of `MultiMasterCluster`.
   *
   * @default - `highAvailability: true` with more than one master, `false` with one
   */
  readonly global?: GlobalModuleSettings;
  /**
   * Settings of the module control-plane-manager, merged into the defaults of `MultiMasterCluster`.
   *
   * @default - built-in audit policy enabled; daily etcd backup enabled, from 1.70
   */
  readonly controlPlaneManager?: ControlPlaneManagerSettings;
  /**
   * The audit policy of the API server, alone or with the options of its log. `{}` means only the built-in rules.
   *
   * @default - the policy of the cluster, otherwise `AuditPolicy.recommended()` after the built-in rules; none if the
   * settings of control-plane-manager contain `auditPolicyEnabled`
   */
  readonly audit?: AuditPolicy | AuditLogOptions;
  /**
   * Settings of the module node-manager.
   *
   * @default - none: no ModuleConfig is written
   */
  readonly nodeManager?: NodeManagerSettings;
  /**
   * Settings of the module user-authn: authentication.
   *
   * @default - none: no ModuleConfig is written
   */
  readonly userAuthn?: UserAuthnSettings;
  /**
   * Settings of the module cert-manager: certificates for Ingresses.
   *
   * @default - none: no ModuleConfig is written
   */
  readonly certManager?: CertManagerSettings;
  /**
   * Options of the NodeGroup `master`.
   *
   * @default - labels, NoSchedule taint, disruptions approved by hand
   */
  readonly masters?: MasterOptions;
  /**
   * The ClusterConfiguration for dhctl, in `kvorum.out/<cluster>/dhctl/config.yml`. The CIDRs cannot be changed later.
   * From 1.78 on, set the networks and the Kubernetes version in `controlPlaneManager` instead.
   *
   * @default - Pods 10.111.0.0/16, Services 10.222.0.0/16, domain cluster.local, Kubernetes version Automatic; none of these if
   * `controlPlaneManager.network` is set
   */
  readonly install?: InstallOptions;
  /**
   * How dhctl reaches the registry.
   *
   * @default - the public registry of the Community Edition, unless `deckhouse.registry` is set
   */
  readonly init?: InitConfigurationProps;
  /**
   * The label that host groups use to select their StaticInstances. Its value is the name of the group. A selector
   * cannot be changed later: for a running cluster, set the label that it uses.
   *
   * @default 'node-group'
   */
  readonly selectorLabel?: string;
  /**
   * Name of the SSHCredentials with which the cluster reaches its hosts. Separate credentials are named `NAME-GROUP`
   * for a group and `HOST.NAME` for a host.
   *
   * @default 'static-nodes'
   */
  readonly credentialsName?: string;
  /**
   * Name of SSHCredentials that already exist in the cluster. StaticInstances refer to them unless their host or group
   * has its own `ssh`, so the program needs no key. `ssh` of all hosts is then used by dhctl only.
   *
   * @default - the credentials are created from `ssh` of the hosts
   */
  readonly existingCredentials?: string;
  /**
   * The networks through which nodes reach each other, if hosts have several. For static clusters.
   *
   * @default - none: each host has one
   */
  readonly internalNetworkCIDRs?: readonly string[];
}
