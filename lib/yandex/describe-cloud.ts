import { STORED } from '../changes/lock/stored-values';
import type { ClusterContext } from '../roles/cluster-context';
import type { ClusterDescription } from '../roles/cluster-description';
import { describeStacks } from '../terraform/describe-stacks';
import { toStateId } from '../terraform/state-address';
import { INSTANCE, REPLACING } from './changes/recorded-resources';
import type { YandexCloudProps } from './yandex-cloud-props';

/** What the lock records about the machines, disks and networks, and about the props that no resource shows. */
export function describeCloud(context: ClusterContext, props: YandexCloudProps): ClusterDescription {
  const { replacing, addressOffset = 0, publicApi } = props;
  const fields = { ...describeStacks(context).fields };
  if (replacing !== undefined) {
    fields[`${INSTANCE}${toStateId(replacing)} ${REPLACING}`] = { value: replacing, change: 'replaces' };
  }
  if (addressOffset !== 0) fields['yandex addressOffset'] = { value: addressOffset, change: 'refused' };
  return { fields, route: publicApi === true ? { balancer: STORED.cloudBalancer } : {} };
}
