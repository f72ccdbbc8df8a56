// Reads what one host has joined with, from a kubeadm file or from its Node, into a form that can be compared.
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import type { SourceObject } from '../../existing/source-object';
import type { Flag } from '../../kubeadm/configuration/component';
import { flagsAt } from '../../kubeadm/existing/documents';
import { placeOf } from './definitions';
import type { RunningKubelet } from './running-kubelets';
import { SOCKET_ANNOTATION } from './running-kubelets';

/** The settings of one host. Those that the source does not show are undefined. */
export interface NodeSettings {
  /** The name of the Node, or `file:line`. */
  readonly source: string;
  readonly name: string | undefined;
  readonly flags: readonly Flag[] | undefined;
  /** Empty for the default. */
  readonly criSocket: string | undefined;
  readonly taints: readonly Fields[] | undefined;
  /** The taints that a host joins with, and that a controller then removes. */
  readonly startupTaints: readonly Fields[] | undefined;
  readonly ignorePreflightErrors?: readonly unknown[];
}

/** The taint that kubeadm gives to masters by default. */
export const CONTROL_PLANE_TAINT = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' };
const CONTROLLER_TAINTS = [
  /^node\.(?:kubernetes|cloudprovider\.kubernetes|cluster\.x-k8s)\.io\//,
  /^karpenter\.sh\/|^weave\.works\/kured|ClusterAutoscaler$|\/agent-not-ready$/,
];
const DEFAULT_SOCKET = /^(?:unix:\/\/)?(?:\/var)?\/run\/containerd\/containerd\.sock$/;
// kubeadm or its systemd unit sets these.
const OF_KUBEADM = [
  ...['bootstrap-kubeconfig', 'kubeconfig', 'config', 'pod-infra-container-image'],
  ...['container-runtime-endpoint', 'register-with-taints'],
];

/** Whether a document is an InitConfiguration or a JoinConfiguration of kubeadm. */
export function isHostConfiguration({ group, kind }: SourceObject): boolean {
  return group === 'kubeadm.k8s.io' && ['InitConfiguration', 'JoinConfiguration'].includes(kind);
}

/** Whether such a document is for a master. */
export function isForMaster({ kind, value }: SourceObject): boolean {
  return kind === 'InitConfiguration' || value.controlPlane !== undefined;
}

/** The settings in an InitConfiguration or a JoinConfiguration. */
export function settingsOfDocument(document: SourceObject): NodeSettings {
  const registration = fieldsAt(document.value, 'nodeRegistration');
  const name = stringAt(registration, 'name');
  const flags = flagsAt(registration, 'kubeletExtraArgs');
  const socket = flags.findLast((flag) => flag.name === 'container-runtime-endpoint')?.value;
  const hasDefault = registration.taints === undefined && isForMaster(document);
  const given = hasDefault ? [CONTROL_PLANE_TAINT] : itemsAt(registration, 'taints');
  const taints = [...given.map(normalizeTaint), ...taintsInFlags(flags)];
  return {
    source: placeOf(document),
    name,
    flags: ownFlags(flags, name),
    criSocket: normalizeSocket(socket ?? stringAt(registration, 'criSocket') ?? ''),
    taints: taints.filter((taint) => !isOfController(taint)),
    startupTaints: taints.filter(isOfController),
    ignorePreflightErrors: itemsAt(registration, 'ignorePreflightErrors'),
  };
}

/** The settings that a Node and its kubelet show. */
export function settingsOfNode({ name, whole }: SourceObject, { flags, criSocket }: RunningKubelet = {}): NodeSettings {
  const socket = criSocket ?? stringAt(whole, 'metadata', 'annotations', SOCKET_ANNOTATION);
  const taints = itemsAt(whole, 'spec', 'taints').map(normalizeTaint);
  return {
    source: name,
    name,
    flags: flags && ownFlags(flags, name),
    criSocket: socket && normalizeSocket(socket),
    // A Node from a server always has a spec.
    taints: whole.spec === undefined ? undefined : taints.filter((taint) => !isOfController(taint)),
    // kubeadm passes this flag only to the kubelets of workers.
    startupTaints: flags?.some(isTaintFlag) === true ? taintsInFlags(flags).filter(isOfController) : undefined,
  };
}

function ownFlags(flags: readonly Flag[], node: string | undefined): readonly Flag[] {
  // The kubelet accepts underscores in place of hyphens.
  return flags
    .map(({ name, value }) => ({ name: name.replaceAll('_', '-'), value }))
    .filter(({ name, value }) => !OF_KUBEADM.includes(name) && !(name === 'hostname-override' && value === node));
}

function isTaintFlag({ name }: Flag): boolean {
  return name === 'register-with-taints';
}

function taintsInFlags(flags: readonly Flag[]): readonly Fields[] {
  const words = flags.filter(isTaintFlag).flatMap(({ value }) => value.split(',').filter(Boolean));
  return words.map((word) => {
    const [pair = '', effect] = word.split(':');
    const [key, value] = pair.split('=');
    return normalizeTaint({ key, value, effect });
  });
}

function normalizeTaint(taint: unknown): Fields {
  const value = fieldAt(taint, 'value') ?? '';
  return { key: fieldAt(taint, 'key'), ...(value !== '' && { value }), effect: fieldAt(taint, 'effect') };
}

function isOfController(taint: Fields): boolean {
  return CONTROLLER_TAINTS.some((pattern) => pattern.test(stringAt(taint, 'key') ?? ''));
}

function normalizeSocket(socket: string): string {
  return DEFAULT_SOCKET.test(socket) ? '' : socket.replace(/^\//, 'unix:///');
}
