import { posix } from 'node:path';

import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, scalarText, stringAt } from '../../core/schema/fields-at';
import { formatUrlHost } from '../../core/values/host';
import { CERTIFICATES } from '../../runbooks/certificates-folder';
import { DNS_DOMAIN, SERVICE_SUBNET } from '../configuration/cluster-configuration';
import type { Flag } from '../configuration/component';
import { KUBERNETES } from '../facts/kubernetes-facts';
import type { KubernetesVersion } from '../facts/kubernetes-version';
import { API_SERVER_PORT } from '../props/cluster-plan';
import { ETCD_DATA } from './configuration';
import { COMPONENT_OF, flagsAt, flagsOfPod, lastValues, programOfPod } from './documents';
import type { KubeadmVolume } from './props';

const API_ANNOTATION = 'kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint';
const ETCD_ANNOTATION = 'kubeadm.kubernetes.io/etcd.advertise-client-urls';

/** The first minor versions with a change in kubeadm's manifests. */
const SINCE = { schedulerReadiness: 32, namedPorts: 34, onlyNewEtcdFlags: 36 } as const;
/** The first patch releases that keep the order of a repeated flag (kubernetes/kubernetes#135400), by minor version. */
const FLAG_ORDER_SINCE: Readonly<Record<number, number>> = { 32: 12, 33: 8, 34: 4, 35: 1 };

interface PodInput {
  readonly configuration: Fields;
  readonly version: KubernetesVersion;
  readonly pki: string;
  readonly image: string;
  /** The values of `extraArgs`. */
  readonly given: Readonly<Record<string, string>>;
  /** The Pod that was read. Only what identifies its host is taken from it. */
  readonly pod: Fields;
}

/** What differs between the four Pods. */
interface PodParts {
  readonly flags: Readonly<Record<string, string | undefined>>;
  readonly volumes: readonly KubeadmVolume[];
  readonly annotations?: Fields;
  readonly requests: Fields;
  readonly probe: { readonly host: string; readonly port: number; readonly scheme: string };
  readonly paths: { readonly liveness: string; readonly readiness?: string; readonly startup: string };
}

/** The path of a program's settings in a ClusterConfiguration. */
export function sectionOf(program: string): string {
  return program === 'etcd' ? 'etcd.local' : COMPONENT_OF[program]!;
}

/** The address and port that a Pod of etcd or the API server advertises; undefined for other Pods. */
export function endpointOfPod(pod: Fields): { readonly address: string; readonly port: number } | undefined {
  const flags = lastValues(flagsOfPod(pod));
  const annotations = fieldsAt(pod, 'metadata', 'annotations');
  const url = stringAt(annotations, API_ANNOTATION) ?? stringAt(annotations, ETCD_ANNOTATION);
  const [, host, port] = /^(?:https:\/\/)?\[?([\da-f.:]+?)\]?:(\d+)(?:,|$)/i.exec(
    url ?? flags['advertise-client-urls'] ?? '',
  ) ?? ['', flags['advertise-address'], flags['secure-port']];
  return host === undefined ? undefined : { address: host, port: Number(port ?? API_SERVER_PORT) };
}

/**
 * The static Pod that kubeadm writes from a configuration, on the host of a given Pod. It lacks the mounts of the
 * system's CA folders, which depend on the host. Tests compare it with the output of kubeadm.
 */
