import type { IConstruct } from 'constructs';

import { ClusterApp } from '../app/cluster-app';
import { CORE } from '../core/errors/codes';
import { KvorumError } from '../core/errors/error';
import type { ErrorCollector } from '../core/errors/error-collector';
import { findingType, isAcknowledgeable } from '../core/errors/finding-type';
import { collectFindings } from '../core/errors/findings';
import type { SecretValue } from '../core/secrets/secret-value';
import { inputOf } from '../roles/former-strategies';
import type { ClusterChoice } from '../roles/roles';
import { HostAddress } from '../topology/host-address';
import type { OwnedContext } from './owned-context';

// A refused cluster reports all of its errors in one run, including those that would only appear later.

/**
 * Finds the faults of a distribution whose hosts have been refused.
 *
 * It is bound to masters of which nothing is known. What it says of them and of the endpoint follows from that, and is
 * left out.
 */
export function validateDistribution(context: OwnedContext, choice: ClusterChoice, errors: ErrorCollector): void {
  const { distribution, audit, etcd, scheduler } = choice;
  const hosts = Array.from({ length: context.masters }, (_, i) => {
    return { name: `master-${i}`, role: 'master' as const, address: HostAddress.NONE };
  });
  context.firstMaster = hosts[0];
  try {
    const input = { audit, etcd, scheduler, hosts: { hosts }, endpoint: undefined, infrastructure: undefined };
    distribution.bindDistribution(context, inputOf(distribution, input));
  } catch (e) {
    // A distribution from elsewhere may stumble over such hosts.
    if (!KvorumError.isKvorumError(e)) return;
    for (const problem of e.all) {
      if (!/^(infrastructure|endpoint)\b/.test(problem.property)) errors.add(problem);
    }
  }
}

/**
 * Faults that the synth would find in the parts of a refused cluster that have been made. Advice is left out: the program may
 * accept it later on.
 */
export function validateParts(cluster: IConstruct): readonly KvorumError[] {
  const { root, path } = cluster.node;
  const { errors } = collectFindings(root, [], [root, ...cluster.node.findAll()]);
  return errors.filter((error) => {
    const type = findingType(error.code);
    const isProblem = type !== undefined && type !== CORE.checkFailed && !isAcknowledgeable(type);
    return isProblem && (error.path === path || error.path.startsWith(`${path}/`));
  });
}

/** Faults that the synth would find in the secrets of a cluster: no value, or one of another form. */
export function validateSecrets(scope: IConstruct, secrets: ReadonlySet<SecretValue>): readonly KvorumError[] {
  const { root } = scope.node;
  // Neither tests nor a plain cdk8s.App read secrets.
  if (!(root instanceof ClusterApp) || !root._readsSecrets) return [];
  const found = new Map<string, KvorumError>();
  for (const secret of secrets) {
    try {
      secret._resolve(new Map());
    } catch (e) {
      if (KvorumError.isKvorumError(e)) found.set(e.message, e);
    }
  }
  return [...found.values()];
}
