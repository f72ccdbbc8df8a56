import type { IConstruct } from 'constructs';

import { Findings } from '../../../core/errors/findings';
import { RESOURCE } from '../../codes';

/** Reports that the provider may make a machine or disk again behind a plan that does not say so. */
export function reportRecreation(scope: IConstruct, allowRecreate: unknown): void {
  if (allowRecreate !== true) return;
  const details = { message: 'a change may destroy it although the plan shows an in-place change' };
  Findings.of(scope).report(RESOURCE.recreation, { ...details, property: 'allowRecreate', given: 'true' });
}
