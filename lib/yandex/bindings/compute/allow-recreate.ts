import type { IConstruct } from 'constructs';

import { Findings } from '../../../core/errors/findings';
import { RESOURCE } from '../../codes';

/** Reports that the provider may recreate a machine or disk even though the plan does not show it. */
export function reportRecreation(scope: IConstruct, allowRecreate: unknown): void {
  if (allowRecreate !== true) return;
  const details = {
    message: 'with allowRecreate, a change may destroy the resource although the plan shows an in-place change',
  };
  Findings.of(scope).report(RESOURCE.recreation, { ...details, property: 'allowRecreate', given: 'true' });
}
