import { Cidr, Ipv4 } from '../core/values/ip';
import type { Hypervisor, LibvirtHostsProps } from './libvirt-hosts-props';

/** The names of the hypervisors that can run new hosts. */
export function activeHypervisors({ hypervisors }: LibvirtHostsProps): readonly string[] {
  return hypervisors.filter(({ state = 'active' }) => state === 'active').map(({ name }) => name);
}

/** The hypervisors that scripts connect to. */
export function reachableHypervisors({ hypervisors }: LibvirtHostsProps): readonly Hypervisor[] {
  return hypervisors.filter(({ state }) => state !== 'lost');
}

/** A hypervisor's address on the bridge; undefined if the program does not define one. */
export function bridgeAddress({ address, uri }: Hypervisor, subnet: string): string | undefined {
  const host = /\/\/(?:[^@/]*@)?([\d.]+)[:/]/.exec(uri)?.[1];
  return address ?? (Ipv4.isValid(host) && Cidr.parse(subnet).contains(Ipv4.parse(host)) ? host : undefined);
}

/**
 * The server that a URI points to, regardless of user and transport. A different port or socket may be a tunnel to
 * another server.
 */
export function serverOf(uri: string): string {
  const [, host = '', parameters = ''] = /\/\/(?:[^@/]*@)?([^/]*)\/system\??(.*)/.exec(uri) ?? [];
  const own = parameters
    .split('&')
    .filter((one) => !/^(?:(?:keyfile|no_verify|no_tty|known_hosts|sshauth)=|$)/.test(one));
  return [host.toLowerCase().replace(/:22$/, ''), ...own].join(' ');
}
