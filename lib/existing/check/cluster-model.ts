import type { ProxyAddress } from '../../balancer/existing/haproxy-proxies';
import type { VrrpRouter } from '../../balancer/existing/vrrp-router';
import { fieldAt, fieldsAt, itemsAt, scalarText, stringAt } from '../../core/schema/fields-at';
import { Cidr } from '../../core/values/ip';
import { CONTROL_PLANE, MASTER } from '../../deckhouse/kinds/master-traits';
import type { SourceObject } from '../source-object';
import type { FilePlace } from '../source-text';

/** An IP address or a DNS name, and where a file has it. */
export interface Address {
  readonly host: string;
  readonly port?: number | undefined;
  readonly place: FilePlace;
}

/** A backend of haproxy whose servers are API servers. */
export interface ApiBackend {
  readonly name: string;
  readonly place: FilePlace;
  /** The addresses of the frontends that forward to it. An empty host means all addresses. */
  readonly binds: readonly Address[];
  readonly servers: readonly Address[];
}

/** A `vrrp_instance` of one host. */
export interface VrrpHost extends VrrpRouter {
  /** The name of the host's file. */
  readonly fileName: string;
  /** The line of one of its keywords, or else of the instance. */
  readonly placeOf: (keyword: string) => FilePlace;
}

/** What the haproxy and keepalived configurations say about the cluster. */
export interface Balancers {
  readonly backends: readonly ApiBackend[];
  readonly routers: readonly VrrpHost[];
}

/** A machine of the cluster. */
export interface Host extends Address {
  /** The kind of the object that has its address. */
  readonly kind: string;
  readonly isMaster: boolean;
}

/** The Pod or Service network. */
export interface Network {
  readonly name: 'Pod' | 'Service';
  readonly cidr: Cidr;
  readonly place: FilePlace;
}

/** What all files together say about one cluster. Whatever they do not say is empty or undefined. */
export interface ClusterModel extends Balancers {
  /** Whether the files contradict each other so much that they must describe several clusters. */
  readonly hasSeveralClusters: boolean;
  /** The ClusterConfiguration of kubeadm. */
  readonly kubeadm: FilePlace | undefined;
  /** Its `controlPlaneEndpoint`. */
  readonly endpoint: Address | undefined;
  /** The addresses that keepalived or kube-vip moves between hosts. */
  readonly virtualAddresses: readonly Address[];
  /** Nodes, StaticInstances and the addresses that API servers advertise, the latter with their ports. */
  readonly hosts: readonly Host[];
  /** Whether haproxy is a static Pod, and so runs on the masters. */
  readonly hasHaproxyPod: boolean;
  readonly networks: readonly Network[];
}

/** The usual port of API servers. */
export const API_PORT = 6443;
const KUBEADM_SERVICES = '10.96.0.0/12';
/** The labels of masters; the first is also the key of their taint. */
export const MASTER_LABELS = [CONTROL_PLANE, MASTER];

/** Builds the model from all objects, also repeated ones: each master has its own InitConfiguration or static Pod. */
export function buildClusterModel(objects: readonly SourceObject[], balancers: Balancers): ClusterModel {
  const ofKind = (group: string, ...kinds: readonly string[]): readonly SourceObject[] =>
    objects.filter((object) => object.group === group && kinds.includes(object.kind));
  const configurations = [
    ...ofKind('kubeadm.k8s.io', 'ClusterConfiguration'),
    ...ofKind('deckhouse.io', 'ClusterConfiguration'),
  ];
  const kubeadm = configurations.find(({ group }) => group === 'kubeadm.k8s.io');
  const pods = ofKind('', 'Pod').filter(({ namespace }) => namespace === 'kube-system');
  const [init] = ofKind('kubeadm.k8s.io', 'InitConfiguration');
  const ofKeepalived = balancers.routers.flatMap(({ addresses, placeOf }) =>
    addresses.map((host) => ({ host, place: placeOf('virtual_ipaddress') })),
  );
  return {
    ...balancers,
    hasSeveralClusters: new Set(configurations.map(clusterKey)).size > 1 || areDisjoint(balancers.backends),
    kubeadm: kubeadm && placeOf(kubeadm, 'kind'),
    endpoint: kubeadm && endpointOf(kubeadm, portOf(fieldAt(init?.value, 'localAPIEndpoint', 'bindPort'))),
    virtualAddresses: [...ofKeepalived, ...[...pods, ...ofKind('apps', 'DaemonSet')].flatMap(kubeVipAddresses)],
    hosts: [
      ...ofKind('kubeadm.k8s.io', 'InitConfiguration', 'JoinConfiguration').flatMap(localApiServer),
      ...pods.flatMap(apiServerOfPod),
      ...ofKind('', 'Node').flatMap(nodeAddresses),
      ...staticInstances(ofKind('deckhouse.io', 'StaticInstance'), ofKind('deckhouse.io', 'NodeGroup')),
    ],
    hasHaproxyPod: pods.some(({ name }) => /^(?:kube-)?haproxy\b(?!-ingress)/.test(name)),
    networks: configurations.slice(0, 1).flatMap(networksOf),
  };
}

/** An address of haproxy.cfg in the model. */
export function proxyAddress(file: FilePlace['file'], { host, port, line }: ProxyAddress): Address {
  return { host, port, place: { file, span: line } };
}

function placeOf(object: SourceObject, property: string): FilePlace {
  return { file: object.file, span: object.spanOf(property) };
}

function clusterKey(object: SourceObject): string {
  const networks = networksOf(object).map(({ cidr }) => cidr.toString());
  return JSON.stringify([object.value.clusterName ?? 'kubernetes', object.value.controlPlaneEndpoint, networks]);
}

