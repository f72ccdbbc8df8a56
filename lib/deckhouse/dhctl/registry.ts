import { isPlain } from '../../core/schema/check-schema';
import { decodeBase64 } from '../nodes/private-key';

const PUBLIC_REGISTRY = 'registry.deckhouse.io';

/** The host of an image address, with the port if there is one. */
export function registryHost(imagesRepo: unknown): string {
  return typeof imagesRepo === 'string' && imagesRepo !== '' ? (imagesRepo.split('/')[0] ?? '') : PUBLIC_REGISTRY;
}

/**
 * Validates registry credentials: Docker's config.json in base64, with an entry for the host. Returns the required
 * format, or undefined if they are valid.
 *
 * @param value The credentials.
 * @param host The registry host.
 */
export function dockerConfigProblem(value: string, host: string): string | undefined {
  const form = "Docker's config.json, encoded in base64";
  const decoded = decodeBase64(value.trim());
  if (decoded === undefined) return form;
  let config: unknown;
  try {
    config = JSON.parse(decoded);
  } catch {
    return form;
  }
  const auths = isPlain(config) ? config.auths : undefined;
  if (!isPlain(auths)) return `${form}, with auths in it`;
  return Object.hasOwn(auths, host) ? undefined : `${form}, with the host ${host} of imagesRepo among its auths`;
}
