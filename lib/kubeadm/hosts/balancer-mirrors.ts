import { fullImageName } from '../../core/values/image-name';
import type { IMachine, IMachinePart } from '../../machine/config/machine';
import type { EndpointService } from '../../roles/plans';
import { SystemdDropIn } from '../../systemd/unit';
import type { ClusterPlan } from '../props/cluster-plan';
import { crioFiles } from '../props/runtime/runtime-files';
import type { RegistryMirror } from '../props/runtime/runtime-options';
import { endpointServices } from './balancers';

/**
 * Returns the parts that give podman the runtime's mirrors, on a host where it pulls the images of haproxy and keepalived.
 * podman reads the same files as CRI-O, but must be told where the logins are.
 */
export function balancerMirrorParts(plan: ClusterPlan): (host: string) => readonly IMachinePart[] {
  const { type, options } = plan.props.runtime._source;
  const { mirrors = [] } = options;
  const services = endpointServices(plan).filter(
    (service) => service._balancer !== undefined && mirrors.some((mirror) => serves(mirror, service)),
  );
  const used = mirrors.filter((mirror) => services.some((service) => serves(mirror, service)));
  const files = crioFiles({ mirrors: used }, plan.props.kubernetesVersion.pauseImage);
  const logins = files.find(({ path }) => path.endsWith('/auth.json'));
  const missing =
    type === 'crio' ? [] : files.filter((file) => file === logins || file.path.startsWith('/etc/containers/'));

  const bind = (machine: IMachine, own: readonly EndpointService[]): void => {
    for (const file of missing) {
      // The program may configure podman itself. A link cannot yield, but podman reads every .crt file of the folder.
      if ('target' in file) machine.addLink({ ...file, path: file.path.replace(/ca\.crt$/, 'kvorum-ca.crt') });
      else machine.addFile(file, { yieldsTo: file.path });
    }
    if (logins === undefined) return;
    const service = { Environment: { REGISTRY_AUTH_FILE: logins.path } };
    for (const { unit } of own) machine.addDropIn(new SystemdDropIn({ of: unit!, name: '40-logins', service }));
  };
  const usesPodman = new Set(
    plan.hosts.filter(({ machine }) => machine?.os?.images === 'podman').map(({ name }) => name),
  );
  const byHost = Map.groupBy(services, ({ host }) => host);
  return (host) => {
    const own = usesPodman.has(host) ? byHost.get(host) : undefined;
    return own === undefined ? [] : [{ name: 'balancer-mirrors', bind: (machine) => bind(machine, own) }];
  };
}

/** Whether the image of a service is in the mirrored registry, or names the mirror itself. */
function serves({ registry, mirror }: RegistryMirror, { image }: EndpointService): boolean {
  return image !== undefined && [registry, mirror].some((prefix) => fullImageName(image).startsWith(`${prefix}/`));
}
