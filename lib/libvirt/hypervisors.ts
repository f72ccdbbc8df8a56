import { Cidr, Ipv4 } from '../core/values/ip';
import type { Hypervisor, LibvirtHostsProps } from './libvirt-hosts-props';

/** The names of the hypervisors that can take hosts. */
export function activeHypervisors({ hypervisors }: LibvirtHostsProps): readonly string[] {
  return hypervisors.filter(({ state = 'active' }) => state === 'active').map(({ name }) => name);
}

/** The hypervisors that scripts connect to. */
export function reachableHypervisors({ hypervisors }: LibvirtHostsProps): readonly Hypervisor[] {
  return hypervisors.filter(({ state }) => state !== 'lost');
}

/** The address of a hypervisor on the bridge; undefined if it has none that the program knows. */
export function bridgeAddress({ address, uri }: Hypervisor, subnet: string): string | undefined {
  const host = /\/\/(?:[^@/]*@)?([\d.]+)[:/]/.exec(uri)?.[1];
  return address ?? (Ipv4.isValid(host) && Cidr.parse(subnet).contains(Ipv4.parse(host)) ? host : undefined);
}

/**
 * Where a URI leads, whoever logs in and by which transport. Another port or socket may be a tunnel to another server.
 */
export function serverOf(uri: string): string {
  const [, host = '', parameters = ''] = /\/\/(?:[^@/]*@)?([^/]*)\/system\??(.*)/.exec(uri) ?? [];
  const own = parameters
    .split('&')
    .filter((one) => !/^(?:(?:keyfile|no_verify|no_tty|known_hosts|sshauth)=|$)/.test(one));
  return [host.toLowerCase().replace(/:22$/, ''), ...own].join(' ');
}
