import type { CodeCatalogue } from '../../catalogue';
import { APP } from './app';
import { AUDIT } from './audit';
import { BALANCER } from './balancer';
import { CLUSTER } from './cluster';
import { CORE } from './core';
import { DECKHOUSE } from './deckhouse';
import { ETCD } from './etcd';
import { EXISTING } from './existing';
import { KUBEADM } from './kubeadm';
import { LIBVIRT } from './libvirt';
import { MACHINE } from './machine';
import { OPERATIONS } from './operations';
import { ROLES } from './roles';
import { SYSTEMD } from './systemd';
import { TOPOLOGY } from './topology';
import { YANDEX } from './yandex';

/** All error codes in Russian. */
export const RUSSIAN_CODES: CodeCatalogue = {
  ...CORE,
  ...APP,
  ...TOPOLOGY,
  ...ROLES,
  ...CLUSTER,
  ...DECKHOUSE,
  ...AUDIT,
  ...ETCD,
  ...MACHINE,
  ...SYSTEMD,
  ...BALANCER,
  ...KUBEADM,
  ...YANDEX,
  ...LIBVIRT,
  ...OPERATIONS,
  ...EXISTING,
};
