import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import type { SynthesizedCluster } from '../../tools/project/deployed-clusters';
import { clustersAt, withClusterPlaces } from '../../tools/project/output-places';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT, exitCodeOfStatus } from '../exit-codes';

/** Checks whether the running clusters match the lock. */
export function verify(
  { positionals, values }: Args<'verify'>,
  out: TextSink,
  err: TextSink,
): number | Promise<number> {
  return withClusterPlaces(values, positionals, err, (places) => runStatus(clustersAt(places), out, err));
}

function runStatus(clusters: readonly SynthesizedCluster[], out: TextSink, err: TextSink): number {
  const codes = clusters.map(({ name, folder }) => {
    const script = join(folder, 'runbooks/status.sh');
    if (!existsSync(script)) {
      err.write(`${name} has no ${script}, so it cannot be checked\n`);
      return EXIT.unknown;
    }
    out.write(`${name}\n`);
    const { status, stdout, stderr, error } = spawnSync('bash', [script], {
      encoding: 'utf8',
      env: process.env,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    out.write(stdout ?? '');
    err.write(error === undefined ? (stderr ?? '') : `${error.message}\n`);
    return exitCodeOfStatus(status);
  });
  // The exit code for "could not be checked" takes precedence over the one for "differs".
  return Math.max(...codes);
}
