import { propertyPath } from '../../core/errors/format';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, omitKeys, scalarText, stringAt } from '../../core/schema/fields-at';
import { ANYTHING } from '../../core/schema/props';
import type { AnyField, AnySchema, ObjectSchema } from '../../core/schema/schema';
import {
  flag,
  integer,
  jsonObject,
  list,
  map,
  object,
  oneOf,
  optional,
  required,
  text,
} from '../../core/schema/schema';
import { GO_DURATION_FORM } from '../../core/values/duration';
import { KUBEADM_API } from '../configuration/cluster-configuration';
import type { Flag } from '../configuration/component';
import { KUBE_PROXY_FIELDS } from '../facts/kube-proxy-fields';
import { KUBELET_FIELDS } from '../facts/kubelet-fields';
import { EXISTING_FIELDS } from './props';

/** The components that have a static Pod, by binary name. */
export const COMPONENT_OF: Readonly<Record<string, 'apiServer' | 'controllerManager' | 'scheduler'>> = {
  'kube-apiserver': 'apiServer',
  'kube-controller-manager': 'controllerManager',
  'kube-scheduler': 'scheduler',
};

/** A flag, and its property in its document. */
export interface WrittenFlag extends Flag {
  readonly property: string;
}

/** The flags at a property such as `apiServer.extraArgs`: a map up to v1beta3, a list from v1beta4 on. */
export function flagsAt(document: Fields, at: string): readonly WrittenFlag[] {
  const args = fieldAt(document, ...at.split('.'));
  if (!Array.isArray(args))
    return Object.entries(fieldsAt(args)).map(([name, value]) => ({
      name,
      value: scalarText(value),
      property: propertyPath(at, name),
    }));
  return args.map((arg, i) => ({
    name: stringAt(arg, 'name') ?? '',
    value: stringAt(arg, 'value') ?? '',
    property: `${at}[${i}]`,
  }));
}

/** The component that a Pod runs, with its flags; undefined for any other Pod. */
export function componentOfPod(
  pod: Fields,
): { readonly component: (typeof COMPONENT_OF)[string]; readonly flags: readonly WrittenFlag[] } | undefined {
  const program = programOfPod(pod);
  return Object.hasOwn(COMPONENT_OF, program)
    ? { component: COMPONENT_OF[program]!, flags: flagsOfPod(pod) }
    : undefined;
}

/** The name of the binary that a Pod's first container runs. */
export function programOfPod(pod: Fields): string {
  return scalarText(itemsAt(itemsAt(pod, 'spec', 'containers')[0], 'command')[0])
    .split('/')
    .at(-1)!;
}

/** The flags of the first container of a Pod. */
export function flagsOfPod(pod: Fields): readonly WrittenFlag[] {
  const [container] = itemsAt(pod, 'spec', 'containers');
  return ['command', 'args'].flatMap((key) =>
    itemsAt(container, key)
      .map(scalarText)
      .flatMap((word, i, words) => {
        // These binaries take no positional arguments, so a word after a flag is its value.
        const next = words[i + 1]?.startsWith('-') === false ? words[i + 1]! : 'true';
        const [, name, value = next] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
        return name === undefined ? [] : [{ name, value, property: `spec.containers[0].${key}[${i}]` }];
      }),
  );
}

/** Flag values by name. If a flag is repeated, the last value wins. */
export function lastValues(flags: readonly WrittenFlag[]): Readonly<Record<string, string>> {
  return Object.fromEntries(flags.map(({ name, value }) => [name, value]));
}

/** Flags as `ExistingKubeadm` takes them: a repeated one has a list of values. */
export function flagMap(flags: readonly Flag[]): Readonly<Record<string, string | readonly string[]>> {
  const groups = [...Map.groupBy(flags, ({ name }) => name)];
  return Object.fromEntries(
    groups.map(([name, all]) => [name, all.length === 1 ? all[0]!.value : all.map(({ value }) => value)]),
  );
}

type Table = ObjectSchema['fields'];

const nested = (fields: Table): AnyField => ({ required: false, shape: { type: 'object', fields } });
const unchecked = (...names: readonly string[]): Table => Object.fromEntries(names.map((name) => [name, ANYTHING]));
const extended = ({ shape }: AnyField, more: Table): AnyField => nested({ ...(shape as ObjectSchema).fields, ...more });

const TIMEOUTS = [
  ...['controlPlaneComponentHealthCheck', 'kubeletHealthCheck', 'kubernetesAPICall', 'etcdAPICall'],
  ...['tlsBootstrap', 'discovery', 'upgradeManifests'],
];

