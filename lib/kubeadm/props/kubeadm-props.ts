import { FLAG_NAME, ANY_LABEL, LABEL_PATTERN, PLAIN_PATH_PATTERN, SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import {
  either,
  flag,
  instance,
  integer,
  jsonObject,
  list,
  map,
  object,
  oneOf,
  optional,
  required,
  secret,
  text,
} from '../../core/schema/schema';
import type { SecretValue } from '../../core/secrets/secret-value';
import { SecretValue as Secret } from '../../core/secrets/secret-value';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import { NETWORK_FORM } from '../../core/values/ip';
import type { RebootWindow } from '../../machine/parts/update-reboots';
import { REBOOT_WINDOW } from '../../machine/parts/update-reboots';
import type { KubernetesVersion } from '../facts/kubernetes-version';
import { KUBERNETES_VERSION } from '../facts/kubernetes-version';
import type { CoreDnsOptions } from './core-dns';
import { CORE_DNS } from './core-dns';
import type { HostCheck } from './host-check-names';
import { HOST_CHECKS } from './host-check-names';
import type { KubeProxyOptions } from './kube-proxy';
import { KUBE_PROXY } from './kube-proxy';
import type { KubernetesPrograms } from './kubernetes-programs';
import { KUBERNETES_PROGRAMS } from './kubernetes-programs';
import type { ClusterNetwork } from './network/cluster-network';
import { CLUSTER_NETWORK } from './network/cluster-network';
import type { OidcOptions } from './oidc';
import { OIDC } from './oidc';
import type { ContainerRuntime } from './runtime/container-runtime';
import { CONTAINER_RUNTIME } from './runtime/container-runtime';
import type { HttpProxy } from './runtime/runtime-options';
import { HTTP_PROXY } from './runtime/runtime-options';
import type { ClusterSecrets } from './secrets/cluster-secrets';
import { CLUSTER_SECRETS } from './secrets/cluster-secrets';

/** A file for the API server. It is written to every master, and mounted into the Pod. */
export interface ApiServerFile {
  /**
   * The flag that gets the path, without hyphens, for example `admission-control-config-file`.
   *
   * @default - none: another file refers to this one, such as the kubeconfig of a webhook
   */
  readonly flag?: string;
  /** Path on the masters, for example /etc/kubernetes/admission/config.yaml. */
  readonly path: string;
  /** The content. If it is a secret, only root can read the file. */
  readonly content: string | SecretValue;
  /**
   * Raise this number when the value of a secret `content` has changed. A plan reads no secrets, so it needs the number to see
   * the change.
   *
   * @default - none
   */
  readonly revision?: number;
}

/** How much of the audit log each master keeps. It takes up to `maxSize` times (`maxBackups` + 1) of its disk. */
export interface AuditLogRetention {
  /**
   * Number of days after which a rotated file is deleted.
   *
   * @default 30
   */
  readonly maxAge?: number;
  /**
   * Number of rotated files to keep, regardless of their age.
   *
   * @default 10
   */
  readonly maxBackups?: number;
  /**
   * Size at which the log is rotated, in megabytes.
   *
   * @default 100
   */
  readonly maxSize?: number;
}

/** Additional flags of the components, by name without hyphens: `{ apiServer: { 'event-ttl': '2h' } }`. */
export interface KubeadmExtraArgs {
  /**
   * Flags of kube-apiserver.
   *
   * @default - none
   */
  readonly apiServer?: Readonly<Record<string, string>>;
  /**
   * Flags of kube-controller-manager.
   *
   * @default - none
   */
  readonly controllerManager?: Readonly<Record<string, string>>;
  /**
   * Flags of kube-scheduler.
   *
   * @default - none
   */
  readonly scheduler?: Readonly<Record<string, string>>;
  /**
   * Flags of etcd on the masters. A change restarts one member at a time, and rolls back one that does not start.
   *
   * @default - none
   */
  readonly etcd?: Readonly<Record<string, string>>;
  /**
   * Flags of the kubelet on every host. On Debian and Ubuntu, `apply.sh` delivers a change to running nodes.
   *
   * @default - none
   */
  readonly kubelet?: Readonly<Record<string, string>>;
}

/** When an unreachable node counts as lost, and when its Pods move. */
export interface NodeFailure {
  /**
   * Time after which the node counts as lost.
   *
   * @default - the default of the version: 50s since 1.32
   */
  readonly grace?: string;
  /**
   * Time after which its Pods are started elsewhere.
   *
   * @default 5m
   */
  readonly evictAfter?: string;
}

/** The files with which the API servers connect to an external etcd. */
export interface EtcdClientSecrets {
  /** The CA of the servers, PEM. */
  readonly ca: SecretValue;
  /** The client certificate of the API servers, PEM. */
  readonly certificate: SecretValue;
  /** The key of the certificate, PEM. */
  readonly key: SecretValue;
}

/** Options of `KubeadmProps.hardening`. */
export interface KubeadmHardening {
  /**
   * Namespaces to which Pod Security does not apply. `kube-system` and the namespaces of the Pod network's manifest are
   * always exempt. A label on a namespace does the same without a restart of the API servers.
   *
   * @default - none
   */
  readonly exemptNamespaces?: readonly string[];
}

/** Props of `Kubeadm`. */
export interface KubeadmProps {
  /** The Kubernetes version, with its patch number. In a running cluster, the runbook `upgrade-kubernetes` applies a change. */
  readonly kubernetesVersion: KubernetesVersion;
  /**
   * Lets hosts form a cluster on their own.
   * `bootstrap`: the first master creates the control plane on its first boot, without a
   * login, unless an API server answers at the endpoint. `steady`: the cluster runs, and every rebuilt host joins it.
   *
   * @default - hosts can only join. `kvorum apply`, or `apply.sh --create-cluster`, creates the cluster over SSH
   */
  readonly phase?: 'bootstrap' | 'steady';
  /** The CAs and keys of the cluster, created by `kvorum secrets init`. */
  readonly secrets: ClusterSecrets;
  /**
   * Where kubeadm, the kubelet and kubectl come from.
   *
   * @default - the image if it contains them; otherwise `release()` on Debian and Ubuntu, and `bakery()` on Flatcar
   */
  readonly programs?: KubernetesPrograms;
  /**
   * The container runtime.
   *
   * @default - the image's CRI-O, or its containerd if the version is known; otherwise `containerdPackage()` on Debian and Ubuntu
   */
  readonly runtime?: ContainerRuntime;
  /** The Pod network. */
  readonly network: ClusterNetwork;
  /**
   * Hardens the cluster: the settings of the CIS Kubernetes Benchmark, kubelet certificates that the API server verifies,
   * and Pod Security `baseline`. A running cluster gets it with the runbook `harden-cluster`, and cannot turn it off again.
   *
   * @default - true; a running cluster keeps what it has
   */
  readonly hardening?: boolean | KubeadmHardening;
  /**
   * Whether each master renews its control-plane certificates 90 days before they expire. Otherwise the API stops after a year,
   * unless an upgrade or the runbook `renew-certificates` has renewed them.
   *
   * @default true
   */
  readonly certificateRenewal?: boolean;
  /**
   * Which certificates of `pki/ca.crt` the API servers and kubelets trust for clients. `signing`: only the first, which is the
   * cluster's own CA. `chain`: all, so that every CA below the same root can issue an administrator's certificate.
   *
   * @default - `signing`; a running cluster keeps what it has
   */
  readonly clientCa?: 'signing' | 'chain';
  /**
   * The Service network.
   *
   * @default 10.96.0.0/12
   */
  readonly serviceSubnet?: string;
  /**
   * The DNS domain of the cluster.
   *
   * @default cluster.local
   */
  readonly dnsDomain?: string;
  /**
   * The registry with the images of the control plane, for example registry.example.org/k8s.
   *
   * @default registry.k8s.io
   */
  readonly imageRepository?: string;
  /**
   * The mode of kube-proxy, or fields of its KubeProxyConfiguration; `false` if the Pod network replaces it. A change of the
   * mode or the fields replaces its Pods, one at a time.
   *
   * @default iptables
   */
  readonly kubeProxy?: 'iptables' | 'nftables' | false | KubeProxyOptions;
  /**
   * Whether kubeadm installs CoreDNS, or its stub domains, upstream servers and replicas; `false` if you install a DNS server
   * yourself.
   *
   * @default true
   */
  readonly coreDns?: boolean | CoreDnsOptions;
  /**
   * Serves the metrics of etcd (TCP 2381), the controller manager (10257) and the scheduler (10259) on each master's address, and
   * those of kube-proxy (10249) on all addresses of each node. etcd and kube-proxy need no login for them. In Yandex Cloud, it
   * also opens these ports to the cluster's nodes. A change restarts all four, one host at a time.
   *
   * @default false
   */
  readonly exposeMetrics?: boolean;
  /**
   * Whether the masters keep the bootstrap token valid, so that hosts can join at any time. Otherwise it expires after a day;
   * `systemctl start kvorum-token` on a master extends it by another day. Runbooks and `apply.sh` create their own tokens.
   *
   * @default - with bootstrap, until all hosts of the program have joined; otherwise false
   */
  readonly acceptJoins?: boolean;
  /**
   * Whether ordinary Pods can run on the masters. Then the load balancers of Services use them, too.
   *
   * @default false
   */
  readonly mastersSchedulable?: boolean;
  /**
   * How Secrets are encrypted in etcd. The key is in files on the masters.
   *
   * @default secretbox
   */
  readonly encryption?: 'secretbox' | 'none';
  /**
   * Which key encrypts Secrets: 1 is `encryption-key` among the secrets, 2 is `encryption-key-2`. In a running
   * cluster, change it only with a lock: the runbook `rotate-encryption-key` then replaces the key.
   *
   * @default 1
   */
  readonly encryptionKeyNumber?: number;
  /**
   * When an unreachable node counts as lost, and when its Pods move.
   *
   * @default - the defaults of Kubernetes
   */
  readonly nodeFailure?: NodeFailure;
  /**
   * Whether a stopping API server ends its watches within 5 seconds, with `shutdown-watch-termination-grace-period`. Otherwise it
   * waits for them for a minute, or until it is killed. A change restarts the API servers, one at a time.
   *
   * @default true
   */
  readonly drainWatches?: boolean;
  /**
   * Additional files for the API server: admission, authentication, authorization, and the kubeconfigs of their webhooks.
   * In a running cluster, `kvorum apply` delivers a change to one master at a time, except to encryption configs and the cluster's
   * keys and CAs.
   *
   * @default - none
   */
  readonly files?: readonly ApiServerFile[];
  /**
   * Folders of the masters that the API server can read and write, for example with the socket of konnectivity.
   *
   * @default - none
   */
  readonly folders?: readonly string[];
  /**
   * More names and addresses in the certificate of the API server. In a running cluster, the runbook
   * `reconfigure-control-plane` issues it again.
   *
   * @default - those of the endpoint and the masters
   */
  readonly certSANs?: readonly string[];
  /**
   * How much of the audit log the masters keep. Rejected with `audit: false`.
   *
   * @default - 30 days, and at most 1.1 GB
   */
  readonly auditLog?: AuditLogRetention;
  /**
   * Fields of the KubeletConfiguration of all hosts, for example `{ maxPods: 200 }`. A host can have its own. On Debian
   * and Ubuntu, `apply.sh` delivers a change to running nodes. On other systems it applies only to new machines.
   *
   * @default - the defaults of kubeadm
   */
  readonly kubelet?: Readonly<Record<string, unknown>>;
  /**
   * When masters on Flatcar or Fedora CoreOS reboot for updates. `runbook`: only in `update-hosts` or `update-masters`. A
   * window: the first master in that one, and each other master a day after the one before.
   *
   * @default - as `runbook`, on masters that have no `UpdateReboots` part or reboot strategy of their own
   */
  readonly masterReboots?: 'runbook' | RebootWindow;
  /**
   * Additional flags of the components. Flags that the library sets itself are rejected.
   *
   * @default - none
   */
  readonly extraArgs?: KubeadmExtraArgs;
  /**
   * Feature gates of kubeadm itself, if the version has them: `{ PublicKeysECDSA: true }`. For the gates of a
   * component, use its flag `feature-gates`.
   *
   * @default - the defaults of the version
   */
  readonly featureGates?: Readonly<Record<string, boolean>>;
  /**
   * Image archives on the machines, which are loaded before anything needs them. `images.txt` in the output lists the
   * images.
   *
   * @default - images are pulled
   */
  readonly imageArchives?: readonly string[];
  /**
   * An image with a shell and curl, pinned to a version tag or a digest, for `etcd.backup`.
   *
   * @default docker.io/curlimages/curl:8.14.1
   */
  readonly toolImage?: string;
  /**
   * The files with which the API servers connect to an external etcd. Required with `etcd.external`.
   *
   * @default - none
   */
  readonly etcdClient?: EtcdClientSecrets;
  /**
   * An OpenID Connect provider whose tokens the API servers accept. In a running cluster, `kvorum apply` delivers a change to one
   * master at a time.
   *
   * @default - none
   */
  readonly oidc?: OidcOptions;
  /**
   * A proxy through which the API servers reach an OIDC issuer and webhooks. The cluster's subnets, the endpoint and private
   * addresses bypass it; other nodes and external etcd members must be in its `noProxy` (KV6525). It has no login, because every
   * node can read it. A change restarts the API servers, one at a time.
   *
   * @default - none, with the warning KV6524 if the runtime has a proxy that the issuer does not bypass
   */
  readonly apiServerProxy?: HttpProxy;
  /**
   * Which hosts are listed in /etc/hosts and bypass the runtime's proxy. With `masters`, a host lists the masters and, in /etc/hosts,
   * itself. A new worker then changes no other worker, and restarts nothing. Kubernetes reaches kubelets by their addresses.
   *
   * @default 'masters'
   */
  readonly hostsFile?: 'all' | 'masters';
  /**
   * How many workers are updated or upgraded at the same time. Masters always change one at a time.
   *
   * @default 1
   */
  readonly maxUnavailable?: number;
  /**
   * The host checks that `kvorum apply` leaves out. The message of a failed check has its name.
   *
   * @default - all checks run
   */
  readonly skipChecks?: readonly HostCheck[];
  /**
   * The preflight errors that kubeadm treats as warnings when it creates, joins or upgrades a node, for example `NumCPU`.
   *
   * @default - none
   */
  readonly ignorePreflightErrors?: readonly string[];
}

/** Props with the software that follows from the operating system. */
export type FilledKubeadmProps = KubeadmProps & Required<Pick<KubeadmProps, 'programs' | 'runtime'>>;

/** A flag value ends up in a manifest and in a systemd environment file. */
const FLAG_VALUE = {
  // eslint-disable-next-line no-control-regex -- control characters are what is left out
  pattern: /^[^\u0000-\u001f\u007f"'\\\s]*$/,
  form: 'a string without spaces, quotes, backslashes and control characters',
  maxLength: 4096,
};
const SPAN = {
  pattern: /^(?=.*[1-9])(?=\d)(?:\d{1,4}m)?(?:\d{1,6}s)?$/,
  form: 'minutes and seconds, for example 1m30s',
};
const CERTIFICATE_NAME = {
  pattern: new RegExp(`^(?:\\*\\.)?${ANY_LABEL}(?:\\.${ANY_LABEL})*$`),
  form: 'a DNS name in lower case, which may begin with *., or an IPv4 address; no scheme and no port',
  maxLength: 253,
};
const FLAGS = optional(map(text(FLAG_VALUE), FLAG_NAME));
const SECRET = required(instance<SecretValue>('a SecretValue', (value) => Secret.isSecretValue(value)));

/** kubeadm reads this value when it creates the cluster, and stores it there. */
const SET_ONCE = { change: 'is set when the cluster is made' } as const;

/** The schema of `KubeadmProps`. */
export const KUBEADM_PROPS = object<KubeadmProps>({
  kubernetesVersion: required(KUBERNETES_VERSION, { change: 'upgrades Kubernetes' }),
  phase: optional(oneOf(['bootstrap', 'steady'])),
  secrets: required(CLUSTER_SECRETS),
  programs: optional(KUBERNETES_PROGRAMS),
  runtime: optional(CONTAINER_RUNTIME),
  network: required(CLUSTER_NETWORK, { change: 'refused' }),
  hardening: optional(
    either(
      flag(),
      object<KubeadmHardening>({ exemptNamespaces: optional(list(text(LABEL_PATTERN), { unique: true })) }),
    ),
  ),
  certificateRenewal: optional(flag(), { ...SET_ONCE, platformDefault: 'false' }),
  clientCa: optional(oneOf(['signing', 'chain']), { ...SET_ONCE, platformDefault: 'chain' }),
  serviceSubnet: optional(text(NETWORK_FORM), { platformDefault: '10.96.0.0/12', change: 'refused' }),
  dnsDomain: optional(text(SUBDOMAIN_PATTERN), { platformDefault: 'cluster.local', change: 'refused' }),
  imageRepository: optional(
    text({
      pattern: /^[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?(?::\d{1,5})?(?:\/[a-z0-9](?:[a-z0-9._-]*[a-z0-9])?)*$/,
      form: 'a host and a path, for example registry.example.org/k8s',
      maxLength: 255,
    }),
    { platformDefault: 'registry.k8s.io', ...SET_ONCE },
  ),
  kubeProxy: optional(KUBE_PROXY, SET_ONCE),
  coreDns: optional(either(flag(), CORE_DNS), { platformDefault: 'true', ...SET_ONCE }),
  exposeMetrics: optional(flag(), { platformDefault: 'false', ...SET_ONCE }),
  acceptJoins: optional(flag()),
  mastersSchedulable: optional(flag()),
  encryption: optional(oneOf(['secretbox', 'none']), SET_ONCE),
  encryptionKeyNumber: optional(integer({ min: 1, max: 9999 }), {
    platformDefault: '1',
    change: 'rotates the encryption key',
  }),
  drainWatches: optional(flag(), { ...SET_ONCE, platformDefault: 'false' }),
  nodeFailure: optional(
    object<NodeFailure>({ grace: optional(text(SPAN)), evictAfter: optional(text(SPAN)) }),
    SET_ONCE,
  ),
  files: optional(
    list(
      object<ApiServerFile>({
        flag: optional(text(FLAG_NAME)),
        path: required(text(PLAIN_PATH_PATTERN)),
        content: required(secret()),
        revision: optional(integer({ min: 1 })),
      }),
    ),
    SET_ONCE,
  ),
  folders: optional(list(text(PLAIN_PATH_PATTERN), { unique: true }), SET_ONCE),
  certSANs: optional(list(text(CERTIFICATE_NAME), { unique: true }), SET_ONCE),
  auditLog: optional(
    object<AuditLogRetention>({
      maxAge: optional(integer({ min: 1, max: 36500, unit: 'days' }), { platformDefault: '30' }),
      maxBackups: optional(integer({ min: 1, max: 100_000 }), { platformDefault: '10' }),
      maxSize: optional(integer({ min: 1, max: 100_000, unit: 'MB' }), { platformDefault: '100' }),
    }),
    SET_ONCE,
  ),
  kubelet: optional(jsonObject()),
  masterReboots: optional(either(oneOf(['runbook']), REBOOT_WINDOW)),
  extraArgs: optional(
    object<KubeadmExtraArgs>({
      apiServer: FLAGS,
      controllerManager: FLAGS,
      scheduler: FLAGS,
      etcd: FLAGS,
      kubelet: FLAGS,
    }),
    SET_ONCE,
  ),
  featureGates: optional(
    map(flag(), { pattern: /^[A-Za-z][A-Za-z0-9]*$/, form: 'the name of a feature gate' }),
    SET_ONCE,
  ),
  imageArchives: optional(list(text(PLAIN_PATH_PATTERN), { minItems: 1, unique: true })),
  toolImage: optional(text(IMAGE_PATTERN)),
  etcdClient: optional(object<EtcdClientSecrets>({ ca: SECRET, certificate: SECRET, key: SECRET })),
  oidc: optional(OIDC, SET_ONCE),
  apiServerProxy: optional(HTTP_PROXY, SET_ONCE),
  hostsFile: optional(oneOf(['all', 'masters'])),
  maxUnavailable: optional(integer({ min: 1, max: 1000, unit: 'workers' })),
  skipChecks: optional(list(oneOf(HOST_CHECKS), { unique: true })),
  ignorePreflightErrors: optional(
    list(
      text({
        pattern: /^(?![Aa][Ll]{2}$)[A-Za-z][\w.-]*$/,
        form: 'the name of a single preflight check, for example NumCPU',
      }),
      {
        unique: true,
      },
    ),
  ),
});
