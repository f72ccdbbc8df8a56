import type { IConstruct } from 'constructs';

import type { FindingDetails } from '../core/errors/error';
import { joinErrors, KvorumError, raise } from '../core/errors/error';
import type { ClusterOption } from '../roles/cluster-options';
import { OPTION_SERVED_BY } from '../roles/cluster-options';
import { ROLES } from '../roles/codes';
import type { ClusterChoice } from '../roles/roles';

/**
 * Rejects options that the distribution does not support, and incompatible strategies, before anything is created.
 *
 * @throws KV2204, KV2205
 */
export function checkChoice(scope: IConstruct, choice: ClusterChoice): void {
  const errors = [...notServed(choice), ...conflicts(choice)].map(
    ([type, details]) => new KvorumError(type, scope, details),
  );
  if (errors.length > 0) raise(joinErrors(errors));
}

type Problem = readonly [(typeof ROLES)[keyof typeof ROLES], FindingDetails];

function notServed({ distribution, endpoint, audit, etcd, scheduler = [] }: ClusterChoice): readonly Problem[] {
  const given: Readonly<Record<ClusterOption, boolean>> = {
    audit: audit !== undefined,
    endpoint: endpoint !== undefined,
    'etcd.backup': etcd?.backup !== undefined,
    'etcd.external': etcd?.external !== undefined,
    scheduler: scheduler.length > 0,
  };
  const served = distribution.serves;
  return (Object.keys(given) as ClusterOption[])
    .filter((option) => given[option] && !served.includes(option))
    .map((option): Problem => {
      const message = `${distribution.name} does not support the option ${option}`;
      const allowed = served.length === 0 ? 'no options' : served.join(', ');
      const others = OPTION_SERVED_BY[option];
      const fix = `leave ${option} out; ${others.join(' and ')} ${others.length === 1 ? 'supports' : 'support'} it`;
      return [ROLES.notServed, { message, property: option, allowed, fix }];
    });
}

function conflicts(choice: ClusterChoice): readonly Problem[] {
  const strategies = [choice.distribution, choice.infrastructure, choice.endpoint];
  return strategies.flatMap((strategy) =>
    (strategy?.conflicts?.(choice) ?? []).map((details): Problem => [ROLES.conflict, details]),
  );
}
