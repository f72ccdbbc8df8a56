import { fieldEffect } from '../../changes/compare/field-effects';
import type { ClusterRecord, RecordedField } from '../../changes/lock/cluster-record';
import { isSame } from '../../changes/lock/lock-text';
import { STORED, storedPool } from '../../changes/lock/stored-values';
import { digestOf } from '../../core/digest';
import type { FieldChange } from '../../core/schema/schema';
import type { MachineConfig } from '../../machine/config/machine-config';
import type { ClusterDescription } from '../../roles/cluster-description';
import type { Domain } from '../domain';
import type { LibvirtImage, Settings } from '../libvirt-hosts-props';
import { LIBVIRT_RULES } from './rules';

type Row = readonly [property: string, value: unknown, change: FieldChange];
type Fields = Readonly<Record<string, RecordedField>>;

/** Settings that all domains share, and that take effect when a domain is defined again and restarted. */
export const DOMAIN_SETTINGS = ['domainType', 'machine', 'cpu', 'bridge', 'autostart'] as const;

const TRACKED = {
  libvirt: ['prefix', 'pool', 'image', 'fwCfgName', 'replacing', 'retired'],
  machine: [
    ...['domain', 'hypervisor', 'mac', 'memory', 'cores', ...DOMAIN_SETTINGS],
    ...['rootDiskSize', 'etcdDiskSize', 'containerDiskSize', 'extraDisks'],
  ],
};

/**
 * What the lock records about the domains, and what a change of each value does.
 *
 * @param seeded The configs of the machines that get their network from cloud-init. The network config is not among
 * their files.
 */
export function describeDomains(
  settings: Settings,
  domains: readonly Domain[],
  deployed: ClusterRecord | undefined,
  seeded: readonly MachineConfig[],
): ClusterDescription {
  const { prefix, pool, image, fwCfgName, replacing, retired = [] } = settings;
  const wasRetired = [deployed?.fields['libvirt retired']?.value].flat();
  const shared = fieldsOf('libvirt', [
    ['prefix', prefix, 'refused'],
    ['pool', storedPool(pool.name, pool.path), 'refused'],
    ['image', imageDigest(image), 'new machines only'],
    ['fwCfgName', fwCfgName, 'new machines only'],
    ['replacing', replacing ?? STORED.none, replacing === undefined ? 'in place' : 'replaces nodes'],
    ['retired', retired, retired.every((host) => wasRetired.includes(host)) ? 'in place' : 'adds or removes nodes'],
  ]);
  const own = domains.map((domain) => domainFields(settings, domain, deployed));
  const networks = seeded.map((config) =>
    fieldsOf(`machine/${config.host}`, [['network', digestOf(config._networkConfig(), 12), 'new machines only']]),
  );
  return {
    tracked: seeded.length === 0 ? TRACKED : { ...TRACKED, machine: [...TRACKED.machine, 'network'] },
    fields: Object.fromEntries([shared, ...own, ...networks].flatMap((one) => Object.entries(one))),
  };
}

function imageDigest({ sha256, file, url, checksumsUrl }: LibvirtImage): string {
  if (sha256 !== undefined) return `sha256:${sha256.slice(0, 12)}`;
  return `published:${digestOf(`${file ?? url} ${checksumsUrl}`, 12)}`;
}

/** The domains with a change that waits for a runbook. */
export function waitingDomains(
  runbook: string,
  settings: Settings,
  domains: readonly Domain[],
  deployed: ClusterRecord,
): readonly Domain[] {
  return domains
    .filter(({ host }) => Object.hasOwn(deployed.fields, `machine/${host} domain`))
    .filter((domain) =>
      Object.entries(domainFields(settings, domain, deployed)).some(([key, after]) => {
        const before = deployed.fields[key];
        return (
          !isSame(before?.value, after.value) &&
          fieldEffect(LIBVIRT_RULES.fieldEffects, before, after).runbook === runbook
        );
      }),
    );
}

function domainFields(settings: Settings, domain: Domain, deployed: ClusterRecord | undefined): Fields {
  const { name, host, role, address, hypervisor, mac, memory, cores, disks } = domain;
  const before = deployed?.hosts[host];
  const isLost = settings.hypervisors.some((one) => one.name === before?.zone && one.state === 'lost');
  // A different address means a new machine, which the host comparison reports.
  const isRebuilt = before !== undefined && before.address !== address;
  const ifKept = (change: FieldChange): FieldChange => (isLost || isRebuilt ? 'new machines only' : change);
  const afterLoss = role === 'master' ? 'replaces lost masters' : 'replaces nodes';
  return fieldsOf(`machine/${host}`, [
    ['domain', name, 'refused'],
    ['hypervisor', hypervisor, isLost && !isRebuilt ? afterLoss : ifKept('restarts machines')],
    // The machine identifies its network interface by the MAC address.
    ['mac', mac, ifKept('refused')],
    ['memory', memory, ifKept('restarts machines')],
    ['cores', cores, ifKept('restarts machines')],
    ...DOMAIN_SETTINGS.map((key): Row => [key, settings[key], ifKept('restarts machines')]),
    ...disks.map(({ property, size }): Row => [property, size ?? STORED.imageSize, ifKept('grows disks')]),
  ]);
}

function fieldsOf(object: string, rows: readonly Row[]): Fields {
  return Object.fromEntries(rows.map(([property, value, change]) => [`${object} ${property}`, { value, change }]));
}
