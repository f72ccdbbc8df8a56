import source from './installer-container.sh';

/** The bash functions with which a script prepares the installer container. */
export const INSTALLER_CONTAINER: string = source.trimEnd();

/** The base64 text of an SSH public key, by which `pass_key` finds its private key. Empty if there is none. */
export function base64OfKey(publicKey: string | undefined): string {
  return /\bAAAA[\w+/=]+/.exec(publicKey ?? '')?.[0] ?? '';
}
