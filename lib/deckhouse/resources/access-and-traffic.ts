import type { Construct } from 'constructs';

import type { ClusterAuthorizationRuleSpec } from '../kinds/cluster-authorization-rule';
import { CLUSTER_AUTHORIZATION_RULE } from '../kinds/cluster-authorization-rule';
import type { GroupSpec } from '../kinds/group';
import { GROUP } from '../kinds/group';
import type { IngressNginxControllerSpec } from '../kinds/ingress-nginx-controller';
import { INGRESS_NGINX_CONTROLLER } from '../kinds/ingress-nginx-controller';
import type { LocalPathProvisionerSpec } from '../kinds/local-path-provisioner';
import { LOCAL_PATH_PROVISIONER } from '../kinds/local-path-provisioner';
import type { NodeUserSpec } from '../kinds/node-user';
import { NODE_USER } from '../kinds/node-user';
import type { UserSpec } from '../kinds/user';
import { USER } from '../kinds/user';
import type { PlatformObjectProps } from './platform-object';
import { PlatformObject } from './platform-object';

/** Props of `User`. */
export interface UserProps extends PlatformObjectProps {
  /** The fields of the user. */
  readonly spec: UserSpec;
}

/**
 * A user who logs in with a password that Deckhouse stores (`deckhouse.io/v1`, cluster-scoped). It contains a secret:
 * only ClusterApp writes it, with mode 0600.
 */
export class User extends PlatformObject {
  /** @throws KV12xx for fields that the release does not accept, KV1103 for a string in the program that is not a bcrypt hash. */
  public constructor(scope: Construct, id: string, props: UserProps) {
    super(scope, id, USER, props);
  }
}

/** Props of `Group`. */
export interface GroupProps extends PlatformObjectProps {
  /** The fields of the group. */
  readonly spec: GroupSpec;
}

/** A group of Deckhouse users (`deckhouse.io/v1alpha1`, cluster-scoped). */
export class Group extends PlatformObject {
  /**
   * @throws KV12xx for fields that the release does not accept.
   */
  public constructor(scope: Construct, id: string, props: GroupProps) {
    super(scope, id, GROUP, props);
  }
}

/** Props of `ClusterAuthorizationRule`. */
export interface ClusterAuthorizationRuleProps extends PlatformObjectProps {
  /** The fields of the rule. */
  readonly spec: ClusterAuthorizationRuleSpec;
}

/** Cluster-wide permissions of users, groups and service accounts (`deckhouse.io/v1`, cluster-scoped). */
export class ClusterAuthorizationRule extends PlatformObject {
  /**
   * @throws KV12xx for fields that the release does not accept.
   */
  public constructor(scope: Construct, id: string, props: ClusterAuthorizationRuleProps) {
    super(scope, id, CLUSTER_AUTHORIZATION_RULE, props);
  }
}

/** Props of `NodeUser`. */
export interface NodeUserProps extends PlatformObjectProps {
  /** The fields of the user. */
  readonly spec: NodeUserSpec;
}

/**
 * An operating system account on the nodes, for SSH (`deckhouse.io/v1`, cluster-scoped). The name of the object is the
 * user name.
 */
export class NodeUser extends PlatformObject {
  /**
   * @throws KV12xx for fields that the release does not accept.
   */
  public constructor(scope: Construct, id: string, props: NodeUserProps) {
    super(scope, id, NODE_USER, props);
  }
}

/** Props of `IngressNginxController`. */
export interface IngressNginxControllerProps extends PlatformObjectProps {
  /** The fields of the controller. */
  readonly spec: IngressNginxControllerSpec;
}

/**
 * An nginx that serves Ingresses (`deckhouse.io/v1`, cluster-scoped).
 */
export class IngressNginxController extends PlatformObject {
  /**
   * @throws KV12xx for fields that the release does not accept.
   */
  public constructor(scope: Construct, id: string, props: IngressNginxControllerProps) {
    super(scope, id, INGRESS_NGINX_CONTROLLER, props);
  }
}

/** Props of `LocalPathProvisioner`. */
export interface LocalPathProvisionerProps extends PlatformObjectProps {
  /** The fields of the provisioner. */
  readonly spec: LocalPathProvisionerSpec;
}

/** Volumes in a folder on each node (`deckhouse.io/v1alpha1`, cluster-scoped), with a StorageClass of the same name. */
export class LocalPathProvisioner extends PlatformObject {
  /**
   * @throws KV12xx for fields that the release does not accept.
   */
  public constructor(scope: Construct, id: string, props: LocalPathProvisionerProps) {
    super(scope, id, LOCAL_PATH_PROVISIONER, props);
  }
}