export function plannedPod(pod: Fields, configuration: Fields, version: KubernetesVersion): Fields {
  const program = programOfPod(pod);
  const section = fieldsAt(configuration, ...sectionOf(program).split('.'));
  const extra = flagsAt(section, 'extraArgs');
  const repository = settingAt(section, 'imageRepository') ?? settingAt(configuration, 'imageRepository');
  const usualImage = version.images(repository).find((one) => one.includes(`/${program}:`))!;
  const tag = settingAt(section, 'imageTag');
  const image = tag === undefined ? usualImage : `${usualImage.slice(0, usualImage.lastIndexOf(':'))}:${tag}`;
  const pki = settingAt(configuration, 'certificatesDir') ?? CERTIFICATES;
  const parts = PARTS[program]!({ configuration, version, pki, image, given: lastValues(extra), pod });
  const extraVolumes = itemsAt(section, 'extraVolumes').map((one) => fieldsAt(one) as unknown as KubeadmVolume);
  const volumes = [...new Map([...parts.volumes, ...extraVolumes].map((one) => [one.name, one])).values()];
  const container = {
    name: program,
    image,
    imagePullPolicy: 'IfNotPresent',
    command: [program, ...mergeFlags(parts.flags, extra, version).map(({ name, value }) => `--${name}=${value}`)],
    env: itemsAt(section, 'extraEnvs'),
    resources: { requests: parts.requests },
    ...probesOf(parts, version),
    volumeMounts: volumes.map(({ name, mountPath, readOnly }) => ({ name, mountPath, readOnly })),
  };
  return {
    metadata: { annotations: parts.annotations, labels: { component: program, tier: 'control-plane' } },
    spec: {
      containers: [container],
      hostNetwork: true,
      priority: 2000001000,
      priorityClassName: 'system-node-critical',
      securityContext: { seccompProfile: { type: 'RuntimeDefault' } },
      volumes: volumes.map(({ name, hostPath, pathType }) => ({ name, hostPath: { path: hostPath, type: pathType } })),
    },
  };
}

/** To kubeadm, an empty string means unset. */
function settingAt(value: Fields, ...path: readonly string[]): string | undefined {
  const text = stringAt(value, ...path);
  return text === '' ? undefined : text;
}

function mergeFlags(own: PodParts['flags'], extra: readonly Flag[], version: KubernetesVersion): readonly Flag[] {
  const kept = Object.entries(own).flatMap(([name, value]) =>
    value === undefined || extra.some((one) => one.name === name) ? [] : [{ name, value }],
  );
  // Older versions sort the values of a repeated flag.
  const isSorted = !version.isAtLeast(36) && version.patch < (FLAG_ORDER_SINCE[version.minor] ?? Infinity);
  return [...kept, ...(isSorted ? extra.toSorted((a, b) => (a.value < b.value ? -1 : 1)) : extra)];
}

function probesOf({ probe, paths }: PodParts, version: KubernetesVersion): Fields {
  const isNamed = version.knownMinor >= SINCE.namedPorts;
  const probeOf = (path: string, failureThreshold: number, timing: Fields): Fields => ({
    httpGet: { ...probe, path, port: isNamed ? 'probe-port' : probe.port },
    failureThreshold,
    timeoutSeconds: 15,
    ...timing,
  });
  const slow = { initialDelaySeconds: 10, periodSeconds: 10 };
  return {
    ports: isNamed ? [{ name: 'probe-port', containerPort: probe.port }] : [],
    livenessProbe: probeOf(paths.liveness, 8, slow),
    readinessProbe: paths.readiness && probeOf(paths.readiness, 3, { periodSeconds: 1 }),
    startupProbe: probeOf(paths.startup, 24, slow),
  };
}

function folder(name: string, path: string, readOnly = true): KubeadmVolume {
  return { name, hostPath: path, mountPath: path, readOnly, pathType: 'DirectoryOrCreate' };
}

