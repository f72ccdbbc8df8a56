import type { SecretValue } from '../../core/secrets/secret-value';
import type { ControlPlane } from '../configuration/cluster-configuration';
import { initConfiguration } from '../configuration/node-configuration';
import { INIT_FILE } from '../facts/paths';
import { initScript } from '../hosts/join-script';
import type { ClusterPlan } from '../props/cluster-plan';

/** The files that `apply.sh --create-cluster` sends to the first master, by name. With a `phase`, its machine config has them. */
export function creationFiles(
  plan: ClusterPlan,
  controlPlane: ControlPlane,
  isDeployed: boolean,
): ReadonlyMap<string, string | SecretValue> {
  const { props, hosts, firstMaster } = plan;
  const files = new Map<string, string | SecretValue>();
  // `kvorum apply` sends later changes of the Pod network from this file.
  const needsNetwork = props.phase === undefined || isDeployed;
  if (needsNetwork && props.network.text !== undefined) files.set('network.yaml', props.network.text);
  if (props.phase !== undefined) return files;
  const host = hosts.find(({ name }) => name === firstMaster.name)!;
  files.set('init.yaml', initConfiguration(plan, host, controlPlane));
  files.set('init.sh', initScript({ plan, host: host.name, isMaster: true }, INIT_FILE));
  return files;
}
