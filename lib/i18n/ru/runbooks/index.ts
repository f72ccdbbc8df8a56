import type { RunbookCatalogue } from '../../catalogue';
import { COMMON } from './common';
import { DECKHOUSE } from './deckhouse';
import { ETCD } from './etcd';
import { HARDENING } from './hardening';
import { KUBEADM } from './kubeadm';
import { LIBVIRT } from './libvirt';

/** All runbook sentences in Russian. */
export const RU: RunbookCatalogue = {
  ...COMMON,
  ...DECKHOUSE,
  ...KUBEADM,
  ...HARDENING,
  ...ETCD,
  ...LIBVIRT,
};
