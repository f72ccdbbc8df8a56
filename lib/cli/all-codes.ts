import '../app';
import '../audit';
import '../balancer';
import '../cluster';
import '../core';
import '../deckhouse';
import '../existing';
import '../kubeadm';
import '../libvirt/codes';
import '../kubeadm/existing/codes';
import '../machine';
import '../operations';
import '../etcd';
import '../topology';
// The folders themselves load cdktf.
import '../terraform/codes';
import '../yandex/codes';
import type { FindingType } from '../core/errors/finding-type';
import { findingTypes } from '../core/errors/finding-type';

/**
 * Every code, in order. The modules define them while they load.
 *
 * In the package this file is a list that the build has made of it (`scripts/bundle.mjs`): the command needs neither
 * the modules nor what they need.
 */
export function allCodes(): readonly FindingType[] {
  return findingTypes();
}
