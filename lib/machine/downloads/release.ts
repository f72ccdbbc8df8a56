import type { TextPattern } from '../../core/schema/patterns';
import { object, optional, required, text } from '../../core/schema/schema';
import type { Architecture } from '../installer/requests';
import type { HostDownload } from './downloads';

/** The SHA-256 of a download for each processor architecture, 64 hexadecimal digits. */
export interface ReleaseChecksums {
  /**
   * The checksum for x86-64 hosts.
   *
   * @default - the one that is published next to the download
   */
  readonly amd64?: string;
  /**
   * The checksum for arm64 hosts.
   *
   * @default - the one that is published next to the download
   */
  readonly arm64?: string;
}

/** Where hosts download a project's release from, and how they verify it. */
export interface ReleaseSource {
  /**
   * The URL of a mirror of the project's GitHub releases. It replaces `https://github.com/OWNER/PROJECT/releases/download`.
   *
   * @default - GitHub
   */
  readonly mirror?: string;
  /**
   * Your own checksums. Change them with the version.
   *
   * @default - the published ones, which detect a damaged download but not a compromised server
   */
  readonly sha256?: ReleaseChecksums;
}

/** A release that hosts download. */
export interface ReleaseDownload extends ReleaseSource {
  /** The version without a leading `v`, for example 2.3.4. */
  readonly version: string;
}

/** The format of a SHA-256. */
export const SHA_256: TextPattern = { pattern: /^[0-9a-f]{64}$/, form: '64 hexadecimal digits in lower case' };

/** The format of a mirror's URL, which can end up in a file that every user of the host can read. */
export const MIRROR_URL: TextPattern = {
  pattern: /^https?:\/\/[A-Za-z0-9][\w.:-]*(?:\/[\w.~%/+-]*)?$/,
  form: 'an HTTP or HTTPS URL without credentials or a query, for example https://mirror.lab.internal/k8s',
  maxLength: 4096,
};

const SOURCE = {
  mirror: optional(text(MIRROR_URL)),
  sha256: optional(object<ReleaseChecksums>({ amd64: optional(text(SHA_256)), arm64: optional(text(SHA_256)) })),
} as const;

/** The schema of `ReleaseSource`. */
export const RELEASE_SOURCE = object<ReleaseSource>(SOURCE);

/** The schema of `ReleaseDownload`. */
export const RELEASE_DOWNLOAD = object<ReleaseDownload>({
  version: required(text({ pattern: /^\d{1,3}\.\d{1,3}\.\d{1,3}$/, form: 'three numbers, for example 2.3.4' })),
  ...SOURCE,
});

/** How a project publishes a release on GitHub. */
export interface ReleaseLayout {
  /** `OWNER/PROJECT`. */
  readonly repository: string;
  readonly tag: string;
  readonly kind: HostDownload['kind'];
  readonly target: string;
  readonly fileName: (architecture: Architecture) => string;
  readonly checksumName: (fileName: string) => string;
}

/** The downloads of a release, one for each architecture. */
export function releaseDownloads(layout: ReleaseLayout, { mirror, sha256 }: ReleaseSource): readonly HostDownload[] {
  const { repository, tag, kind, target } = layout;
  const base = `${mirror?.replace(/\/$/, '') ?? `https://github.com/${repository}/releases/download`}/${tag}`;
  return (['amd64', 'arm64'] as const).map((architecture) => {
    const name = layout.fileName(architecture);
    const checksum = sha256?.[architecture] ?? `${base}/${layout.checksumName(name)}`;
    return { kind, architecture, target, url: `${base}/${name}`, checksum };
  });
}
