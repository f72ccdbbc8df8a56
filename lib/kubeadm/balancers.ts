import { HaproxyService } from '../balancer/haproxy-service';
import { KeepalivedService } from '../balancer/keepalived-service';
import type { ClusterLayout } from './cluster-plan';
import { CA_FILE } from './hosts/paths';
import type { ClusterSecrets } from './secrets/cluster-secrets';
import { chainForm } from './secrets/forms';

/** The configuration of a balancer on a host, as a file for people. */
export interface BalancerFile {
  readonly host: string;
  readonly name: 'haproxy.cfg' | 'keepalived.conf';
  readonly text: string;
}

/** The configurations of the balancers that the endpoint puts on the hosts. */
export function balancerFiles({ input }: ClusterLayout): readonly BalancerFile[] {
  return (input.endpoint?.parts ?? []).flatMap(({ host, parts }) =>
    parts.flatMap((part): readonly BalancerFile[] => {
      if (part instanceof HaproxyService) return [{ host, name: 'haproxy.cfg', text: part.configuration }];
      return part instanceof KeepalivedService ? [{ host, name: 'keepalived.conf', text: part.configuration }] : [];
    }),
  );
}

/** The images of the balancers, where they run in containers. */
export function balancerImages({ input }: ClusterLayout): readonly string[] {
  return (input.endpoint?.parts ?? []).flatMap(({ parts }) =>
    parts.flatMap((part) => {
      const image = part instanceof HaproxyService || part instanceof KeepalivedService ? part.image : undefined;
      return image === undefined ? [] : [image];
    }),
  );
}

/** The secrets, with a check that the CA has its whole chain, if a haproxy on the hosts verifies API servers by it. */
export function withVerifiableCa(secrets: ClusterSecrets, layout: ClusterLayout): ClusterSecrets {
  if (!balancerFiles(layout).some(({ text }) => text.includes(`ca-file ${CA_FILE}`))) return secrets;
  const { certificate, key } = secrets.kubernetesCa;
  return { ...secrets, kubernetesCa: { certificate: certificate.checked(chainForm), key } };
}
