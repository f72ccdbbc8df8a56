import type { FindingDetails } from '../core/errors/error';
import { Findings } from '../core/errors/findings';
import type { ClusterContext } from '../roles/cluster-context';
import type { DistributionPlan } from '../roles/plans';
import { CLOUD } from './codes';
import type { YandexQuotas } from './facts/quotas';
import { NEW_CLOUD } from './facts/quotas';
import type { MachineDisk } from './machine-props';
import { BOOT_DISK_SIZE } from './machine-props';
import { etcdDiskSizeOf } from './master-instance';
import type { YandexCloudProps } from './yandex-cloud-props';

/** Warns about quotas that are too low. A running cluster is checked only if its program sets `quotas`. */
export function reportQuotas(
  { chart, deployed, masters }: ClusterContext,
  props: YandexCloudProps,
  { isRunning }: DistributionPlan,
): void {
  if (props.quotas === undefined && (isRunning === true || deployed !== undefined)) return;
  const advice = quotaAdvice(props, masters);
  if (advice !== undefined) Findings.of(chart).report(CLOUD.quota, advice);
}

function quotaAdvice(props: YandexCloudProps, masters: number): FindingDetails | undefined {
  const needed = neededQuotas(props, masters);
  const short = (Object.keys(NEW_CLOUD) as (keyof YandexQuotas)[])
    .map((key) => ({
      key,
      need: needed[key],
      quota: props.quotas?.[key] ?? NEW_CLOUD[key][0],
      unit: NEW_CLOUD[key][1],
    }))
    .filter(({ need, quota }) => need > quota);
  if (short.length === 0) return undefined;
  return {
    message: `the cluster does not fit into ${props.quotas === undefined ? 'the quotas of a new cloud' : 'its quotas'}`,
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
    cores: sum(({ cores }) => cores),
    memory: sum(({ memory }) => memory),
    disks: sum(() => 1) + count,
    ssd: sizeOf('network-ssd'),
    nonreplicatedSsd: sizeOf('network-ssd-nonreplicated'),
    publicAddresses: balancers + sum(({ publicAddresses = false }) => Number(publicAddresses !== false)),
  };
}
