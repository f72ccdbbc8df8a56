import { BashSource } from '../../../core/output/bash-source';
import source from './etcd-guard.sh';

/** The kubeadm patch that keeps an etcd without data from starting a new cluster. No machine config has it: it would break `kubeadm init`. */
export const ETCD_PATCH = '/etc/kvorum/patches/etcd-existing+json.json';

/** Code for a master that writes the patch. */
export const WRITE_ETCD_PATCH = new BashSource(source).body('write_patch', { patch: ETCD_PATCH });
