/**
 * In place of an interface name: the host finds the interface from its own address. The schemas reject it, because only
 * `KeepalivedService` installs the script for that.
 */
export const FOUND_ON_HOST = '';

/**
 * The file with the line `interface NAME`, which the host writes. keepalived.conf includes it, and so stays the same as the
 * planned file, with which the installer and the runbooks compare it. Containers see the whole folder.
 */
export const INTERFACE_FILE = '/etc/keepalived/interface.conf';

/** The line of keepalived.conf that reads that file. Unlike `include`, it fails if the file is missing. */
export const INCLUDE_INTERFACE = `includea ${INTERFACE_FILE}`;
