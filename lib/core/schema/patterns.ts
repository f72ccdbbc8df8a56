import type { StringSchema } from './schema';

/** A regular expression and its description, for `text()` in schemas. */
export interface TextPattern extends Omit<StringSchema, 'type'> {
  readonly pattern: RegExp;
  readonly form: string;
}

/** A DNS label of any length, as a part of regular expressions. */
export const ANY_LABEL = '[a-z0-9](?:[-a-z0-9]*[a-z0-9])?';
/** A DNS label of at most 63 characters, as a part of regular expressions. */
const LABEL = '[a-z0-9](?:[-a-z0-9]{0,61}[a-z0-9])?';

/** A DNS label of any length, for fields with a length limit of their own. */
export const ANY_LABEL_PATTERN: TextPattern = {
  pattern: new RegExp(`^${ANY_LABEL}$`),
  form: 'lower-case letters, digits and hyphens, starting and ending with a letter or digit',
};

/** A DNS name as Kubernetes checks it: at most 253 characters, with labels of any length. */
export const KUBERNETES_SUBDOMAIN_PATTERN: TextPattern & { readonly maxLength: number } = {
  pattern: new RegExp(`^${ANY_LABEL}(?:\\.${ANY_LABEL})*$`),
  form: 'a DNS name in lower case',
  maxLength: 253,
};

/** A DNS label (RFC 1123): names of namespaces, keys, volumes, parts of machines. */
export const LABEL_PATTERN: TextPattern = {
  pattern: new RegExp(`^${LABEL}$`),
  form: 'at most 63 lower-case letters, digits and hyphens, starting and ending with a letter or digit',
};

/** A DNS subdomain (RFC 1123) with labels of at most 63 characters: names of Pods, nodes and Secrets. */
export const SUBDOMAIN_PATTERN: TextPattern & { readonly maxLength: number } = {
  pattern: new RegExp(`^${LABEL}(?:\\.${LABEL})*$`),
  form: 'lower-case letters, digits, hyphens and dots, starting and ending with a letter or digit',
  maxLength: 253,
};

/** A host name: a DNS name without a final dot. */
export const HOST_NAME_PATTERN: TextPattern = {
  ...SUBDOMAIN_PATTERN,
  form: 'a DNS name in lower case, for example master01 or master01.lab.example.org',
};

/** A user or group name on a machine. */
export const USER_NAME_PATTERN: TextPattern = {
  pattern: /^[a-z_][a-z0-9_-]{0,31}$/,
  form: 'at most 32 lower-case letters, digits, underscores and hyphens, not starting with a digit or hyphen',
};

/**
 * A host argument for ssh: a DNS name or an address. A string that begins with a hyphen would be read as an option, and
 * some options run commands.
 */
export const SSH_HOST_PATTERN: TextPattern = {
  pattern: /^(?:[A-Za-z0-9](?:[A-Za-z0-9._-]*[A-Za-z0-9])?|[\dA-Fa-f]*:[\d.:A-Fa-f]*)$/,
  form: 'a DNS name or an IP address',
  maxLength: 253,
};

/** A systemd unit name, including its type. */
export const UNIT_NAME_PATTERN: TextPattern = {
  pattern:
    /^[A-Za-z0-9:_.\\-]+(?:@(?:[A-Za-z0-9:_.\\-]|%[iIjJnNpPf])*)?\.(?:service|socket|device|mount|automount|swap|target|path|timer|slice|scope)$/,
  form: 'a name with the type of the unit, for example kubelet.service',
  maxLength: 255,
};

/**
 * An absolute path that needs no escaping in shell scripts, arguments or systemd files. The API server rejects `..` in
 * a hostPath, but accepts relative paths.
 */
export const PLAIN_PATH_PATTERN: TextPattern = {
  pattern: /^(?:\/(?!\.{1,2}(?:\/|$))[A-Za-z0-9._@+=-]+)+$/,
  form: 'an absolute path of letters, digits and . _ @ + = -, without `.` or `..` parts, for example /var/backups/etcd',
  maxLength: 1024,
};

/** The format of a flag name. */
export const FLAG_NAME = {
  pattern: /^[a-z][a-z0-9-]*$/,
  form: 'a name without hyphens in front, for example event-ttl',
};
