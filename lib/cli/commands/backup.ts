import { findRunbookFolders, requireOneCluster } from '../../tools/runbooks/runbook-folder';
import { toOptions } from '../../tools/system/invocation';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';

/** Takes a verified snapshot of a cluster. */
export async function backup({ positionals, values }: Args<'backup'>, _out: TextSink, err: TextSink): Promise<number> {
  const folder = requireOneCluster(await findRunbookFolders(values, positionals, err));
  // The masters have no member of an external etcd, so only the CronJob can take a snapshot.
  if (!folder.names.includes('back-up') && folder.names.includes('run-scheduled-backup')) {
    return folder.start('run-scheduled-backup', toOptions({ lang: values.lang }));
  }
  return folder.start('back-up', toOptions({ lang: values.lang, 'accept-host-keys': values['accept-host-keys'] }));
}
