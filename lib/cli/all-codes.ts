import '../app';
import '../audit';
import '../balancer';
import '../cluster';
import '../core';
import '../deckhouse';
import '../existing';
import '../existing/check/cluster-codes';
import '../kubeadm';
import '../libvirt/codes';
import '../kubeadm/existing/codes';
import '../machine';
import '../operations';
import '../etcd';
import '../topology';
// Only the codes are imported, because the modules themselves load cdktf.
import '../terraform/codes';
import '../yandex/codes';
import type { FindingType } from '../core/errors/finding-type';
import { findingTypes } from '../core/errors/finding-type';

/**
 * Every code, in order. The modules define them when they are loaded.
 *
 * The build (`scripts/bundle.mjs`) stores the result, so that `kvorum explain` needs neither the modules nor their
 * dependencies.
 */
export function allCodes(): readonly FindingType[] {
  return findingTypes();
}
