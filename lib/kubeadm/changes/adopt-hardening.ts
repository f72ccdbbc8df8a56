import type { IMachine, IMachinePart } from '../../machine/config/machine';
import { filesOfLaterVersions } from '../configuration/api-server';
import type { ControlPlane } from '../configuration/cluster-configuration';
import { componentFiles } from '../configuration/cluster-configuration';
import { ADMISSION_FLAG, hasOwnFlag, POD_SECURITY_FILE, renderPodSecurity } from '../configuration/hardened-components';
import { hardeningParts } from '../hosts/hardening/parts';
import type { ClusterPlan } from '../props/cluster-plan';
import type { HardenClusterProps, HostSetup } from '../runbooks/hardening/harden-cluster';

const UNITS = '/etc/systemd/system';

/** What `harden-cluster` brings to a running cluster, in addition to the kubeadm configuration. */
export function adoptionOf(
  plan: ClusterPlan,
  controlPlane: ControlPlane,
): Pick<HardenClusterProps, 'masters' | 'workers' | 'podSecurity'> {
  const { props } = plan;
  const hardening = plan.hardening!;
  // The new manifests mount these files, which an upgraded master lacks.
  const later = componentFiles(controlPlane).flatMap(({ path, content }) =>
    filesOfLaterVersions(props).includes(path) && typeof content === 'string' ? [{ path, content, mode: 0o644 }] : [],
  );
  const podSecurity = {
    path: POD_SECURITY_FILE,
    warning: renderPodSecurity(hardening, 'warn'),
    enforcing: renderPodSecurity(hardening, 'enforce'),
    exemptNamespaces: hardening.exemptNamespaces,
  };
  const masters = plan.masters.map(({ name }): [string, HostSetup] => {
    const { files, units } = recordSetup(hardeningParts(plan, { name, role: 'master' }));
    return [name, { files: [...files, ...later], units }];
  });
  return {
    masters: new Map(masters),
    workers: recordSetup(hardeningParts(plan, { name: '', role: 'worker' })),
    podSecurity: hasOwnFlag(props, 'apiServer', ADMISSION_FLAG) ? undefined : podSecurity,
  };
}

/** Records what the parts add to a machine, so that running hosts get the same files as new ones. */
function recordSetup(parts: readonly IMachinePart[]): HostSetup {
  const files: HostSetup['files'][number][] = [];
  const units: string[] = [];
  const add = (path: string, content: unknown, mode = 0o644): void => {
    if (typeof content !== 'string') throw new Error(`harden-cluster cannot deliver ${path}: it is not plain text`);
    files.push({ path, content, mode });
  };
  const recorder: Pick<IMachine, 'addFile' | 'addUnit' | 'addDropIn'> & { readonly os: { readonly setup: string } } = {
    // Requests to an installer are left to apply.sh.
    os: { setup: 'ignition' },
    addFile: ({ path, contents, mode }) => add(path, contents, mode),
    addDropIn: ({ of, name, contents }) => add(`${UNITS}/${of}.d/${name}`, contents),
    addUnit: ({ name, contents, enabled }) => {
      add(`${UNITS}/${name}`, contents);
      if (enabled === true) units.push(name);
    },
  };
  for (const part of parts) part.bind(recorder as IMachine);
  return { files, units };
}