function apiServerParts({ configuration, pki, given, pod }: PodInput): PodParts {
  const { address = '', port = API_SERVER_PORT } = endpointOfPod(pod) ?? {};
  const file = (name: string): string => posix.join(pki, name);
  const isExternal = fieldAt(configuration, 'etcd', 'external') !== undefined;
  const external = fieldsAt(configuration, 'etcd', 'external');
  const etcdFiles = isExternal
    ? ['caFile', 'certFile', 'keyFile'].map((key) => settingAt(external, key))
    : ['etcd/ca.crt', 'apiserver-etcd-client.crt', 'apiserver-etcd-client.key'].map(file);
  const localEtcd =
    lastValues(flagsAt(configuration, 'etcd.local.extraArgs'))['advertise-client-urls'] ??
    `https://${address.includes(':') ? '[::1]' : '127.0.0.1'}:2379`;
  const domain = settingAt(configuration, 'networking', 'dnsDomain') ?? DNS_DOMAIN;
  return {
    flags: {
      'advertise-address': address,
      'allow-privileged': 'true',
      'authorization-mode': 'authorization-config' in given ? undefined : 'Node,RBAC',
      'client-ca-file': file('ca.crt'),
      'enable-admission-plugins': 'NodeRestriction',
      'enable-bootstrap-token-auth': 'true',
      'etcd-cafile': etcdFiles[0],
      'etcd-certfile': etcdFiles[1],
      'etcd-keyfile': etcdFiles[2],
      'etcd-servers': isExternal ? itemsAt(external, 'endpoints').map(scalarText).join() : localEtcd,
      'kubelet-client-certificate': file('apiserver-kubelet-client.crt'),
      'kubelet-client-key': file('apiserver-kubelet-client.key'),
      'kubelet-preferred-address-types': 'InternalIP,ExternalIP,Hostname',
      'proxy-client-cert-file': file('front-proxy-client.crt'),
      'proxy-client-key-file': file('front-proxy-client.key'),
      'requestheader-allowed-names': 'front-proxy-client',
      'requestheader-client-ca-file': file('front-proxy-ca.crt'),
      'requestheader-extra-headers-prefix': 'X-Remote-Extra-',
      'requestheader-group-headers': 'X-Remote-Group',
      'requestheader-username-headers': 'X-Remote-User',
      'secure-port': String(port),
      'service-account-issuer': `https://kubernetes.default.svc.${domain}`,
      'service-account-key-file': file('sa.pub'),
      'service-account-signing-key-file': file('sa.key'),
      'service-cluster-ip-range': serviceSubnetOf(configuration),
      'tls-cert-file': file('apiserver.crt'),
      'tls-private-key-file': file('apiserver.key'),
    },
    volumes: [folder('k8s-certs', pki), ...etcdVolumes(etcdFiles, pki)],
    annotations: { [API_ANNOTATION]: `${formatUrlHost(address)}:${port}` },
    requests: { cpu: '250m' },
    probe: { host: address, port, scheme: 'HTTPS' },
    paths: { liveness: '/livez', readiness: '/readyz', startup: '/livez' },
  };
}

/** The folders of the etcd client files that no other volume covers. */
function etcdVolumes(files: readonly (string | undefined)[], pki: string): readonly KubeadmVolume[] {
  const folders = [...new Set(files.flatMap((file) => (file === undefined ? [] : [posix.dirname(file)])))];
  const covering = [pki, ...CA_FOLDERS.filter((path) => path !== '/etc/pki')];
  return folders
    .filter((path) => !covering.some((outer) => `${path}/`.startsWith(posix.join(outer, '/'))))
    .filter((path) => !folders.some((outer) => path.startsWith(`${outer}/`)))
    .sort()
    .map((path, i) => folder(`etcd-certs-${i}`, path));
}

/** The folders with the system's CAs. kubeadm mounts those that the host has. */
export const CA_FOLDERS = [
  '/etc/ssl/certs',
  '/etc/pki',
  '/etc/pki/ca-trust',
  '/etc/pki/tls/certs',
  '/etc/ca-certificates',
  '/usr/share/ca-certificates',
  '/usr/local/share/ca-certificates',
];

function serviceSubnetOf(configuration: Fields): string {
  return settingAt(configuration, 'networking', 'serviceSubnet') ?? SERVICE_SUBNET;
}

/** What the scheduler and the controller manager have in common. */
function clientParts(name: string, port: number, { given }: PodInput): Pick<PodParts, 'flags' | 'volumes' | 'probe'> {
  const kubeconfig = `/etc/kubernetes/${name}.conf`;
  const { 'bind-address': address = '127.0.0.1' } = given;
  return {
    flags: {
      'authentication-kubeconfig': kubeconfig,
      'authorization-kubeconfig': kubeconfig,
      'bind-address': '127.0.0.1',
      kubeconfig,
      'leader-elect': 'true',
    },
    volumes: [{ ...folder('kubeconfig', kubeconfig), pathType: 'FileOrCreate' }],
    probe: { host: ['0.0.0.0', '::'].includes(address) ? '' : address, port, scheme: 'HTTPS' },
  };
}

