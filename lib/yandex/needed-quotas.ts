import type { ClusterRecord } from '../changes/lock/cluster-record';
import type { FindingDetails } from '../core/errors/error';
import { Findings } from '../core/errors/findings';
import type { ClusterContext } from '../roles/cluster-context';
import type { DistributionPlan } from '../roles/plans';
import { BALANCER, BOOT_SIZE, DISK, diskSize, INSTANCE, listKeys, sumField } from './changes/recorded-resources';
import { CLOUD } from './codes';
import { isHighFrequency } from './facts/platforms';
import type { YandexQuotas } from './facts/quotas';
import { NEW_CLOUD } from './facts/quotas';
import type { MachineDisk } from './machine-props';
import { BOOT_DISK_SIZE } from './machine-props';
import { etcdDiskSizeOf } from './master-instance';
import type { YandexCloudProps } from './yandex-cloud-props';

/** Warns about quotas that are too low. Without `quotas`, a running cluster is checked only for what it needs more of than its lock has. */
export function reportQuotas(
  { chart, deployed, masters }: ClusterContext,
  props: YandexCloudProps,
  { isRunning }: DistributionPlan,
): void {
  const used = deployed && usedQuotas(deployed, props);
  const isNew = isRunning !== true && deployed === undefined;
  if (props.quotas === undefined && !isNew && used === undefined) return;
  const advice = quotaAdvice(props, masters, used);
  if (advice !== undefined) Findings.of(chart).report(CLOUD.quota, advice);
}

function quotaAdvice(props: YandexCloudProps, masters: number, used: YandexQuotas = {}): FindingDetails | undefined {
  const needed = neededQuotas(props, masters);
  const short = (Object.keys(NEW_CLOUD) as (keyof YandexQuotas)[])
    .map((key) => ({
      key,
      need: needed[key],
      quota: props.quotas?.[key] ?? NEW_CLOUD[key][0],
      unit: NEW_CLOUD[key][1],
    }))
    .filter(({ key, need, quota }) => need > quota && (props.quotas !== undefined || need > (used[key] ?? 0)));
  if (short.length === 0) return undefined;
  const growth = short.flatMap(({ key, need, unit }) =>
    need > (used[key] ?? need) ? [`from ${used[key]} to ${need} ${unit}`] : [],
  );
  const subject = growth.length === 0 ? 'the cluster' : `the cluster grows ${growth.join(', ')}, and`;
  return {
    message: `${subject} does not fit into ${props.quotas === undefined ? 'the quotas of a new cloud' : 'its quotas'}`,
    property: 'infrastructure.quotas',
    given: short.map(({ need, unit }) => `${need} ${unit}`).join(', '),
    allowed: short.map(({ quota, unit }) => `${quota} ${unit}`).join(', '),
    fix: `request higher quotas in the cloud console, then set them in the program: quotas: { ${short.map(({ key, need }) => `${key}: ${need}`).join(', ')} }`,
  };
}

function neededQuotas({ masters, workers, publicApi }: YandexCloudProps, count: number): Required<YandexQuotas> {
  const groups = [
    { ...masters, count, dataDisk: etcdDiskSizeOf(masters) },
    ...(workers === undefined ? [] : [{ ...workers, dataDisk: 0 }]),
  ];
  const sum = (each: (group: (typeof groups)[number]) => number): number =>
    groups.reduce((total, group) => total + group.count * each(group), 0);
  const sizeOf = (type: MachineDisk): number =>
    sum(({ diskType = 'network-ssd', bootDiskSize = BOOT_DISK_SIZE, dataDisk }) =>
      diskType === type ? bootDiskSize + dataDisk : 0,
    );
  const balancers = Number(publicApi === true) + Number(workers?.balancer !== undefined);
  return {
    machines: sum(() => 1),
    cores: sum(({ cores, platform }) => (isHighFrequency(platform) ? 0 : cores)),
    highFrequencyCores: sum(({ cores, platform }) => (isHighFrequency(platform) ? cores : 0)),
    memory: sum(({ memory }) => memory),
    disks: sum(() => 1) + count,
    ssd: sizeOf('network-ssd'),
    nonreplicatedSsd: sizeOf('network-ssd-nonreplicated'),
    publicAddresses: balancers + sum(({ publicAddresses = false }) => Number(publicAddresses !== false)),
  };
}

/** What the cluster in the lock uses. Undefined if the lock does not record its machines. */
function usedQuotas(record: ClusterRecord, props: YandexCloudProps): Required<YandexQuotas> | undefined {
  const machines = listKeys(record, INSTANCE);
  const cores = sumField(record, machines, 'resources.cores');
  if (cores === 0) return undefined;
  const fast = machines.filter((key) => isHighFrequency(record.fields[`${key} platform_id`]?.value));
  const highFrequencyCores = sumField(record, fast, 'resources.cores');
  const disks = listKeys(record, DISK);
  const sizeOf = (type: MachineDisk): number => {
    const ofType = (keys: readonly string[], property: string): readonly string[] =>
      keys.filter((key) => record.fields[`${key} ${property}`]?.value === type);
    const boot = sumField(record, ofType(machines, 'boot_disk.initialize_params.type'), BOOT_SIZE);
    return ofType(disks, 'type').reduce((sum, key) => sum + diskSize(record, key), boot);
  };
  // A record has only a digest of a machine's interface, so its hosts are assumed to have what their role has now.
  const publicHosts = Object.values(record.hosts).filter(
    ({ role }) => ((role === 'master' ? props.masters : props.workers)?.publicAddresses ?? false) !== false,
  );
  return {
    machines: machines.length,
    cores: cores - highFrequencyCores,
    highFrequencyCores,
    memory: sumField(record, machines, 'resources.memory'),
    disks: machines.length + disks.length,
    ssd: sizeOf('network-ssd'),
    nonreplicatedSsd: sizeOf('network-ssd-nonreplicated'),
    publicAddresses: listKeys(record, BALANCER).length + publicHosts.length,
  };
}
