import { SystemdUnit } from '../../systemd/unit';
import { FETCHING } from '../codes/fetching';
import type { IMachine } from '../config/machine';
import { addDownloads } from './downloads';
import type { ReleaseSource } from './release';
import { releaseDownloads } from './release';

/** An extension from Flatcar's sysext bakery. */
export interface BakeryExtension {
  readonly name: string;
  /** The version as the bakery writes it: some have a leading `v`. */
  readonly version: string;
  readonly source: ReleaseSource;
  /** The units that need it. */
  readonly before: readonly string[];
}

/** The path of an extension image on a host. */
export function extensionPath(name: string): string {
  return `/opt/extensions/${name}.raw`;
}

/** Adds the download of an extension. It reports KV5659 on a system other than Flatcar. */
export function addBakeryExtension(machine: IMachine, { name, version, source, before }: BakeryExtension): void {
  if (machine.os.variant !== 'flatcar') {
    const message = `the ${name} extension is built for Flatcar, but the host runs ${machine.os.name}`;
    machine.addFinding(FETCHING.needsFlatcar, { message, given: machine.os.name, allowed: 'Flatcar' });
    return;
  }
  const tag = `${name}-${version}`;
  const downloads = releaseDownloads(
    {
      repository: 'flatcar/sysext-bakery',
      tag,
      kind: 'extension',
      target: extensionPath(name),
      fileName: (architecture) => `${tag}-${architecture === 'amd64' ? 'x86-64' : architecture}.raw`,
      checksumName: () => 'SHA256SUMS',
    },
    source,
  );
  machine.addUnit(new SystemdUnit({ name: 'systemd-sysext.service', enabled: true }));
  // Flatcar's containerd is an extension too, and is missing for a moment while the extensions are merged again.
  addDownloads(machine, name, downloads, [...before, 'containerd.service']);
}

/**
 * Disables a drop-in that an extension has in /usr, by adding a file of the same name in /etc.
 *
 * @param dropIn Its path below the unit directory, for example `multi-user.target.d/10-keepalived.conf`.
 */
export function disableDropIn(machine: IMachine, dropIn: string): void {
  const contents = "# Disables the extension's drop-in of the same name.\n";
  machine.addFile({ path: `/etc/systemd/system/${dropIn}`, contents, mode: 0o644, overwrite: true });
}
