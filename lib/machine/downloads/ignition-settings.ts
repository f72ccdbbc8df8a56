import type { ButaneConfig, ButaneFile } from '../butane/config';
import { DOWNLOAD_UNIT } from './downloads';

const DIRECTORY = '/etc/kvorum/downloads';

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
  ].map(([name, contents]) => ({ path: `${DIRECTORY}/${name}`, contents, mode: 0o600, overwrite: true }));
  if (files.length === 0) return config;
  return { ...config, storage: { ...config.storage, files: [...(config.storage?.files ?? []), ...files] } };
}
