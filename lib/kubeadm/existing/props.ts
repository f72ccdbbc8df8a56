import { FLAG_NAME, PLAIN_PATH_PATTERN, SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import type { FieldsOf } from '../../core/schema/schema';
import { either, flag, jsonObject, list, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import type { KubernetesVersion } from '../facts/kubernetes-version';
import { KUBERNETES_VERSION } from '../facts/kubernetes-version';
import type { KubeadmNodeRegistrations } from '../runbooks/node-registration';
import { NODE_REGISTRATIONS } from '../runbooks/node-registration';

/** A path on the masters that is mounted into a component's Pod. */
export interface KubeadmVolume {
  /** Name of the volume. */
  readonly name: string;
  /** The path on the master. */
  readonly hostPath: string;
  /** The path in the Pod. */
  readonly mountPath: string;
  /**
   * Whether the component can only read it.
   *
   * @default false
   */
  readonly readOnly?: boolean;
  /**
   * The type of the `hostPath` volume, for example `File` or `DirectoryOrCreate`.
   *
   * @default - not checked
   */
  readonly pathType?: string;
}

/** Flags and environment of a static Pod. */
export interface KubeadmProcess {
  /**
   * Flags, by name without hyphens. A list repeats the flag.
   *
   * @default - none
   */
  readonly extraArgs?: Readonly<Record<string, string | readonly string[]>>;
  /**
   * Environment variables, as in a container. They are written in plain text, and the lock records them.
   *
   * @default - none
   */
  readonly extraEnvs?: readonly Readonly<Record<string, unknown>>[];
}

/** A component of the control plane. */
export interface KubeadmComponent extends KubeadmProcess {
  /**
   * Additional mounts.
   *
   * @default - none
   */
  readonly extraVolumes?: readonly KubeadmVolume[];
}

/** The API server. */
export interface KubeadmApiServer extends KubeadmComponent {
  /**
   * Additional names and addresses in its certificate.
   *
   * @default - none
   */
  readonly certSANs?: readonly string[];
}

/** The image of etcd or CoreDNS. */
export interface KubeadmImage {
  /**
   * The registry.
   *
   * @default - `imageRepository` of the cluster
   */
  readonly imageRepository?: string;
  /**
   * The tag. kubeadm does not upgrade an image with a tag.
   *
   * @default - the default of kubeadm
   */
  readonly imageTag?: string;
}

/** etcd on the masters: `etcd.local` of kubeadm. */
export interface KubeadmLocalEtcd extends KubeadmProcess, KubeadmImage {
  /**
   * The data folder.
   *
   * @default /var/lib/etcd
   */
  readonly dataDir?: string;
  /**
   * Additional names in the server certificate.
   *
   * @default - none
   */
  readonly serverCertSANs?: readonly string[];
  /**
   * Additional names in the peer certificate.
   *
   * @default - none
   */
  readonly peerCertSANs?: readonly string[];
}

/** CoreDNS. */
export interface KubeadmDns extends KubeadmImage {
  /**
   * Whether kubeadm leaves DNS to you.
   *
   * @default false
   */
  readonly disabled?: boolean;
}

/** kube-proxy. */
export interface KubeadmProxy {
  /**
   * Whether the Pod network replaces it.
   *
   * @default false
   */
  readonly disabled?: boolean;
}

/** The networks of a cluster. They cannot change. */
export interface KubeadmNetworking {
  /**
   * The Pod network; for dual stack, two with a comma between them.
   *
   * @default - the CNI assigns addresses itself
   */
  readonly podSubnet?: string;
  /**
   * The Service network.
   *
   * @default 10.96.0.0/12
   */
  readonly serviceSubnet?: string;
  /**
   * The DNS domain.
   *
   * @default cluster.local
   */
  readonly dnsDomain?: string;
}

/** Props of `ExistingKubeadm`: the fields of kubeadm's ClusterConfiguration, as the ConfigMap `kubeadm-config` has them. */
export interface ExistingKubeadmProps {
  /** The version of the cluster. */
  readonly kubernetesVersion: KubernetesVersion;
  /**
   * The name of the cluster in kubeconfigs.
   *
   * @default kubernetes
   */
  readonly clusterName?: string;
  /**
   * The name or address of the API, with an optional port.
   *
   * @default - the `endpoint` of the cluster; none for a single master
   */
  readonly controlPlaneEndpoint?: string;
  /**
   * The networks.
   *
   * @default - the default of kubeadm
   */
  readonly networking?: KubeadmNetworking;
  /**
   * The API server. If the cluster has an `audit` policy and `audit-policy-file` is not set here, the flags and mounts
   * for it are added.
   *
   * @default - the default of kubeadm
   */
  readonly apiServer?: KubeadmApiServer;
  /**
   * The controller manager.
   *
   * @default - the default of kubeadm
   */
  readonly controllerManager?: KubeadmComponent;
  /**
   * The scheduler.
   *
   * @default - the default of kubeadm
   */
  readonly scheduler?: KubeadmComponent;
  /**
   * etcd on the masters. An external one is `etcd.external` of the cluster.
   *
   * @default - the default of kubeadm
   */
  readonly localEtcd?: KubeadmLocalEtcd;
  /**
   * CoreDNS.
   *
   * @default - the default of kubeadm
   */
  readonly dns?: KubeadmDns;
  /**
   * kube-proxy.
   *
   * @default - the default of kubeadm
   */
  readonly proxy?: KubeadmProxy;
  /**
   * The registry with the images of the control plane.
   *
   * @default registry.k8s.io
   */
  readonly imageRepository?: string;
  /**
   * Feature gates of kubeadm itself.
   *
   * @default - the default of kubeadm
   */
  readonly featureGates?: Readonly<Record<string, boolean>>;
  /**
   * The folder of certificates. Runbooks require one below /etc/kubernetes.
   *
   * @default /etc/kubernetes/pki
   */
  readonly certificatesDir?: string;
  /**
   * The algorithm of new keys.
   *
   * @default RSA-2048
   */
  readonly encryptionAlgorithm?: 'RSA-2048' | 'RSA-3072' | 'RSA-4096' | 'ECDSA-P256' | 'ECDSA-P384';
  /**
   * How long new certificates are valid.
   *
   * @default 8760h
   */
  readonly certificateValidityPeriod?: string;
  /**
   * How long new CAs are valid.
   *
   * @default 87600h
   */
  readonly caCertificateValidityPeriod?: string;
  /**
   * The folder on the hosts that you pass to kubeadm as `--patches`. Upgrades, joins, repairs and changes of settings apply it.
   *
   * @default - none
   */
  readonly patches?: string;
  /**
   * The kubelet flags, CRI socket and taints with which `masters` and `workers` join. Running nodes keep theirs.
   *
   * @default - the default of kubeadm
   */
  readonly nodeRegistration?: KubeadmNodeRegistrations;
  /**
   * An image with a shell and curl, pinned to a version tag or a digest. Required with `etcd.backup`.
   *
   * @default - none
   */
  readonly toolImage?: string;
}

const WORD = text({ pattern: /^\S+$/, form: 'a string without white space' });
const PATH = text({ pattern: /^\/.*$/, form: 'an absolute path' });
const SUBNETS = text({
  pattern: /^[\da-f.:]+\/\d+(?:,[\da-f.:]+\/\d+)?$/i,
  form: 'a network such as 10.244.0.0/16, or two with a comma',
});
const PERIOD = text({ pattern: /^(?:\d+[hms])+$/, form: 'a duration such as 8760h' });
const VOLUME = object<KubeadmVolume>({
  name: required(WORD),
  hostPath: required(PATH),
  mountPath: required(PATH),
  readOnly: optional(flag()),
  pathType: optional(text()),
});
const PROCESS: FieldsOf<KubeadmProcess> = {
  extraArgs: optional(map(either(text(), list(text())), FLAG_NAME)),
  extraEnvs: optional(list(jsonObject())),
};
const COMPONENT: FieldsOf<KubeadmComponent> = { ...PROCESS, extraVolumes: optional(list(VOLUME)) };
const IMAGE: FieldsOf<KubeadmImage> = { imageRepository: optional(WORD), imageTag: optional(WORD) };
const NAMES = optional(list(WORD));

/** kubeadm stores this value in the cluster, so changing the file alone has no effect. */
const STORED = { change: 'is set when the cluster is made' } as const;

/** The fields of `ExistingKubeadmProps`. */
export const EXISTING_FIELDS: FieldsOf<ExistingKubeadmProps> = {
  kubernetesVersion: required(KUBERNETES_VERSION, { change: 'upgrades Kubernetes' }),
  clusterName: optional(WORD, { ...STORED, platformDefault: 'kubernetes' }),
  controlPlaneEndpoint: optional(
    text({ pattern: /^[a-z0-9][a-z0-9.-]*(?::\d{1,5})?$/, form: 'host and port, for example api.example.org:6443' }),
  ),
  networking: optional(
    object<KubeadmNetworking>({
      podSubnet: optional(SUBNETS),
      serviceSubnet: optional(SUBNETS),
      dnsDomain: optional(text(SUBDOMAIN_PATTERN)),
    }),
  ),
  apiServer: optional(object<KubeadmApiServer>({ ...COMPONENT, certSANs: NAMES }), STORED),
  controllerManager: optional(object<KubeadmComponent>(COMPONENT), STORED),
  scheduler: optional(object<KubeadmComponent>(COMPONENT), STORED),
  localEtcd: optional(
    object<KubeadmLocalEtcd>({
      ...PROCESS,
      ...IMAGE,
      dataDir: optional(PATH, { platformDefault: '/var/lib/etcd' }),
      serverCertSANs: NAMES,
      peerCertSANs: NAMES,
    }),
    STORED,
  ),
  dns: optional(object<KubeadmDns>({ ...IMAGE, disabled: optional(flag()) }), STORED),
  proxy: optional(object<KubeadmProxy>({ disabled: optional(flag()) }), STORED),
  imageRepository: optional(WORD, STORED),
  featureGates: optional(map(flag()), STORED),
  certificatesDir: optional(PATH, { ...STORED, platformDefault: '/etc/kubernetes/pki' }),
  encryptionAlgorithm: optional(oneOf(['RSA-2048', 'RSA-3072', 'RSA-4096', 'ECDSA-P256', 'ECDSA-P384']), STORED),
  certificateValidityPeriod: optional(PERIOD, STORED),
  caCertificateValidityPeriod: optional(PERIOD, STORED),
  patches: optional(text(PLAIN_PATH_PATTERN)),
  nodeRegistration: optional(NODE_REGISTRATIONS),
  toolImage: optional(text(IMAGE_PATTERN)),
};
