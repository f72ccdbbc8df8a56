import { digestOf } from '../../core/digest';
import { toYaml } from '../../core/output/yaml';
import type { ClusterPlan } from '../cluster-plan';
import type { KubeadmProps } from '../kubeadm-props';
import { checkedContent } from './api-server-files';
import type { ComponentSettings, HostPathMount } from './component';
import { fileFlag, joined, plainFlags } from './component';
import { ENCRYPTION_FILE, encryptionConfiguration } from './encryption';

/** The first release in which anonymous requests can be limited to some paths by a configuration of version 1. */
export const LIMITED_ANONYMOUS = 34;
const ANONYMOUS_FILE = '/etc/kubernetes/authentication/config.yaml';
const HEALTH_PAGES = ['/livez', '/readyz', '/healthz'];
/** Longer than two checks of a balancer, so that it has stopped sending requests when the server closes its port. */
const DRAIN = '10s';
const DEFAULT_EVICTION = '5m';

/** The API server: flags, volumes, and the files that they name. */
export function apiServerSettings(plan: ClusterPlan): ComponentSettings {
  const { props, input } = plan;
  const { encryption = 'secretbox', nodeFailure, auditLog } = props;
  const { audit } = input;
  return joined([
    plainFlags({ 'shutdown-delay-duration': DRAIN, ...tolerations(nodeFailure?.evictAfter) }),
    ...(audit === undefined ? [] : [auditSettings(audit.forApiServer(auditLog))]),
    ...(encryption === 'none'
      ? []
      : [fileFlag('encryption-provider-config', 'encryption', ENCRYPTION_FILE, encryptionConfiguration(plan))]),
    ...(limitsAnonymous(props) ? [anonymousSettings()] : []),
    ownSettings(props),
  ]);
}

function limitsAnonymous({ files = [], kubernetesVersion }: KubeadmProps): boolean {
  return kubernetesVersion.isAtLeast(LIMITED_ANONYMOUS) && !files.some(({ flag }) => flag === 'authentication-config');
}

/** The files of the API server that a cluster lacks if it was created with an earlier version of Kubernetes. */
export function filesOfLaterVersions(props: KubeadmProps): readonly string[] {
  return limitsAnonymous(props) ? [ANONYMOUS_FILE] : [];
}

/** How long a Pod stays bound to a node that does not answer. */
function tolerations(evictAfter: string | undefined): Readonly<Record<string, string>> {
  if (evictAfter === undefined || evictAfter === DEFAULT_EVICTION) return {};
  const value = String(secondsOf(evictAfter));
  return { 'default-not-ready-toleration-seconds': value, 'default-unreachable-toleration-seconds': value };
}

function secondsOf(span: string): number {
  const [, minutes = '0', seconds = '0'] = /^(?:(\d+)m)?(?:(\d+)s)?$/.exec(span) ?? [];
  return Number(minutes) * 60 + Number(seconds);
}

type ApiServerAudit = ReturnType<NonNullable<ClusterPlan['input']['audit']>['forApiServer']>;

function auditSettings({ path, content, extraArgs, extraVolumes }: ApiServerAudit): ComponentSettings {
  return { flags: extraArgs, mounts: extraVolumes, files: [{ path, content }] };
}

/** The program's own files and folders. The names of their volumes do not depend on their order. */
function ownSettings({ files = [], folders = [] }: KubeadmProps): ComponentSettings {
  const nameOf = (path: string): string => `own-${digestOf(path, 8)}`;
  const mounts = folders.map((path): HostPathMount => ({
    name: nameOf(path),
    hostPath: path,
    mountPath: path,
    readOnly: false,
    pathType: 'DirectoryOrCreate',
  }));
  return joined([
    ...files.map((file) => fileFlag(file.flag, file.flag ?? nameOf(file.path), file.path, checkedContent(file))),
    { flags: [], mounts, files: [] },
  ]);
}

/** Balancers and hosts that join ask for the health without credentials; nothing else is answered to them. */
function anonymousSettings(): ComponentSettings {
  const text = toYaml({
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'AuthenticationConfiguration',
    anonymous: { enabled: true, conditions: HEALTH_PAGES.map((path) => ({ path })) },
  });
  return fileFlag('authentication-config', 'authentication', ANONYMOUS_FILE, text);
}
