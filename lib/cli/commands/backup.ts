import { requireOneCluster, withRunbookFolders } from '../../tools/runbooks/runbook-folder';
import { toOptions } from '../../tools/system/invocation';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';

/** Takes a verified snapshot of a cluster. */
export function backup(
  { positionals, values }: Args<'backup'>,
  _out: TextSink,
  err: TextSink,
): number | Promise<number> {
  const options = toOptions({ lang: values.lang, 'accept-host-keys': values['accept-host-keys'] });
  return withRunbookFolders(values, positionals, err, (folders) =>
    requireOneCluster(folders).start('back-up', options),
  );
}
