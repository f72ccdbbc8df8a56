/** The package of the last release, for clusters that begin their life with it. */
import { must } from '../judges/run';
import { checkout } from '../package/built';
import { cached } from './cache';

export const LAST_RELEASE = 'cb17a8a7';

/** Returns its folder, built. */
export function buildLastRelease(): Promise<string> {
  const build = `git -C "$0" archive ${LAST_RELEASE} | tar -x && npm ci && npm run build`;
  return cached('kvorum', LAST_RELEASE, async (folder) => {
    await must('bash', ['-o', 'pipefail', '-c', build, checkout], {
      cwd: folder,
      env: process.env as Record<string, string>,
    });
  });
}
