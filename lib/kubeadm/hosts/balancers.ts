import type { BuiltInBalancer, EndpointService } from '../../roles/plans';
import { CA_FILE } from '../facts/paths';
import type { ClusterLayout } from '../props/cluster-plan';
import type { ClusterSecrets } from '../props/secrets/cluster-secrets';
import { chainForm } from '../props/secrets/forms';
import type { KubeadmRunbooksProps } from '../runbooks/cluster';

/** haproxy or keepalived on a host. */
export interface BalancerService extends BuiltInBalancer {
  readonly host: string;
}

/** A host's load balancer configuration, as a file for operators to read. */
export interface BalancerFile {
  readonly host: string;
  readonly name: string;
  readonly text: string;
}

const FILE_NAMES = { haproxy: 'haproxy.cfg', keepalived: 'keepalived.conf' } as const;

/** Everything that the endpoint runs on the hosts. */
export function endpointServices({ input }: ClusterLayout): readonly EndpointService[] {
  return input.endpoint?.services ?? [];
}

/** The services of the endpoint that are haproxy or keepalived. */
export function balancerServices(layout: ClusterLayout): readonly BalancerService[] {
  return endpointServices(layout).flatMap(({ host, _balancer }) => (_balancer ? [{ ..._balancer, host }] : []));
}

/** The load balancer configurations that the endpoint puts on the hosts. */
export function balancerFiles(layout: ClusterLayout): readonly BalancerFile[] {
  return balancerServices(layout).map(({ host, program, configuration: text }) => ({
    host,
    name: FILE_NAMES[program],
    text,
  }));
}

/** The images of the endpoint's services that run in containers. */
export function balancerImages(layout: ClusterLayout): readonly string[] {
  return endpointServices(layout).flatMap(({ image }) => image ?? []);
}

/** The files and units of services, as items of the installer. */
export function installerItems(services: readonly EndpointService[]): readonly string[] {
  return [...new Set(services.flatMap(({ files, unit }) => (unit === undefined ? files : [...files, `unit ${unit}`])))];
}

/** What the runbooks watch on the masters: their load balancers, and the virtual IP if they hold it. */
export function balancersOfMasters(
  layout: ClusterLayout,
): Pick<KubeadmRunbooksProps, 'balancers' | 'virtualIp' | 'virtualIpPort'> {
  const { firstMaster, input } = layout;
  const balancers = balancerServices(layout).flatMap(({ host, program }) => (host === firstMaster.name ? program : []));
  const virtualIp = input.endpoint?.virtualIp;
  if (!virtualIp?.hosts.includes(firstMaster.name)) return { balancers };
  return { balancers, virtualIp: virtualIp.address, virtualIpPort: virtualIp.port };
}

/** Adds a check that the CA includes its whole chain, if the endpoint uses it to verify the API servers. */
export function withVerifiableCa(secrets: ClusterSecrets, layout: ClusterLayout): ClusterSecrets {
  if (!endpointServices(layout).some(({ caFiles = [] }) => caFiles.includes(CA_FILE))) return secrets;
  const { certificate, key } = secrets.kubernetesCa;
  return { ...secrets, kubernetesCa: { certificate: certificate.checked(chainForm), key } };
}
