import { digestOf } from '../../core/digest';
import type { ClusterPlan } from '../props/cluster-plan';
import type { KubeadmProps } from '../props/kubeadm-props';
import { checkedContent } from './api-server-files';
import { AUTHENTICATION_FLAG, authenticationFile, limitsAnonymous } from './authentication';
import type { ComponentSettings, HostPathMount } from './component';
import { fileFlag, mergeSettings, plainFlags } from './component';
import { ENCRYPTION_FILE, encryptionConfiguration } from './encryption';

/** Longer than two load balancer checks, so that the balancer stops sending requests before the server closes its port. */
const DRAIN = '10s';
/** The flag of `drainWatches`. */
export const WATCH_FLAG = 'shutdown-watch-termination-grace-period';
/** Together with `DRAIN`, it is below the 30 seconds after which the kubelet kills the server. */
const WATCH_DRAIN = '5s';
const DEFAULT_EVICTION = '5m';

/** The API server's flags and volumes, and the files that they refer to. */
export function apiServerSettings(plan: ClusterPlan): ComponentSettings {
  const { props, input } = plan;
  const { encryption = 'secretbox', nodeFailure, auditLog } = props;
  const { audit } = input;
  const authentication = authenticationFile(props);
  return mergeSettings([
    plainFlags({
      'shutdown-delay-duration': DRAIN,
      ...(props.drainWatches === true && !hasWatchFlag(props) && { [WATCH_FLAG]: WATCH_DRAIN }),
      ...tolerations(nodeFailure?.evictAfter),
    }),
    ...(audit === undefined ? [] : [auditSettings(audit.forApiServer(auditLog))]),
    ...(encryption === 'none'
      ? []
      : [fileFlag('encryption-provider-config', 'encryption', ENCRYPTION_FILE, encryptionConfiguration(plan))]),
    ...(authentication === undefined
      ? []
      : [fileFlag(AUTHENTICATION_FLAG, 'authentication', authentication.path, authentication.content)]),
    ownSettings(props),
  ]);
}

/** The program's own value takes precedence. */
function hasWatchFlag({ extraArgs }: KubeadmProps): boolean {
  return extraArgs?.apiServer?.[WATCH_FLAG] !== undefined;
}

/** The API server files that a cluster lacks if it was created with an earlier Kubernetes version. */
export function laterFiles(props: KubeadmProps): readonly { readonly path: string; readonly content: string }[] {
  const file = authenticationFile(props);
  return file !== undefined && limitsAnonymous(props) ? [file] : [];
}

/** The paths of `laterFiles`. */
export function filesOfLaterVersions(props: KubeadmProps): readonly string[] {
  return laterFiles(props).map(({ path }) => path);
}

/** How long a Pod stays bound to an unreachable node. */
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

/** The program's own files and folders. Their volume names do not depend on their order. */
function ownSettings({ files = [], folders = [] }: KubeadmProps): ComponentSettings {
  const nameOf = (path: string): string => `own-${digestOf(path, 8)}`;
  const mounts = folders.map((path): HostPathMount => ({
    name: nameOf(path),
    hostPath: path,
    mountPath: path,
    readOnly: false,
    pathType: 'DirectoryOrCreate',
  }));
  return mergeSettings([
    ...files.map((file) => fileFlag(file.flag, file.flag ?? nameOf(file.path), file.path, checkedContent(file))),
    { flags: [], mounts, files: [] },
  ]);
}
