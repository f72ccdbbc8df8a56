import { SystemdCommand } from '../../systemd/command';
import type { SystemdSections } from '../../systemd/unit-props';

// Settings of the balancer units, whether the binary comes from the machine image, a container or a server's package.

/** The path of haproxy's configuration. */
export const HAPROXY_FILE = '/etc/haproxy/haproxy.cfg';
/** The path of keepalived's configuration. */
export const KEEPALIVED_FILE = '/etc/keepalived/keepalived.conf';

/** A unit restarts at once, whatever made it exit. */
export const RESTART = { Restart: 'always', RestartSec: '500ms' } as const;

/** haproxy restarts if it exits, and starts before the units that reach the API through it. */
export function haproxyService(before: readonly string[]): SystemdSections {
  return {
    unit: { ...(before.length === 0 ? {} : { Before: before }), StartLimitIntervalSec: 0 },
    service: RESTART,
  };
}

/**
 * haproxy counts as started only after it has checked every server. Until then it assumes that they are healthy, and
 * keepalived would take the address on a host without any healthy server.
 *
 * @param seconds Time for startup and the first checks: an interval of 1 s, and half a second for a connection.
 */
export function afterFirstChecks(seconds: number): SystemdSections {
  return { service: { ExecStartPost: [SystemdCommand.of(['/bin/sleep', String(seconds)])] } };
}

/**
 * keepalived starts after haproxy, and restarts if it dies. The restart removes an address that the dead process left
 * on its interface.
 *
 * @param others More units that it needs.
 */
export function keepalivedService(others: readonly string[] = []): SystemdSections {
  const needed = ['network-online.target', 'haproxy.service', ...others];
  return {
    unit: { Wants: needed, After: needed, StartLimitIntervalSec: 0 },
    service: RESTART,
  };
}

/** Seconds until the first checks have finished, if the binary comes with the machine image. */
export const CHECKED_AFTER = 3;
/** The same for a container, which has to be created first. */
export const CHECKED_AFTER_IN_CONTAINER = 5;
