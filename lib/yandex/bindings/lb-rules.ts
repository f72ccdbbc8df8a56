import type { Construct, IConstruct } from 'constructs';

import { isAttached } from '../../core/construct-path';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { Findings } from '../../core/errors/findings';
import { onceFor } from '../../core/once-for';
import { fieldsAt, itemsAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import { RESOURCE } from '../codes';

type Block = Readonly<Record<string, unknown>>;

const TLS_PORTS: readonly unknown[] = [443, 6443, 8443];

/** The load balancers of a program, by the target groups and ports that they use. */
const users = onceFor<IConstruct, Map<string, Construct>>(() => new Map());

/**
 * Reports load balancer settings that the provider accepts but that fail in the cloud. Lazy values are skipped.
 *
 * @param attributes The rendered attributes, with names in snake case.
 */
export function checkBalancer(balancer: Construct, attributes: Block): void {
  const problems = [...validateType(attributes), ...validateCheck(attributes), ...validatePort(balancer, attributes)];
  Findings.of(balancer).addCheck(() => problems.map((one) => ({ ...one, scope: balancer })));
}

function validateType({ type = 'external', listener }: Block): readonly Diagnostic[] {
  if (type !== 'external' && type !== 'internal') return [];
  return blocksOf(listener).flatMap((one, i) =>
    one[type === 'external' ? 'internal_address_spec' : 'external_address_spec'] === undefined
      ? []
      : [
          problem(
            RESOURCE.listenerType,
            `listener[${i}]`,
            `the load balancer is ${type}, but the listener has the other kind of address`,
            {
              allowed: `${type}AddressSpec`,
            },
          ),
        ],
  );
}

function validateCheck({ attached_target_group: groups }: Block): readonly Diagnostic[] {
  return blocksOf(groups).flatMap(({ healthcheck }, i) => {
    const options = blocksOf(healthcheck)[0]?.http_options;
    if (!isPlain(options) || !TLS_PORTS.includes(options.port)) return [];
    const property = `attachedTargetGroup[${i}].healthcheck[0].httpOptions.port`;
    return [
      problem(RESOURCE.plainCheck, property, 'the health check sends plain HTTP to a TLS port', {
        given: String(options.port),
      }),
    ];
  });
}

function validatePort(balancer: Construct, { listener, attached_target_group: groups }: Block): readonly Diagnostic[] {
  const known = users(balancer.node.root);
  return blocksOf(listener).flatMap(({ port, target_port: target = port, protocol = 'tcp' }, i) =>
    blocksOf(groups).flatMap(({ target_group_id: group }) => {
      if (typeof group !== 'string' || typeof target !== 'number') return [];
      const key = `${group} ${String(protocol)} ${target}`;
      const other = known.get(key);
      if (other === undefined || other === balancer || !isAttached(other)) {
        known.set(key, balancer);
        return [];
      }
      const message = `${other.node.path} uses this port of the same target group`;
      return [problem(RESOURCE.sharedTargets, `listener[${i}].targetPort`, message, { given: String(target) })];
    }),
  );
}

function blocksOf(value: unknown): readonly Block[] {
  return itemsAt(value).map((block) => fieldsAt(block));
}
