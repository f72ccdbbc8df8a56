import { LOG_RETENTION } from '../../audit/api-server';
import type { DistributionSettings } from '../../roles/distribution-settings';
import { backupSettings } from '../../roles/distribution-settings';
import type { ClusterPlan } from '../props/cluster-plan';
import type { KubeadmExtraArgs } from '../props/kubeadm-props';
import type { OidcOptions } from '../props/oidc';
import { kubeProxyFields } from './addon-settings';
import { DNS_DOMAIN, REGISTRY, SERVICE_SUBNET } from './cluster-configuration';

/** How much of the audit log each master keeps. */
export interface AuditLogSettings {
  /** Number of days after which a rotated file is deleted. */
  readonly maxAge: number;
  /** Number of rotated files. */
  readonly maxBackups: number;
  /** Size at which the log is rotated, in megabytes. */
  readonly maxSize: number;
}

/** The settings of `Kubeadm`. Those that are named like a prop have its meaning. */
export interface KubeadmSettings extends DistributionSettings {
  /** The Kubernetes version, for example `1.36.3`. */
  readonly kubernetesVersion: string;
  /** Its minor number: 36 for `1.36.3`. */
  readonly kubernetesMinor: number;
  /** Whether the cluster is hardened. Without the prop, a running cluster has the value that is in its lock. */
  readonly hardening: boolean;
  /** The namespaces that a hardened cluster exempts from Pod Security, including those that it needs itself. */
  readonly exemptNamespaces: readonly string[];
  /** Whether the masters renew their certificates. */
  readonly certificateRenewal: boolean;
  /** Which certificates of `pki/ca.crt` are trusted for clients. */
  readonly clientCa: 'signing' | 'chain';
  /** Undefined if the cluster has no audit policy, or has it in `files`. */
  readonly auditLog: AuditLogSettings | undefined;
  /** Whether etcd runs outside the masters. */
  readonly externalEtcd: boolean;
  /** The container runtime: `containerd` or `CRI-O`. */
  readonly runtime: string;
  /** The registry with the images of the control plane. */
  readonly imageRepository: string;
  /** The mode of kube-proxy; false if the cluster has none. */
  readonly kubeProxy: 'iptables' | 'nftables' | false;
  /** Whether kubeadm installs CoreDNS. */
  readonly coreDns: boolean;
  /** Whether the components serve their metrics on the hosts' addresses. */
  readonly exposeMetrics: boolean;
  /** Whether ordinary Pods can run on the masters. */
  readonly mastersSchedulable: boolean;
  /** The OpenID Connect provider, as in the program; undefined if there is none. */
  readonly oidc: OidcOptions | undefined;
  /** The flags that the program adds. */
  readonly extraArgs: KubeadmExtraArgs;
  /** The KubeletConfiguration fields that the program sets for all hosts. */
  readonly kubelet: Readonly<Record<string, unknown>>;
  /** The feature gates of kubeadm that the program sets. */
  readonly featureGates: Readonly<Record<string, boolean>>;
}

export function kubeadmSettings({ props, input, hardening }: ClusterPlan): KubeadmSettings {
  const { kubernetesVersion, files = [] } = props;
  const hasFile = (name: string): boolean => files.some(({ flag }) => flag === name);
  const kubeProxy = kubeProxyFields(props);
  return {
    kubernetesVersion: kubernetesVersion.version,
    kubernetesMinor: kubernetesVersion.minor,
    auditPolicy: input.audit !== undefined || hasFile('audit-policy-file'),
    encryptsSecrets: props.encryption !== 'none' || hasFile('encryption-provider-config'),
    ...backupSettings(input),
    podSubnet: props.network.podSubnet,
    serviceSubnet: props.serviceSubnet ?? SERVICE_SUBNET,
    dnsDomain: props.dnsDomain ?? DNS_DOMAIN,
    hardening: hardening !== undefined,
    exemptNamespaces: hardening?.exemptNamespaces ?? [],
    certificateRenewal: props.certificateRenewal!,
    clientCa: props.clientCa!,
    auditLog: input.audit && { ...LOG_RETENTION, ...props.auditLog },
    externalEtcd: input.etcd?.external !== undefined,
    runtime: props.runtime.name,
    imageRepository: props.imageRepository ?? REGISTRY,
    kubeProxy: kubeProxy === undefined ? false : (kubeProxy.mode ?? 'iptables'),
    coreDns: props.coreDns !== false,
    exposeMetrics: props.exposeMetrics === true,
    mastersSchedulable: props.mastersSchedulable === true,
    oidc: props.oidc,
    extraArgs: props.extraArgs ?? {},
    kubelet: props.kubelet ?? {},
    featureGates: props.featureGates ?? {},
  };
}
