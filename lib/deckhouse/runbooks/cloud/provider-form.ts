import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import { extractBashMessages } from '../../../runbooks/text';
import { releaseHas } from '../../release-features';
import type { DeckhouseRunbookCluster } from '../cluster';
import source from './provider-form.sh';

const OPENING = new BashFile(source).lines('provider_form');

/** Gives a procedure the shell function `find_class`, and stops it at once if a migrated cluster has lost that class. */
export function withProviderForm({ release }: DeckhouseRunbookCluster, procedure: Procedure): Procedure {
  if (!releaseHas(release, 'providerMigration')) return procedure;
  const { opening = '', messages = [] } = procedure;
  return { ...procedure, opening: `${OPENING}\n${opening}`, messages: [...messages, ...extractBashMessages(source)] };
}
