import type { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { throwIfProblems } from '../../core/errors/diagnostic';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import { copyProps } from '../../core/schema/props';
import { oneOf } from '../../core/schema/schema';
import type { DhctlDocumentProps } from '../dhctl/dhctl-document';
import { DhctlDocument } from '../dhctl/dhctl-document';
import { CLOUD_KINDS, OPEN_CLOUD_TABLES } from '../kinds/dhctl/cloud-configuration';
import type { ClusterConfigurationFields } from '../kinds/dhctl/cluster-configuration';
import { CLUSTER_CONFIGURATION } from '../kinds/dhctl/cluster-configuration';
import type { InitConfigurationFields } from '../kinds/dhctl/init-configuration';
import { INIT_CONFIGURATION } from '../kinds/dhctl/init-configuration';
import type { SSHConfigFields, SSHHostFields } from '../kinds/dhctl/ssh-config';
import { SSH_CONFIG, SSH_HOST } from '../kinds/dhctl/ssh-config';
import type { StaticClusterConfigurationFields } from '../kinds/dhctl/static-cluster-configuration';
import { STATIC_CLUSTER_CONFIGURATION } from '../kinds/dhctl/static-cluster-configuration';
import type { YandexClusterConfigurationFields } from '../kinds/dhctl/yandex-cluster-configuration';
import { YANDEX_CLUSTER_CONFIGURATION } from '../kinds/dhctl/yandex-cluster-configuration';

/** Props of `ClusterConfiguration`. */
export interface ClusterConfigurationProps extends ClusterConfigurationFields, DhctlDocumentProps {}

/**
 * Type, networks and versions of a cluster, for dhctl (`deckhouse.io/v1`). In a running cluster, change this document
 * with `dhctl config edit cluster-configuration`.
 */
export class ClusterConfiguration extends DhctlDocument {
  /** @throws KV12xx for fields that the release does not accept, KV37xx for values that dhctl rejects. */
  public constructor(scope: Construct, id: string, props: ClusterConfigurationProps) {
    super(scope, id, CLUSTER_CONFIGURATION, props);
  }
}

/** Props of `InitConfiguration`. */
export interface InitConfigurationProps extends InitConfigurationFields, DhctlDocumentProps {}

/**
 * How to download Deckhouse when a cluster is created (`deckhouse.io/v1`), for dhctl. Newer releases prefer the
 * settings of the module deckhouse.
 */
export class InitConfiguration extends DhctlDocument {
  /** @throws KV12xx for fields that the release does not accept, KV37xx for values that dhctl rejects. */
  public constructor(scope: Construct, id: string, props: InitConfigurationProps) {
    super(scope, id, INIT_CONFIGURATION, props);
  }
}

/** Props of `StaticClusterConfiguration`. */
export interface StaticClusterConfigurationProps extends StaticClusterConfigurationFields, DhctlDocumentProps {}

/**
 * Networks of existing hosts, for dhctl (`deckhouse.io/v1`). Only for clusters of type Static, and only required if
 * hosts have several networks.
 */
export class StaticClusterConfiguration extends DhctlDocument {
  /** @throws KV12xx for fields that the release does not accept, KV37xx for values that dhctl rejects. */
  public constructor(scope: Construct, id: string, props: StaticClusterConfigurationProps = {}) {
    super(scope, id, STATIC_CLUSTER_CONFIGURATION, props);
  }
}

/** Props of `YandexClusterConfiguration`. */
export interface YandexClusterConfigurationProps extends YandexClusterConfigurationFields, DhctlDocumentProps {}

/** The masters and the network that dhctl creates in Yandex Cloud (`deckhouse.io/v1`). It contains a secret. */
export class YandexClusterConfiguration extends DhctlDocument {
  /**
   * @throws KV12xx for fields that the release does not accept, KV36xx for values that dhctl or the cloud rejects,
   * KV1103 for a string in the program that is not a service account key.
   */
  public constructor(scope: Construct, id: string, props: YandexClusterConfigurationProps) {
    super(scope, id, YANDEX_CLUSTER_CONFIGURATION, props);
  }
}

/** The configuration of any cloud provider, with the fields of its own documentation. */
export interface CloudConfigurationFields {
  /** Its kind, for example `OpenStackClusterConfiguration`. */
  readonly kind: string;
  /** The provider's fields. Each string can be a `SecretValue`. */
  readonly [field: string]: unknown;
}

/** Props of `CloudConfiguration`. */
export interface CloudConfigurationProps extends CloudConfigurationFields, DhctlDocumentProps {}

/**
 * The machines that dhctl creates in any of its clouds (`deckhouse.io/v1`). The number of masters, the zones, the node network
 * and the node groups are checked, and credentials are treated as secrets. All other fields are written as they are.
 */
export class CloudConfiguration extends DhctlDocument {
  /** @throws KV1204 for a kind that is not a cloud configuration, KV12xx for invalid values of the checked fields. */
  public constructor(scope: Construct, id: string, props: CloudConfigurationProps) {
    const path = pathOf(scope, id);
    const { kind } = copyProps(path, props);
    throwIfProblems(path, checkSchema(oneOf(CLOUD_KINDS), kind, 'kind', ANY_TARGET));
    super(scope, id, OPEN_CLOUD_TABLES.find((table) => table.kind === kind) ?? YANDEX_CLUSTER_CONFIGURATION, props);
  }
}

/** Props of `SSHConfig`. */
export interface SSHConfigProps extends SSHConfigFields, DhctlDocumentProps {}

/** Props of `SSHHost`. */
export interface SSHHostProps extends SSHHostFields, DhctlDocumentProps {}

/** How dhctl reaches the hosts (`dhctl.deckhouse.io/v1`), a document of the connection file. */
export class SSHConfig extends DhctlDocument {
  /** @throws KV12xx for fields that the release does not accept. */
  public constructor(scope: Construct, id: string, props: SSHConfigProps) {
    super(scope, id, SSH_CONFIG, props);
  }
}

/** A host that dhctl reaches (`dhctl.deckhouse.io/v1`), a document of the connection file. */
export class SSHHost extends DhctlDocument {
  /** @throws KV12xx for fields that the release does not accept. */
  public constructor(scope: Construct, id: string, props: SSHHostProps) {
    super(scope, id, SSH_HOST, props);
  }
}
