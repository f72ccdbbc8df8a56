import type { IConstruct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import type { FindingType } from '../../core/errors/finding-type';
import { Findings } from '../../core/errors/findings';
import { BALANCER, HAPROXY, KEEPALIVED } from '../codes';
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
  return TOLERATED.includes(found.type) ? { ...found, type: { ...found.type, level: 'warning' } } : found;
}

/** Returns the problems that stop a configuration from working. */
export function validateFatal(problems: readonly Diagnostic[]): readonly Diagnostic[] {
  return problems.filter((one) => asInUse(one).type.level === 'error');
}

/** Reports the other problems as synth warnings. */
export function reportTolerated(scope: IConstruct, problems: readonly Diagnostic[]): void {
  for (const { type, details } of problems) {
    if (type.level === 'warning') Findings.of(scope).report(type, details);
    else
      Findings.of(scope).report(BALANCER_FILE.tolerated, { ...details, message: `${details.message} (${type.code})` });
  }
}
