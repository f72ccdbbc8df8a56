import type { IConstruct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import type { FindingType } from '../../core/errors/finding-type';
import { Findings } from '../../core/errors/findings';
import { BALANCER, HAPROXY, KEEPALIVED } from '../codes';
import { BALANCER_FILE } from './codes';

// The models refuse these, but haproxy and keepalived run with them.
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

/** A fault as it counts in a configuration that is in use: a warning, if the program runs with it. */
export function asInUse(found: Diagnostic): Diagnostic {
  return TOLERATED.includes(found.type) ? { ...found, type: { ...found.type, level: 'warning' } } : found;
}

/** The faults with which a configuration does not work. */
export function validateFatal(problems: readonly Diagnostic[]): readonly Diagnostic[] {
  return problems.filter((one) => asInUse(one).type.level === 'error');
}

/** Reports the other faults as warnings of the synth. */
export function reportTolerated(scope: IConstruct, problems: readonly Diagnostic[]): void {
  for (const { type, details } of problems) {
    if (type.level === 'warning') Findings.of(scope).report(type, details);
    else
      Findings.of(scope).report(BALANCER_FILE.tolerated, { ...details, message: `${details.message} (${type.code})` });
  }
}
