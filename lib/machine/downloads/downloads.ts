import { withValues } from '../../core/output/bash-source';
import { defineFail } from '../../core/output/prelude';
import { SystemdCommand } from '../../systemd/command';
import { SystemdDropIn, SystemdUnit } from '../../systemd/unit';
import type { ButaneConfig, ButaneFile } from '../butane/config';
import type { IMachine } from '../config/machine';
import type { Architecture } from '../installer/requests';
import source from './download.sh';

/** The script that downloads everything in a host's download lists. */
export const DOWNLOAD_SCRIPT = '/etc/kvorum/download.sh';

/** The text of that script. */
export const DOWNLOAD_SOURCE = withValues(source, { fail: defineFail() });
/** The unit that runs the script on a host that boots from Ignition. */
export const DOWNLOAD_UNIT = 'kvorum-download.service';

/** A file that a running host downloads. */
export interface HostDownload {
  /** An `archive` is a .tar.gz that is unpacked into `target`. An `extension` is an image for systemd-sysext. */
  readonly kind: 'binary' | 'archive' | 'extension';
  readonly architecture: Architecture | 'any';
  readonly target: string;
  readonly url: string;
  /** The SHA-256, or the URL of a published checksum file. */
  readonly checksum: string;
}

const UNIT = new SystemdUnit({
  name: DOWNLOAD_UNIT,
  enabled: true,
  unit: {
    Description: 'Download and verify binaries',
    Wants: ['network-online.target'],
    After: ['network-online.target'],
  },
  service: {
    Type: 'oneshot',
    RemainAfterExit: true,
    ExecStart: [SystemdCommand.of(['/bin/bash', DOWNLOAD_SCRIPT, '--retry'])],
  },
  install: { WantedBy: ['multi-user.target'] },
});

/**
 * Adds downloads that run once the host has its address. Ignition's own downloads run in the initramfs, which supports
 * only DHCP. On Debian and Ubuntu the installer runs them.
 *
 * @param name The name of the list, unique in a machine.
 * @param before The units that need the files.
 */
export function addDownloads(
  machine: IMachine,
  name: string,
  downloads: readonly HostDownload[],
  before: readonly string[],
): void {
  const lines = downloads.map((one) => `${one.kind} ${one.architecture} ${one.target} ${one.url} ${one.checksum}\n`);
  // A URL can contain credentials.
  machine.addFile({
    path: `/etc/kvorum/downloads/${name}.list`,
    contents: lines.join(''),
    mode: 0o600,
    overwrite: true,
  });
  machine.addFile({ path: DOWNLOAD_SCRIPT, contents: DOWNLOAD_SOURCE, mode: 0o644, overwrite: true });
  if (machine.os.setup === 'installer') return;
  machine.addUnit(UNIT);
  machine.addDropIn(new SystemdDropIn({ of: DOWNLOAD_UNIT, name: `50-${name}`, unit: { Before: before } }));
}

const SETTINGS_DIRECTORY = '/etc/kvorum/downloads';

/** Gives the download unit the proxy and the CAs that a config sets for Ignition's own downloads. */
export function withIgnitionSettings(config: ButaneConfig): ButaneConfig {
  const { proxy, security } = config.ignition ?? {};
  if (config.systemd?.units?.some(({ name }) => name === DOWNLOAD_UNIT) !== true) return config;
  // The section is the user's input, and is validated later.
  const list = <T>(items: readonly T[] | undefined): readonly T[] =>
    Array.isArray(items) ? (items as readonly T[]) : [];
  const variables = {
    http_proxy: proxy?.http_proxy,
    https_proxy: proxy?.https_proxy ?? proxy?.http_proxy,
    no_proxy: list(proxy?.no_proxy).join(','),
  };
  const files: readonly ButaneFile[] = [
    ...Object.entries(variables).flatMap(([name, inline]) => (inline ? [[name, { inline }] as const] : [])),
    ...list(security?.tls?.certificate_authorities).map((resource, i) => [`ca-${i}.pem`, resource] as const),
  ].map(([name, contents]) => ({ path: `${SETTINGS_DIRECTORY}/${name}`, contents, mode: 0o600, overwrite: true }));
  if (files.length === 0) return config;
  return { ...config, storage: { ...config.storage, files: [...(config.storage?.files ?? []), ...files] } };
}
