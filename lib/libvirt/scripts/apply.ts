import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { withValues } from '../../core/output/bash-source';
import { quoteBashWord } from '../../core/output/bash-word';
import { defineFail, prelude } from '../../core/output/prelude';
import { stringAt } from '../../core/schema/fields-at';
import { HELP, requirements } from '../../runbooks/script/beginning';
import { DOMAIN_SETTINGS } from '../changes/describe-domains';
import type { Domain } from '../domain';
import { reachableHypervisors } from '../hypervisors';
import type { Settings } from '../libvirt-hosts-props';
import source from './apply.sh';
import domainFunctions from './domains.sh';
import imageFunctions from './image.sh';
import seedFunctions from './seed.sh';
import volumeFunctions from './volumes.sh';

/** Renders `apply.sh`, which creates missing machines, and changes or destroys a machine on request. */
export function applyScript(settings: Settings, domains: readonly Domain[]): string {
  const { prefix, pool, image, autostart, os, replacing = '', retired = [] } = settings;
  const variables = {
    prefix,
    pool: pool.name,
    pool_path: pool.path,
    nat_network: settings.hypervisors.some(({ nat }) => nat) ? `kvorum-${settings.bridge}` : '',
    autostart: `${autostart}`,
    image_file: image.file ?? '',
    image_url: image.url ?? '',
    image_digest: image.sha256 ?? '',
    checksums_url: image.checksumsUrl ?? '',
    setup: os.setup,
    empty_config: JSON.stringify({ ignition: { version: os.ignitionSpec } }),
    replacing,
    retired: retired.join(' '),
  };
  return withValues(`#!/usr/bin/env bash\n${source}`, {
    prefix,
    beginning: `${HELP}\n${requirements(10)}`,
    prelude: [
      defineFail({ prefix: 'apply.sh: ', code: 10 }),
      prelude('ask_to_type', 'take_lock', 'with_progress', 'print_progress'),
    ].join('\n'),
    cluster: [
      ...Object.entries(variables).map(([name, value]) => `${name}=${quoteBashWord(value)}`),
      ...reachableHypervisors(settings).map(({ name, uri }) => `add_hypervisor ${name} ${quoteBashWord(uri)}`),
      machineTable(settings, domains),
    ].join('\n'),
    functions: [imageFunctions, seedFunctions, volumeFunctions, domainFunctions].join('\n').trimEnd(),
  });
}

/**
 * A line for each machine that has a MAC address only in the lock, by which `apply.sh` recognizes it. The script itself
 * does not depend on the lock.
 */
export function lockedMacs({ hosts, fields }: ClusterRecord, domains: readonly Domain[]): string {
  const lines = Object.keys(hosts).flatMap((host) => {
    const mac = stringAt(fields, `machine/${host} mac`, 'value');
    return mac === undefined || domains.some((domain) => domain.mac === mac) ? [] : `${host} ${mac}\n`;
  });
  return lines.join('');
}

/** The script lines that describe the desired machines. */
export function machineTable(settings: Settings, domains: readonly Domain[]): string {
  const rows = domains.map(({ host, role, address, mac, hypervisor, memory, cores, disks }) => {
    const sizes = disks.map(({ serial, size = 0 }) => `${serial}:${size}`);
    return ['add_host', host, role, address, mac, hypervisor, memory, cores, ...sizes].join(' ');
  });
  return [`settings=${quoteBashWord(DOMAIN_SETTINGS.map((key) => `${key}:${settings[key]}`).join(' '))}`, ...rows].join(
    '\n',
  );
}
