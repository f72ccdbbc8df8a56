import { withDefaultsRead } from '../../accept/adopted-defaults';
import type { ApplyRun } from '../apply-run';
import { recordOrigins, reviseRecord } from './record-changes';

/**
 * Completes the record of a cluster that was adopted without access to it.
 *
 * @returns Whether the lock has changed.
 */
export function readAdoptedDefaults(run: ApplyRun): boolean {
  const { name, deployed } = run.cluster;
  if (deployed === undefined) return false;
  const read = withDefaultsRead(name, deployed, run.kubectl, run.log);
  if (read === deployed) return false;
  const { fields, unknown } = read;
  recordOrigins(run, read);
  reviseRecord(run, (record) => ({ ...record, fields, unknown }));
  return true;
}