/** One haproxy may serve several clusters. */
function areDisjoint([first, ...others]: readonly ApiBackend[]): boolean {
  const hosts = new Set(first?.servers.map(({ host }) => host));
  return others.some(({ servers }) => !servers.some(({ host }) => hosts.has(host)));
}

function portOf(written: unknown): number {
  return Number(scalarText(written)) || API_PORT;
}

/** @param localPort The port of the first API server, which kubeadm uses for an endpoint without a port. */
function endpointOf(configuration: SourceObject, localPort: number): Address | undefined {
  const written = scalarText(configuration.value.controlPlaneEndpoint);
  if (written === '') return undefined;
  const [, host = written, port] = /^\[?(.*?)\]?(?::(\d+))?$/.exec(written.slice(0, 300)) ?? [];
  return { host, port: Number(port ?? localPort), place: placeOf(configuration, 'controlPlaneEndpoint') };
}

function networksOf(configuration: SourceObject): readonly Network[] {
  const isKubeadm = configuration.group === 'kubeadm.k8s.io';
  return (['Pod', 'Service'] as const).flatMap((name) => {
    const path = isKubeadm ? ['networking', `${name.toLowerCase()}Subnet`] : [`${name.toLowerCase()}SubnetCIDR`];
    const fallback = isKubeadm && name === 'Service' ? KUBEADM_SERVICES : '';
    const written = stringAt(configuration.value, ...path);
    const place = placeOf(configuration, written === undefined ? 'kind' : path.join('.'));
    return (written ?? fallback).split(',').flatMap((one) => {
      const cidr = Cidr.lenient(one.trim());
      return cidr === undefined ? [] : [{ name, cidr, place }];
    });
  });
}

function apiServer(object: SourceObject, property: string, host: string | undefined, port: unknown): readonly Host[] {
  // With these, kubeadm takes the address of the default route.
  if (host === undefined || ['', '0.0.0.0', '::'].includes(host)) return [];
  const place = placeOf(object, property);
  return [{ host, port: portOf(port), place, kind: object.kind, isMaster: true }];
}

function localApiServer(object: SourceObject): readonly Host[] {
  const path = [...(object.kind === 'JoinConfiguration' ? ['controlPlane'] : []), 'localAPIEndpoint'];
  const local = fieldsAt(object.value, ...path);
  return apiServer(object, `${path.join('.')}.advertiseAddress`, stringAt(local, 'advertiseAddress'), local.bindPort);
}

function apiServerOfPod(pod: SourceObject): readonly Host[] {
  const command = itemsAt(itemsAt(pod.value, 'spec', 'containers')[0], 'command').map(scalarText);
  if (command[0]?.endsWith('kube-apiserver') !== true) return [];
  const indexOf = (flag: string): number => command.findLastIndex((word) => word.startsWith(`--${flag}=`));
  const valueOf = (flag: string): string | undefined => command[indexOf(flag)]?.split('=')[1];
  const property = `spec.containers[0].command[${indexOf('advertise-address')}]`;
  return apiServer(pod, property, valueOf('advertise-address'), valueOf('secure-port'));
}

/** kube-vip also announces the addresses of Services. Only with `cp_enable` does it hold that of the API. */
function kubeVipAddresses(object: SourceObject): readonly Address[] {
  const path = object.kind === 'Pod' ? ['spec', 'containers'] : ['spec', 'template', 'spec', 'containers'];
  return itemsAt(object.value, ...path).flatMap((container, i) => {
    if (stringAt(container, 'image')?.includes('kube-vip') !== true) return [];
    const env = itemsAt(container, 'env');
    const indexOf = (...names: readonly string[]): number =>
      env.findIndex((one) => names.includes(stringAt(one, 'name') ?? ''));
    const index = indexOf('address', 'vip_address');
    const host = stringAt(env[index], 'value');
    if (host === undefined || stringAt(env[indexOf('cp_enable')], 'value') !== 'true') return [];
    return [{ host, place: placeOf(object, `${path.join('.')}[${i}].env[${index}].value`) }];
  });
}

function nodeAddresses(node: SourceObject): readonly Host[] {
  const labels = fieldsAt(node.whole, 'metadata', 'labels');
  const isMaster = MASTER_LABELS.some((label) => label in labels);
  const addresses = itemsAt(node.whole, 'status', 'addresses');
  // The first one is the address of the Node; any others belong to the same machine.
  const index = addresses.findIndex((one) => stringAt(one, 'type') === 'InternalIP');
  const host = stringAt(addresses[index], 'address');
  const place = placeOf(node, `status.addresses[${index}].address`);
  return host === undefined ? [] : [{ host, place, kind: node.kind, isMaster }];
}

function staticInstances(instances: readonly SourceObject[], groups: readonly SourceObject[]): readonly Host[] {
  const wanted = fieldsAt(groups.find(({ name }) => name === 'master')?.value, 'spec', 'staticInstances');
  const labels = Object.entries(fieldsAt(wanted, 'labelSelector', 'matchLabels'));
  const selected = instances.filter(({ value }) =>
    labels.every(([key, label]) => fieldAt(value, 'metadata', 'labels', key) === label),
  );
  // With spare instances, it is unknown which of them are masters.
  const masters = new Set(labels.length > 0 && selected.length <= Number(scalarText(wanted.count)) ? selected : []);
  return instances.flatMap((instance) => {
    const host = stringAt(instance.value, 'spec', 'address');
    const place = placeOf(instance, 'spec.address');
    return host === undefined ? [] : [{ host, place, kind: instance.kind, isMaster: masters.has(instance) }];
  });
}
