/** Which services the installer restarts for a change. `start_units` in install.sh has the same rules, and a test compares them. */
import { CA_DIRECTORY } from './paths';

const QUADLET = /^\/etc\/containers\/systemd\/([^/]*[^/@])\.(?:container|kube)$/;
const TIME_SETTINGS = /^\/etc\/(?:chrony\/|systemd\/timesyncd\.conf)/;
const TIME_SERVICES = ['chrony', 'systemd-timesyncd'];
const RUNTIMES = ['containerd', 'crio'];

/** The host decides which of its time services runs. */
export const TIME_SERVICE = 'the time service';

/**
 * The services that the installer restarts or reloads on a host.
 *
 * @param changed The names of the host's machine config entries that differ.
 * @param services What `listRestartableServices` returns.
 * @param hasEntry Whether the host's new config has an entry.
 */
export function listRestarts(
  changed: readonly string[],
  services: readonly string[],
  hasEntry: (name: string) => boolean,
): readonly string[] {
  const restarted = services.filter((name) => hasEntry(`${name}.service`) && changed.some(isReadBy(name)));
  const quadlets = changed.filter(hasEntry).flatMap((entry) => QUADLET.exec(entry)?.[1] ?? []);
  const time = changed.some((entry) => TIME_SETTINGS.test(entry)) ? [TIME_SERVICE] : [];
  const names = [
    ...restarted.map((name) => (TIME_SERVICES.includes(name) ? TIME_SERVICE : name)),
    ...quadlets,
    ...time,
  ];
  return [...new Set(names)];
}

function isReadBy(service: string): (entry: string) => boolean {
  const prefixes = [
    `/etc/systemd/system/${service}.service`,
    `/etc/${service}/`,
    `/etc/kvorum/${service}/`,
    `/etc/systemd/${service.replace(/^systemd-/, '')}.conf`,
    ...(RUNTIMES.includes(service) ? [`${CA_DIRECTORY}/`] : []),
  ];
  return (entry) => entry === `${service}.service` || prefixes.some((prefix) => entry.startsWith(prefix));
}
