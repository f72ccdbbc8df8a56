import type { IConstruct } from 'constructs';

import { ClusterApp } from '../app/cluster-app';
import { CORE } from '../core/errors/codes';
import { KvorumError } from '../core/errors/error';
import type { ErrorCollector } from '../core/errors/error-collector';
import { findingType, isAcknowledgeable } from '../core/errors/finding-type';
import { collectFindings } from '../core/errors/findings';
import type { SecretValue } from '../core/secrets/secret-value';
import type { ClusterChoice } from '../roles/roles';
import { HostAddress } from '../topology/host-address';
import type { OwnedContext } from './owned-context';

// A rejected cluster reports all of its errors in one run, including those that would only appear later.

/**
 * Finds the problems of a distribution whose hosts were rejected.
 *
 * The distribution is bound to placeholder masters. Errors about these masters or the endpoint are caused by the
 * placeholders, and are omitted.
 */
export function validateDistribution(context: OwnedContext, choice: ClusterChoice, errors: ErrorCollector): void {
  const { distribution, ...options } = choice;
  const hosts = Array.from({ length: context.masters }, (_, i) => {
    return { name: `master-${i}`, role: 'master' as const, address: HostAddress.NONE };
  });
  context.firstMaster = hosts[0];
  try {
    const input = { ...options, hosts: { hosts }, endpoint: undefined, infrastructure: undefined };
    distribution.bindDistribution(context, input);
  } catch (e) {
    // A distribution from another package may crash on such hosts.
    if (!KvorumError.isKvorumError(e)) return;
    for (const problem of e.all) {
      if (!/^(infrastructure|endpoint)\b/.test(problem.property)) errors.add(problem);
    }
  }
}

/**
 * Errors that the synth would find in the already created parts of a rejected cluster. Advice is omitted, because the
 * program may acknowledge it later.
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

/** Errors that the synth would find in the secrets of a cluster: a missing value, or a wrong format. */
export function validateSecrets(scope: IConstruct, secrets: ReadonlySet<SecretValue>): readonly KvorumError[] {
  const { root } = scope.node;
  // Neither tests nor a plain cdk8s.App read secrets.
  if (!(root instanceof ClusterApp) || !root._readsSecretsOf(scope)) return [];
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
