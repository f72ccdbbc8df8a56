import { filesOfLaterVersions } from '../configuration/api-server';
import type { ControlPlane } from '../configuration/cluster-configuration';
import { componentFiles } from '../configuration/cluster-configuration';
import { ADMISSION_FLAG, hasOwnFlag, POD_SECURITY_FILE, renderPodSecurity } from '../configuration/hardened-components';
import { hardeningParts } from '../hosts/hardening/parts';
import type { ClusterPlan } from '../props/cluster-plan';
import type { HardenClusterProps } from '../runbooks/hardening/harden-cluster';
import type { HostSetup } from '../runbooks/steps/host-files';
import { recordSetup } from './host-setup';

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
    const { files, units } = recordSetup(hardeningParts(plan, { role: 'master' }));
    return [name, { files: [...files, ...later], units }];
  });
  return {
    masters: new Map(masters),
    workers: recordSetup(hardeningParts(plan, { role: 'worker' })),
    podSecurity: hasOwnFlag(props, 'apiServer', ADMISSION_FLAG) ? undefined : podSecurity,
  };
}
