import type { RunbookCatalogue } from '../../catalogue';
import { COMMON } from './common';
import { DECKHOUSE } from './deckhouse';
import { ETCD } from './etcd';
import { KUBEADM } from './kubeadm';
import { LIBVIRT } from './libvirt';
import { MEMBERS_AND_RENEWAL } from './members-and-renewal';

/** All runbook sentences in Russian. */
export const RU: RunbookCatalogue = {
  ...COMMON,
  ...DECKHOUSE,
  ...KUBEADM,
  ...ETCD,
  ...LIBVIRT,
  ...MEMBERS_AND_RENEWAL,
};
