/** Debian root file systems and package mirrors. Only these builds need a network. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { must } from '../judges/run';
import { judge } from '../judges/shared';
import { cached } from './cache';

/** The Debian releases that boot in the lab. */
export const SUITES = { '12': 'bookworm', '13': 'trixie' } as const;
export type DebianRelease = keyof typeof SUITES;

// The machine's proxy settings apply.
const ONLINE = { env: process.env as Record<string, string>, limit: 1_800_000 };

/** Returns the root folder of a minimal Debian with these packages. */
export function bootstrapDebian(release: DebianRelease, packages: readonly string[]): Promise<string> {
  return cached(`debian-${release}`, packages, async (root) => {
    const args = ['--variant=minbase', `--include=${packages.join(',')}`, SUITES[release], root];
    await must(judge('debootstrap'), args, ONLINE);
    const leftovers = 'var/cache/apt/archives/*.deb var/lib/apt/lists/*_* etc/ssh/ssh_host_* etc/hostname';
    await must('sh', ['-c', `rm -f ${leftovers}`], { cwd: root });
  });
}

/** Returns a flat apt repository with these packages, and with everything they need or recommend that `root` lacks. */
export function mirrorPackages(root: string, packages: readonly string[]): Promise<string> {
  const script = join(__dirname, 'mirror-packages.sh');
  return cached('mirror', [root, packages, readFileSync(script, 'utf8')], async (folder) => {
    await must('sh', [script, root, ...packages], { ...ONLINE, cwd: folder });
  });
}
