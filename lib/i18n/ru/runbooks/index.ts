import type { RunbookCatalogue } from '../../catalogue';
import { COMMON } from './common';
import { DECKHOUSE } from './deckhouse';
import { ETCD } from './etcd';
import { HOST_STATE } from './host-state';
import { KUBEADM } from './kubeadm';
import { LIBVIRT } from './libvirt';
import { STATUS } from './status';
import { MEMBERS_AND_RENEWAL } from './members-and-renewal';

/** All runbook sentences in Russian. */
export const RU: RunbookCatalogue = {
  ...COMMON,
  ...STATUS,
  ...DECKHOUSE,
  ...KUBEADM,
  ...HOST_STATE,
  ...ETCD,
  ...LIBVIRT,
  ...MEMBERS_AND_RENEWAL,
};
