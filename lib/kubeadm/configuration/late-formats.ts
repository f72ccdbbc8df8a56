import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { CLUSTER } from '../facts/codes/cluster';

const STABLE = 'apiserver.config.k8s.io/v1';
/** The first minor version that reads the file of a flag in that format. */
export const STABLE_SINCE: ReadonlyMap<string, number> = new Map([
  ['authentication-config', 34],
  ['authorization-config', 32],
]);

/** Reports a flag's file whose apiVersion the API server of a minor version cannot read. */
export function validateLateFormat(
  flag: string,
  given: unknown,
  property: string,
  minor: number,
): readonly Diagnostic[] {
  const since = STABLE_SINCE.get(flag) ?? 0;
  if (given !== STABLE || !(minor < since)) return [];
  const more = { given, allowed: `${STABLE}beta1`, fix: `write ${STABLE}beta1` };
  return [problem(CLUSTER.lateFormat, property, `this format needs Kubernetes 1.${since} or later`, more)];
}