/** A whole KubeProxyConfiguration. `kubeProxy` of a new cluster has only a part of it. */
const KUBE_PROXY = nested({
  ...KUBE_PROXY_FIELDS.fields,
  ...unchecked('apiVersion', 'kind', 'hostnameOverride', 'portRange', 'ipvs', 'winkernel', 'windowsRunAsService'),
  clientConnection: extended(KUBE_PROXY_FIELDS.fields.clientConnection!, unchecked('kubeconfig')),
  mode: optional(oneOf(['iptables', 'nftables', 'ipvs', 'kernelspace'])),
}).shape;

/** The schema of a kubeadm document; undefined for other kinds, and for versions before v1beta3. */
export function documentSchema({ apiVersion, kind }: Fields): AnySchema | undefined {
  if (kind === 'KubeletConfiguration')
    return nested({ ...KUBELET_FIELDS.fields, ...unchecked('apiVersion', 'kind') }).shape;
  if (kind === 'KubeProxyConfiguration') return KUBE_PROXY;
  const isCurrent = apiVersion === KUBEADM_API;
  if (!isCurrent && apiVersion !== 'kubeadm.k8s.io/v1beta3') return undefined;
  const extraArgs = isCurrent
    ? optional(
        list(
          object<{ readonly name: string; readonly value?: string }>({
            name: required(text()),
            value: optional(text()),
          }),
        ),
      )
    : optional(map(text()));
  const {
    localEtcd,
    nodeRegistration: _registration,
    patches: _patches,
    toolImage: _toolImage,
    ...fields
  } = EXISTING_FIELDS;
  const ofNode = {
    ...unchecked('apiVersion', 'kind'),
    ...(isCurrent && { dryRun: optional(flag()), timeouts: nested(unchecked(...TIMEOUTS)) }),
    skipPhases: optional(list(text())),
    patches: nested({ directory: optional(text()) }),
    nodeRegistration: nested({
      ...unchecked('criSocket', 'imagePullPolicy', 'imagePullSerial'),
      name: optional(text()),
      taints: optional(list(jsonObject())),
      ignorePreflightErrors: optional(list(text())),
      kubeletExtraArgs: extraArgs,
    }),
  };
  const localAPIEndpoint = nested({ advertiseAddress: optional(text()), bindPort: optional(integer()) });
  if (kind === 'InitConfiguration')
    return nested({ ...ofNode, ...unchecked('bootstrapTokens', 'certificateKey'), localAPIEndpoint }).shape;
  const controlPlane = nested({ ...unchecked('certificateKey'), localAPIEndpoint });
  const discovery = nested({
    ...unchecked('tlsBootstrapToken', ...(isCurrent ? [] : ['timeout'])),
    bootstrapToken: nested(unchecked('token', 'apiServerEndpoint', 'caCertHashes', 'unsafeSkipCAVerification')),
    file: nested(unchecked('kubeConfigPath')),
  });
  if (kind === 'JoinConfiguration')
    return nested({ ...ofNode, ...unchecked('caCertPath'), discovery, controlPlane }).shape;
  if (kind !== 'ClusterConfiguration') return undefined;
  const period = optional(text(GO_DURATION_FORM));
  return nested({
    ...(omitKeys(
      fields,
      ...(isCurrent
        ? []
        : ['proxy', 'encryptionAlgorithm', 'certificateValidityPeriod', 'caCertificateValidityPeriod']),
    ) as Table),
    ...unchecked('apiVersion', 'kind'),
    ...(isCurrent && { certificateValidityPeriod: period, caCertificateValidityPeriod: period }),
    // `validateValue` checks these by the rules of kubeadm.
    networking: extended(fields.networking, { podSubnet: optional(text()), serviceSubnet: optional(text()) }),
    clusterName: optional(text()),
    kubernetesVersion: optional(text()),
    controlPlaneEndpoint: optional(text()),
    apiServer: extended(fields.apiServer, { extraArgs, ...(!isCurrent && unchecked('timeoutForControlPlane')) }),
    controllerManager: extended(fields.controllerManager, { extraArgs }),
    scheduler: extended(fields.scheduler, { extraArgs }),
    etcd: nested({
      local: extended(localEtcd, { extraArgs }),
      external: nested({
        ...unchecked('httpEndpoints', 'caFile', 'certFile', 'keyFile'),
        endpoints: optional(list(text())),
      }),
    }),
  }).shape;
}
