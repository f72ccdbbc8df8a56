import { withValues } from '../../core/output/bash-source';
import { quoteBashWord } from '../../core/output/bash-word';
import { Cidr } from '../../core/values/ip';
import type { InterfaceNetwork } from '../../machine/parts/network/interface-network';
import { NetworkDevice } from '../../machine/parts/network/network-device';
import { keyfiles } from '../../machine/parts/network/network-manager';
import { networkdFiles } from '../../machine/parts/network/networkd';
import { requirements } from '../../runbooks/script/beginning';
import { bridgeAddress, reachableHypervisors } from '../hypervisors';
import type { Hypervisor, Settings } from '../libvirt-hosts-props';
import source from './prepare-hypervisor.sh';

const SERVICES = [
  { service: 'systemd-networkd', filesOf: networkdFiles, mode: '644' },
  { service: 'NetworkManager', filesOf: keyfiles, mode: '600' },
] as const;

/** Renders `prepare-hypervisor.sh`, which sets up a hypervisor's daemon, pool and bridge. */
export function renderHypervisorScript(settings: Settings): string {
  const { prefix, pool, bridge, gateway, domainType } = settings;
  const hypervisors = reachableHypervisors(settings);
  const names = hypervisors.map(({ name }) => name).join(' ');
  const variables = {
    names,
    domain_type: domainType,
    pool: pool.name,
    pool_path: pool.path,
    bridge,
    gateway,
    nat_network: hypervisors.some(({ nat }) => nat) ? natNetworkXml(settings) : '',
  };
  return withValues(`#!/usr/bin/env bash\n${source}`, {
    prefix,
    names,
    beginning: requirements(10),
    cluster: Object.entries(variables)
      .map(([name, value]) => `${name}=${quoteBashWord(value)}`)
      .join('\n'),
    bridge_files: hypervisors.flatMap((hypervisor) => bridgeCases(hypervisor, settings)).join('\n'),
  });
}

function natNetworkXml({ bridge, subnet, gateway, dns }: Settings): string {
  return `<network>
  <name>kvorum-${bridge}</name>
  <forward mode="nat"/>
  <bridge name="${bridge}" stp="off"/>
  <dns enable="${dns.includes(gateway) ? 'yes' : 'no'}"/>
  <ip address="${gateway}" prefix="${Cidr.parse(subnet).prefix}"/>
</network>`;
}

/** The branches of the script that write the bridge of a hypervisor, one for each network service. */
function bridgeCases(hypervisor: Hypervisor, { bridge, subnet, gateway, dns }: Settings): readonly string[] {
  if (hypervisor.uplink === undefined) return [];
  const address = bridgeAddress(hypervisor, subnet);
  const network: InterfaceNetwork = {
    name: bridge,
    device: NetworkDevice.bridge({ name: bridge, ports: [hypervisor.uplink] }),
    dhcp: false,
    acceptRa: false,
    ...(address !== undefined && { addresses: [`${address}/${Cidr.parse(subnet).prefix}`] }),
    ...(address !== undefined && address !== gateway && { gateway, dns }),
  };
  return SERVICES.flatMap(({ service, filesOf, mode }) => [
    `    '${hypervisor.name} ${service}')`,
    ...filesOf(network).map(
      ({ path, contents }) => `      plan_file ${path} ${mode} ${quoteBashWord(contents.trimEnd())}`,
    ),
    '      ;;',
  ]);
}
