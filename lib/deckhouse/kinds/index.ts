import { CLUSTER_AUTHORIZATION_RULE } from './cluster-authorization-rule';
import { OPEN_CLOUD_TABLES } from './dhctl/cloud-configuration';
import { CLUSTER_CONFIGURATION } from './dhctl/cluster-configuration';
import { INIT_CONFIGURATION } from './dhctl/init-configuration';
import { SSH_CONFIG, SSH_HOST } from './dhctl/ssh-config';
import { STATIC_CLUSTER_CONFIGURATION } from './dhctl/static-cluster-configuration';
import { YANDEX_CLUSTER_CONFIGURATION } from './dhctl/yandex-cluster-configuration';
import { GROUP } from './group';
import { INGRESS_NGINX_CONTROLLER } from './ingress-nginx-controller';
import type { KindTable } from './kind';
import { KUBE_SCHEDULER_WEBHOOK_CONFIGURATION } from './kube-scheduler-webhook-configuration';
import { LOCAL_PATH_PROVISIONER } from './local-path-provisioner';
import { MODULE_CONFIG } from './module-config';
import { NODE_GROUP_CONFIGURATION } from './node-group-configuration';
import { NODE_GROUP } from './node-group-spec';
import { NODE_USER } from './node-user';
import { SSH_CREDENTIALS } from './ssh-credentials';
import { STATIC_INSTANCE } from './static-instance';
import { USER } from './user';
import { YANDEX_INSTANCE_CLASS } from './yandex-instance-class';

/** Every kind for which the library has a full schema: cluster objects and dhctl documents. */
export const KINDS: readonly KindTable[] = [
  CLUSTER_AUTHORIZATION_RULE,
  CLUSTER_CONFIGURATION,
  GROUP,
  INGRESS_NGINX_CONTROLLER,
  INIT_CONFIGURATION,
  KUBE_SCHEDULER_WEBHOOK_CONFIGURATION,
  LOCAL_PATH_PROVISIONER,
  MODULE_CONFIG,
  NODE_GROUP,
  NODE_GROUP_CONFIGURATION,
  NODE_USER,
  SSH_CONFIG,
  SSH_CREDENTIALS,
  SSH_HOST,
  STATIC_CLUSTER_CONFIGURATION,
  STATIC_INSTANCE,
  USER,
  YANDEX_CLUSTER_CONFIGURATION,
  YANDEX_INSTANCE_CLASS,
];

/** `KINDS`, plus the kinds that have only a partial schema. */
export const ALL_KINDS: readonly KindTable[] = [...KINDS, ...OPEN_CLOUD_TABLES];

const NAMES: ReadonlySet<string> = new Set(ALL_KINDS.map(({ kind }) => kind));

/** Whether Deckhouse has a kind with this name. Other systems have kinds of the same name in their own API groups. */
export function isDeckhouseKind(kind: string): boolean {
  return NAMES.has(kind);
}
