import { HaproxyService } from '../balancer/haproxy-service';
import { KeepalivedService } from '../balancer/keepalived-service';
import type { BalancerProgram, BalancerPrograms } from '../balancer/programs';
import type { ClusterLayout } from './cluster-plan';
import { CA_FILE } from './hosts/paths';
import type { ClusterSecrets } from './secrets/cluster-secrets';
import { chainForm } from './secrets/forms';

/** A host's load balancer configuration, as a file for operators to read. */
export interface BalancerFile {
  readonly host: string;
  readonly name: 'haproxy.cfg' | 'keepalived.conf';
  readonly text: string;
}

/** The load balancer configurations that the endpoint puts on the hosts. */
export function balancerFiles({ input }: ClusterLayout): readonly BalancerFile[] {
  return (input.endpoint?.parts ?? []).flatMap(({ host, parts }) =>
    parts.flatMap((part): readonly BalancerFile[] => {
      if (part instanceof HaproxyService) return [{ host, name: 'haproxy.cfg', text: part.configuration }];
      return part instanceof KeepalivedService ? [{ host, name: 'keepalived.conf', text: part.configuration }] : [];
    }),
  );
}

/** haproxy or keepalived on a host. */
export interface BalancerService {
  readonly host: string;
  readonly program: BalancerProgram;
  readonly programs: BalancerPrograms;
}

/** The services that the endpoint puts on the hosts. */
export function balancerServices({ input }: ClusterLayout): readonly BalancerService[] {
  return (input.endpoint?.parts ?? []).flatMap(({ host, parts }) =>
    parts.flatMap((part): readonly BalancerService[] => {
      if (part instanceof HaproxyService) return [{ host, program: 'haproxy', programs: part._programs }];
      return part instanceof KeepalivedService ? [{ host, program: 'keepalived', programs: part._programs }] : [];
    }),
  );
}

/** The load balancer images, if the balancers run in containers. */
export function balancerImages(layout: ClusterLayout): readonly string[] {
  return balancerServices(layout).flatMap(({ program, programs }) => programs.images?.[program] ?? []);
}

/** Adds a check that the CA includes its whole chain, if haproxy on the hosts uses it to verify the API servers. */
export function withVerifiableCa(secrets: ClusterSecrets, layout: ClusterLayout): ClusterSecrets {
  if (!balancerFiles(layout).some(({ text }) => text.includes(`ca-file ${CA_FILE}`))) return secrets;
  const { certificate, key } = secrets.kubernetesCa;
  return { ...secrets, kubernetesCa: { certificate: certificate.checked(chainForm), key } };
}
