import type { Schema } from '../core/schema/schema';
import { integer, map, object, optional, text } from '../core/schema/schema';

/** How scripts and commands log in to a host over SSH. Whatever is left out comes from your SSH configuration. */
export interface HostLogin {
  /**
   * The user: root, or one who may use sudo without a password.
   *
   * @default - from your SSH configuration
   */
  readonly user?: string;
  /**
   * The TCP port of sshd, 1 to 65535.
   *
   * @default - from your SSH configuration, otherwise 22
   */
  readonly port?: number;
  /**
   * The path of the private key on the operator's machine, absolute or starting with `~/`. It is also offered to the
   * jump host. The synth does not read it. A key with a passphrase must be in ssh-agent.
   *
   * @default - the default keys of ssh, and those in ssh-agent
   */
  readonly keyFile?: string;
  /**
   * The jump host as `[USER@]HOST[:PORT]`, or `none` for a direct connection.
   *
   * @default - from your SSH configuration
   */
  readonly jumpHost?: string;
}

/** The operator's SSH login for all hosts of a cluster. */
export interface ClusterLogin extends HostLogin {
  /**
   * The values that differ for single hosts, by host name.
   *
   * @default - all hosts have the same login
   */
  readonly hosts?: Readonly<Record<string, HostLogin>>;
}

// ssh reads a leading hyphen as an option, and expands % and $ in paths.
const FIELDS = {
  user: optional(text({ pattern: /^\w[\w.@-]{0,99}$/, form: 'a user name, for example ops' })),
  port: optional(integer({ min: 1, max: 65535 })),
  keyFile: optional(
    text({
      pattern: /^~?\/[^\p{Cc}%$]*[^\p{Cc}%$\s]$/u,
      form: 'a path that starts with / or ~/ and has no % or $, for example ~/.ssh/id_ed25519',
    }),
  ),
  jumpHost: optional(
    text({
      pattern: /^(?:\w[\w.-]*@)?[A-Za-z0-9][\w.-]*(?::[1-9]\d{0,4})?$/,
      form: '[USER@]HOST[:PORT], for example ops@jump.example.org',
    }),
  ),
};

/** The schema of `ClusterLogin`. */
export const LOGIN: Schema<ClusterLogin> = object<ClusterLogin>({
  ...FIELDS,
  hosts: optional(map(object<HostLogin>(FIELDS), { pattern: /^[a-z0-9][a-z0-9.-]*$/, form: 'the name of a host' })),
});

/** Scripts read the login from this file. So it can change while a runbook is unfinished, and no plan depends on it. */
export const LOGIN_FILE = 'login.txt';

/**
 * Renders `LOGIN_FILE`. The first line that matches a host's name or address applies.
 *
 * @param addressesOf The known addresses of a host. One that moves has two.
 */
export function renderLogin(login: ClusterLogin, addressesOf: (host: string) => readonly string[]): string {
  const values = (own: HostLogin): string =>
    (['user', 'port', 'jumpHost', 'keyFile'] as const).map((key) => own[key] ?? login[key] ?? '-').join(' ');
  const lines = Object.entries(login.hosts ?? {}).flatMap(([name, own]) => {
    const addresses = [...new Set(addressesOf(name))];
    return (addresses.length === 0 ? ['-'] : addresses).map((address) => `${name} ${address} ${values(own)}`);
  });
  return ['#HOST ADDRESS USER PORT JUMP_HOST KEY_FILE', ...lines.sort(), `* - ${values({})}`, ''].join('\n');
}
