import { findRunbookFolders, requireOneCluster } from '../../tools/runbooks/runbook-folder';
import { toOptions } from '../../tools/system/invocation';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';

/** Takes a verified snapshot of a cluster. */
export async function backup({ positionals, values }: Args<'backup'>, _out: TextSink, err: TextSink): Promise<number> {
  const options = toOptions({ lang: values.lang, 'accept-host-keys': values['accept-host-keys'] });
  return requireOneCluster(await findRunbookFolders(values, positionals, err)).start('back-up', options);
}