function controllerManagerParts(input: PodInput): PodParts {
  const { configuration, version, pki, given } = input;
  const { flags, volumes, probe } = clientParts('controller-manager', 10257, input);
  const file = (name: string): string => posix.join(pki, name);
  const pods = settingAt(configuration, 'networking', 'podSubnet');
  const { 'flex-volume-plugin-dir': plugins = '/usr/libexec/kubernetes/kubelet-plugins/volume/exec' } = given;
  const hasPlugins = KUBERNETES[version.knownMinor]!.mountsFlexVolumes;
  return {
    flags: {
      ...flags,
      'allocate-node-cidrs': pods && 'true',
      'client-ca-file': file('ca.crt'),
      'cluster-cidr': pods,
      'cluster-name': settingAt(configuration, 'clusterName') ?? 'kubernetes',
      'cluster-signing-cert-file': file('ca.crt'),
      'cluster-signing-key-file': file('ca.key'),
      controllers: '*,bootstrapsigner,tokencleaner',
      'requestheader-client-ca-file': file('front-proxy-ca.crt'),
      'root-ca-file': file('ca.crt'),
      'service-account-private-key-file': file('sa.key'),
      'service-cluster-ip-range': pods && serviceSubnetOf(configuration),
      'use-service-account-credentials': 'true',
    },
    volumes: [...volumes, folder('k8s-certs', pki), ...(hasPlugins ? [folder('flexvolume-dir', plugins, false)] : [])],
    requests: { cpu: '200m' },
    probe,
    paths: { liveness: '/healthz', startup: '/healthz' },
  };
}

function schedulerParts(input: PodInput): PodParts {
  return {
    ...clientParts('scheduler', 10259, input),
    requests: { cpu: '100m' },
    paths:
      input.version.knownMinor >= SINCE.schedulerReadiness
        ? { liveness: '/livez', readiness: '/readyz', startup: '/livez' }
        : { liveness: '/healthz', startup: '/healthz' },
  };
}

function etcdParts({ configuration, version, pki, image, given, pod }: PodInput): PodParts {
  const { address = '' } = endpointOfPod(pod) ?? {};
  const [host, loopback] = [formatUrlHost(address), address.includes(':') ? '[::1]' : '127.0.0.1'];
  const file = (name: string): string => posix.join(pki, 'etcd', name);
  const dataDir = settingAt(configuration, 'etcd', 'local', 'dataDir') ?? ETCD_DATA;
  const running = lastValues(flagsOfPod(pod));
  const { 'listen-metrics-urls': metrics = `http://${loopback}:2381` } = given;
  const [, scheme = 'http', probeHost = '', port = 2381] =
    /^(\w+):\/\/\[?([^,]*?)\]?(?::(\d+))?(?:,|$)/.exec(metrics) ?? [];
  const hasOldFlags =
    version.knownMinor < SINCE.namedPorts || (version.knownMinor < SINCE.onlyNewEtcdFlags && /:v?3\.5\./.test(image));
  return {
    flags: {
      // These depend on the host, and on the members at the time when it joined.
      name: running.name,
      'initial-cluster': running['initial-cluster'],
      'initial-cluster-state': running['initial-cluster-state'],
      'advertise-client-urls': `https://${host}:2379`,
      'cert-file': file('server.crt'),
      'client-cert-auth': 'true',
      'data-dir': dataDir,
      'initial-advertise-peer-urls': `https://${host}:2380`,
      'key-file': file('server.key'),
      'listen-client-urls': `https://${loopback}:2379,https://${host}:2379`,
      'listen-metrics-urls': metrics,
      'listen-peer-urls': `https://${host}:2380`,
      'peer-cert-file': file('peer.crt'),
      'peer-client-cert-auth': 'true',
      'peer-key-file': file('peer.key'),
      'peer-trusted-ca-file': file('ca.crt'),
      'snapshot-count': '10000',
      'trusted-ca-file': file('ca.crt'),
      ...(hasOldFlags
        ? { 'experimental-initial-corrupt-check': 'true', 'experimental-watch-progress-notify-interval': '5s' }
        : { 'feature-gates': 'InitialCorruptCheck=true', 'watch-progress-notify-interval': '5s' }),
    },
    volumes: [folder('etcd-data', dataDir, false), folder('etcd-certs', posix.join(pki, 'etcd'), false)],
    annotations: { [ETCD_ANNOTATION]: `https://${host}:2379` },
    requests: { cpu: '100m', memory: '100Mi' },
    probe: { host: probeHost, port: Number(port), scheme: scheme.toUpperCase() },
    paths: { liveness: '/livez', readiness: '/readyz', startup: '/readyz' },
  };
}

const PARTS: Readonly<Record<string, (input: PodInput) => PodParts>> = {
  'kube-apiserver': apiServerParts,
  'kube-controller-manager': controllerManagerParts,
  'kube-scheduler': schedulerParts,
  etcd: etcdParts,
};
