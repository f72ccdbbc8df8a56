import type { IConstruct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import type { FindingType } from '../../core/errors/finding-type';
import { asWarning, isAcknowledgeable } from '../../core/errors/finding-type';
import { Findings } from '../../core/errors/findings';
import { BALANCER, HAPROXY, KEEPALIVED } from '../codes';
import { configurationAdvice, servesApi } from '../haproxy/advice';
import type { HaproxyProps } from '../haproxy/sections';
import { validateConfiguration } from '../haproxy/validate';
import { BALANCER_FILE } from './codes';

// The models reject these, but haproxy and keepalived run with them.
const TOLERATED: readonly FindingType[] = [
  ...[HAPROXY.httpOptionInTcp, HAPROXY.replacedCheck, HAPROXY.shortTunnel, HAPROXY.noTimeout, HAPROXY.noLog],
  ...[HAPROXY.fewConnections, HAPROXY.sharedBind, BALANCER.noServers],
  ...[
    KEEPALIVED.everybodysId,
    KEEPALIVED.noTrack,
    KEEPALIVED.slowScript,
    KEEPALIVED.equalPriorities,
    KEEPALIVED.badPeers,
  ],
];

/** Adjusts a diagnostic for a configuration that is in use: it becomes a warning if the program still runs. */
export function asInUse(found: Diagnostic): Diagnostic {
  return TOLERATED.includes(found.type) ? { ...found, type: asWarning(found.type) } : found;
}

/** The problems and the advice for an haproxy configuration that is in use, without what is only a matter of style. */
export function validateInUse(props: HaproxyProps): readonly Diagnostic[] {
  const { defaults = {}, backends = [] } = props;
  return [...validateConfiguration(props), ...configurationAdvice(props)].filter(({ type, details }) => {
    const { property = '' } = details;
    // haproxy accepts this option silently in TCP mode.
    if (type === HAPROXY.httpOptionInTcp) return !property.endsWith('.http-server-close');
    if (type !== HAPROXY.shortTunnel) return true;
    return servesApi(backends[Number(/\d+/.exec(property)![0])]!, defaults);
  });
}

/** Returns the problems that stop a configuration from working, and that cannot be acknowledged. */
export function validateFatal(problems: readonly Diagnostic[]): readonly Diagnostic[] {
  return problems.filter((one) => !isAcknowledgeable(asInUse(one).type));
}

/** Reports the other problems to the synth. */
export function reportTolerated(scope: IConstruct, problems: readonly Diagnostic[]): void {
  for (const { type, details } of problems) {
    if (isAcknowledgeable(type)) Findings.of(scope).report(type, details);
    else
      Findings.of(scope).report(BALANCER_FILE.tolerated, { ...details, message: `${details.message} (${type.code})` });
  }
}
