import { quoteBashWord } from '../../core/output/bash-word';
import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { RunbookHost } from '../host';
import source from './addresses.sh';
import { SSH_FUNCTIONS } from './ssh';

const BASH = new BashFile(source);

/** Code that lists the cluster's current and new hosts, and defines a function that prints their addresses. */
export function addresses(cluster: RunbookCluster, newHosts: readonly RunbookHost[]): string {
  const { masterNames, masters, workers, parts } = cluster;
  const values = { masters: masterNames.join(' ') };
  if (parts.itself !== undefined) {
    const names = newHosts.map((host) => host.name).join(' ');
    const coming = names === '' ? '' : BASH.lines('coming', { names });
    return BASH.lines('asked', { ...values, all: `$masters ${names}`.trim(), coming });
  }
  const all = new Map<string, string>();
  for (const host of [...masters, ...workers, ...newHosts]) if (!all.has(host.name)) all.set(host.name, host.address);
  return BASH.lines('fixed', {
    ...values,
    addresses: [...masters, ...newHosts].map((host) => host.address).join(' '),
    hosts: [...all]
      .map(([host, address]) => `    ${quoteBashWord(host)}) echo ${quoteBashWord(address)} ;;`)
      .join('\n'),
  });
}

/** The shell functions that run a command on a host. If the addresses come from the API, the host first reports its name. */
export function remoteFunction({ parts }: RunbookCluster): string {
  const remote =
    parts.itself === undefined ? BASH.lines('remote') : BASH.lines('remote_by_name', { own_name: parts.itself.name });
  const routes =
    parts.machineScript === undefined
      ? { cluster_folder: '', find_routes: '' }
      : { cluster_folder: ' "$(dirname "$0")/.."', find_routes: BASH.lines('find_routes') };
  return [SSH_FUNCTIONS, BASH.lines('ssh_settings', routes), remote].join('\n\n');
}

/** Code for a script that has to get the addresses from the API. Empty for other scripts. */
export function askedOnly({ parts }: RunbookCluster, name: 'ask' | 'give_address' | 'demand_addresses'): string {
  return parts.itself === undefined ? '' : BASH.lines(name);
}
