import type { ObjectSchema } from '../../core/schema/schema';
import { optional, text } from '../../core/schema/schema';
import type { ClusterDescription } from '../../roles/cluster-description';
import { describeBySchema } from '../changes/describe-cluster';
import { DNS_DOMAIN, SERVICE_SUBNET } from '../configuration/cluster-configuration';
import type { ExistingPlan } from './configuration';
import { EXISTING_FIELDS } from './props';

const FIXED = optional(text(), { change: 'refused' });

/** The networks have the same keys as in `Kubeadm` records, because `kvorum accept` reads and corrects them by these keys. */
const RECORDED: ObjectSchema = {
  type: 'object',
  fields: { ...EXISTING_FIELDS, network: FIXED, serviceSubnet: FIXED, dnsDomain: FIXED },
};

/** The version and the settings of the cluster, for the lock. */
export function describeExisting(plan: ExistingPlan): ClusterDescription {
  const { kubernetesVersion, networking = {} } = plan.props;
  const { podSubnet: network, serviceSubnet = SERVICE_SUBNET, dnsDomain = DNS_DOMAIN } = networking;
  const given = { ...plan.props, kubernetesVersion: kubernetesVersion.version, network, serviceSubnet, dnsDomain };
  const { host, port } = plan.endpoint;
  return { ...describeBySchema(plan, RECORDED, given), route: { endpoint: `${host}:${port}` } };
}
