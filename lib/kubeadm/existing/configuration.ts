import { posix } from 'node:path';

import { omitKeys } from '../../core/schema/fields-at';
import { CERTIFICATES } from '../../runbooks/certificates-folder';
import type { Document } from '../configuration/cluster-configuration';
import { KUBEADM_API } from '../configuration/cluster-configuration';
import type { ClusterLayout } from '../props/cluster-plan';
import type { ExistingKubeadmProps, KubeadmApiServer, KubeadmProcess } from './props';

/** A cluster whose hosts the user has set up. */
export interface ExistingPlan extends ClusterLayout {
  readonly props: ExistingKubeadmProps;
}

/** The default folder of the etcd data. */
export const ETCD_DATA = '/var/lib/etcd';

const POLICY_FLAG = 'audit-policy-file';

/** The ClusterConfiguration. It gets none of the library's defaults: they would change a working cluster. */
export function existingConfiguration(plan: ExistingPlan): Document {
  const { props, input, endpoint } = plan;
  const { kubernetesVersion, controllerManager, scheduler, localEtcd, ...others } = props;
  const apiServer = apiServerOf(plan);
  const external = input.etcd?.external;
  return {
    apiVersion: KUBEADM_API,
    kind: 'ClusterConfiguration',
    kubernetesVersion: kubernetesVersion.tag,
    ...(input.endpoint && { controlPlaneEndpoint: `${endpoint.host}:${endpoint.port}` }),
    ...omitKeys(others, 'patches', 'nodeRegistration', 'toolImage'),
    ...(apiServer && { apiServer: withFlagList(apiServer) }),
    ...(controllerManager && { controllerManager: withFlagList(controllerManager) }),
    ...(scheduler && { scheduler: withFlagList(scheduler) }),
    ...(localEtcd && { etcd: { local: withFlagList(localEtcd) } }),
    ...(external && { etcd: { external: external.kubeadm } }),
  };
}

/** The audit policy, with its path on the masters; undefined without a policy, or if no mount covers its path. */
export function auditFile(plan: ExistingPlan): { readonly path: string; readonly content: string } | undefined {
  const { audit } = plan.input;
  if (audit === undefined) return undefined;
  const { extraArgs = {}, extraVolumes = [] } = apiServerOf(plan) ?? {};
  const inPod = [extraArgs[POLICY_FLAG]].flat().at(-1) ?? '';
  // kubeadm always mounts the certificate folder, and some clusters keep their policy there.
  const { certificatesDir = CERTIFICATES } = plan.props;
  const [mount] = [...extraVolumes, { hostPath: certificatesDir, mountPath: certificatesDir }]
    .filter(({ mountPath }) => `${inPod}/`.startsWith(posix.join(mountPath, '/')))
    .sort((a, b) => b.mountPath.length - a.mountPath.length);
  return mount && { path: posix.join(mount.hostPath, inPod.slice(mount.mountPath.length)), content: audit.toYaml() };
}

function apiServerOf({ props: { apiServer }, input: { audit } }: ExistingPlan): KubeadmApiServer | undefined {
  const { extraArgs = {}, extraVolumes = [] } = apiServer ?? {};
  if (audit === undefined || POLICY_FLAG in extraArgs) return apiServer;
  const logPath = extraArgs['audit-log-path'];
  const needed = audit.forApiServer(typeof logPath === 'string' ? { logPath } : {});
  const missing = needed.extraVolumes.filter(
    ({ mountPath }) => !extraVolumes.some((own) => own.mountPath === mountPath),
  );
  return {
    ...apiServer,
    extraArgs: { ...Object.fromEntries(needed.extraArgs.map(({ name, value }) => [name, value])), ...extraArgs },
    extraVolumes: [...extraVolumes, ...missing],
  };
}

function withFlagList({ extraArgs, ...others }: KubeadmProcess): Document {
  if (extraArgs === undefined) return others;
  const flags = Object.entries(extraArgs).flatMap(([name, values]) =>
    [values].flat().map((value) => ({ name, value })),
  );
  return { ...others, extraArgs: flags };
}
