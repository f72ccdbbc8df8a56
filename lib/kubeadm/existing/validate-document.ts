import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { ANY_TARGET, checkSchema } from '../../core/schema/check-schema';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, omitKeys, stringAt } from '../../core/schema/fields-at';
import { Cidr } from '../../core/values/ip';
import { CERTIFICATES } from '../../runbooks/certificates-folder';
import { KUBEADM_API, SERVICE_SUBNET } from '../configuration/cluster-configuration';
import { findFlagsUnknownTo, findUnknownEtcdFlags, validateEtcdFlag } from '../configuration/etcd-flags';
import { validateSharedFlag } from '../configuration/host-flags';
import { findKubeletConflicts } from '../configuration/kubelet-settings';
import { validateLateFormat } from '../configuration/late-formats';
import { validateMissingFlag } from '../configuration/missing-flags';
import { validateUnknownFlag } from '../configuration/unknown-flags';
import { CLUSTER } from '../facts/codes/cluster';
import { FIRST_WITHOUT_V1BETA3 } from '../facts/kubeadm-api';
import { KUBERNETES } from '../facts/kubernetes-facts';
import { KubernetesVersion } from '../facts/kubernetes-version';
import type { KubeadmExtraArgs } from '../props/kubeadm-props';
import { validateGatesField, validateGatesFlag } from '../validation/removed-gates';
import { validateSubnetSize } from '../validation/subnet-sizes';
import { validateGate } from '../validation/validate-cluster';
import { findApiReferences } from './api-references';
import { KUBEADM_FILE } from './codes';
import type { WrittenFlag } from './documents';
import {
  COMPONENT_OF,
  componentOfPod,
  documentSchema,
  flagsAt,
  flagsOfPod,
  lastValues,
  programOfPod,
} from './documents';
import { CA_FOLDERS } from './planned-pod';
import { validateValue } from './rejected-values';

export { validatePodAddress } from './pod-addresses';
export { validatePodEdit } from './pod-edits';
export { validateStream } from './rejected-values';

/** Whether a document is a kubeadm configuration or a static Pod that the library can check. */
export function isKnownDocument(document: Fields): boolean {
  return (documentSchema(document) ?? componentOfPod(document)) !== undefined || programOfPod(document) === 'etcd';
}

/** A version such as 1.31 or 1.31.4, if the library has its flag list. */
export function knownVersion(version: string): KubernetesVersion | undefined {
  const [, minor = 0, patch = 0] = version.split('.').map(Number);
  return minor in KUBERNETES ? KubernetesVersion.of(`1.${minor}.${patch}`) : undefined;
}

/** Validates a document for which `isKnownDocument` is true. */
export function validateDocument(document: Fields, kubernetes: string): readonly Diagnostic[] {
  return [...validateContent(document, knownVersion(kubernetes)), ...findOutdated(document, minorOf(kubernetes))];
}

function minorOf(kubernetes: string): number {
  return Number(kubernetes.split('.')[1]);
}

/** Reports what Kubernetes has removed or deprecated. That also holds for versions that are newer than the library. */
function findOutdated(document: Fields, minor: number): readonly Diagnostic[] {
  const ofFlags = (flags: readonly WrittenFlag[]): readonly Diagnostic[] =>
    flags.flatMap(({ name, value, property }) =>
      validateGatesFlag({ [name]: value }, '', minor).map((found) => withProperty(property, found)),
    );
  if (document.kind === 'Pod') {
    // The same binaries also run in ordinary Pods, such as a second scheduler or an application's etcd.
    const isStatic = fieldAt(document, 'spec', 'hostNetwork') === true;
    return [...ofFlags(componentOfPod(document)?.flags ?? []), ...(isStatic ? findApiReferences(document, minor) : [])];
  }
  if (!String(document.apiVersion).startsWith('kubeadm.k8s.io/')) {
    const ofMode = document.mode === 'ipvs' ? [problem(KUBEADM_FILE.ipvs, 'mode', 'the mode ipvs is deprecated')] : [];
    return [...validateGatesField(document, '', minor), ...ofMode];
  }
  const lists = [
    ...Object.values(COMPONENT_OF).map((name) => `${name}.extraArgs`),
    'nodeRegistration.kubeletExtraArgs',
  ];
  return [...validateApiVersion(document, minor), ...lists.flatMap((at) => ofFlags(flagsAt(document, at)))];
}

function validateApiVersion({ apiVersion }: Fields, minor: number): readonly Diagnostic[] {
  if (apiVersion === KUBEADM_API || minor < FIRST_WITHOUT_V1BETA3) return [];
  return [
    problem(KUBEADM_FILE.rejected, 'apiVersion', `kubeadm 1.${minor} no longer reads this API version`, {
      given: String(apiVersion),
      allowed: KUBEADM_API,
      fix: 'convert the file with kubeadm 1.35: `kubeadm config migrate --old-config FILE`',
    }),
  ];
}

function validateContent(document: Fields, version: KubernetesVersion | undefined): readonly Diagnostic[] {
  if (programOfPod(document) === 'etcd') {
    const image = stringAt(itemsAt(document, 'spec', 'containers')[0], 'image') ?? '';
    return validateEtcd(flagsOfPod(document), /:([^:/@]+)(?:@|$)/.exec(image)?.[1] ?? 'latest', version);
  }
  const pod = componentOfPod(document);
  if (pod !== undefined) {
    const mounts = itemsAt(itemsAt(document, 'spec', 'containers')[0], 'volumeMounts');
    return [...wrongFlags(pod.component, pod.flags, version), ...validateMount(pod.flags, mounts)];
  }
  const ofFields = checkSchema(documentSchema(document)!, document, '', ANY_TARGET)
    // To kubeadm, an empty string means unset.
    .filter(({ details }) => details.given !== '""')
    .map((found) => (found.type === CORE.unknownField ? { ...found, type: KUBEADM_FILE.ignoredField } : found));
  if (document.kind === 'KubeProxyConfiguration') return ofFields;
  if (document.kind === 'KubeletConfiguration') {
    // Flags of the kubelet, which are not in this document, may resolve a conflict.
    const type = { ...CLUSTER.kubeletSettings, level: 'warning' } as const;
    const invalid = ofFields.map(({ details }) => /^[^.[]*/.exec(details.property ?? '')![0]);
    // The default that takes the place of an invalid field may cause a conflict that the file does not have.
    const conflicts = findKubeletConflicts(omitKeys(document, ...invalid)).flatMap((message) =>
      message === false || invalid.some((key) => message.includes(key)) ? [] : [{ type, details: { message } }],
    );
    return [...ofFields, ...conflicts];
  }
  const usualMounts = [stringAt(document, 'certificatesDir') ?? CERTIFICATES, ...CA_FOLDERS].map((mountPath) => ({
    mountPath,
  }));
  const invalid = new Set(ofFields.map(({ details }) => details.property));
  const featureGates = fieldsAt(document, 'featureGates') as Readonly<Record<string, boolean>>;
  return [
    ...ofFields,
    ...validateValue(document).filter(({ details }) => !invalid.has(details.property)),
    ...validateHostFlag(document),
    ...wrongFlags('kubelet', flagsAt(document, 'nodeRegistration.kubeletExtraArgs'), version),
    ...Object.values(COMPONENT_OF).flatMap((component) => {
      const flags = flagsAt(document, `${component}.extraArgs`);
      return [
        ...wrongFlags(component, flags, version),
        ...validateMount(flags, [...usualMounts, ...itemsAt(document, component, 'extraVolumes')]),
      ];
    }),
    ...(version === undefined ? [] : validateGate({ featureGates, kubernetesVersion: version })).map((found) =>
      withProperty(found.details.property!.replace('distribution.', ''), found),
    ),
    ...validateNetwork(document),
    ...validateSize(document),
    ...validateEtcd(
      flagsAt(document, 'etcd.local.extraArgs'),
      stringAt(document, 'etcd', 'local', 'imageTag') ?? '',
      version,
    ),
  ];
}

const FLAG_OF_KIND: ReadonlyMap<unknown, string> = new Map([
  ['AuthenticationConfiguration', 'authentication-config'],
  ['AuthorizationConfiguration', 'authorization-config'],
]);

/** Validates a file that the API server reads. Only its version is checked. */
export function validateServerFile({ kind, apiVersion }: Fields, kubernetes: string): readonly Diagnostic[] {
  return validateLateFormat(FLAG_OF_KIND.get(kind) ?? '', apiVersion, 'apiVersion', minorOf(kubernetes));
}

function withProperty(property: string, { type, details }: Diagnostic): Diagnostic {
  return { type, details: { ...details, property } };
}

function wrongFlags(
  component: keyof KubeadmExtraArgs,
  flags: readonly WrittenFlag[],
  version: KubernetesVersion | undefined,
): readonly Diagnostic[] {
  const hasOwnAuthentication = flags.some(({ name }) => name === 'authentication-config');
  const ofEach = flags.flatMap(({ name, value, property }) => {
    if (component === 'apiServer' && name === 'anonymous-auth' && value === 'false') {
      return [
        problem(
          { ...CLUSTER.anonymous, level: 'warning' },
          property,
          'the probes of the kubelet are rejected, unless a patch replaces them',
          {
            fix: 'remove the flag, and limit anonymous requests to the health endpoints in an AuthenticationConfiguration',
          },
        ),
      ];
    }
    if (hasOwnAuthentication && name.startsWith('oidc-')) {
      return [
        problem(
          CLUSTER.ownedFlag,
          property,
          'the API server does not start if this flag is combined with authentication-config',
          {
            fix: 'move it into that file',
          },
        ),
      ];
    }
    return version === undefined
      ? []
      : validateUnknownFlag({ [component]: { [name]: value } }, version).map((found) => withProperty(property, found));
  });
  return component === 'apiServer' ? [...ofEach, ...missingFlags(flags)] : ofEach;
}

function missingFlags(flags: readonly WrittenFlag[]): readonly Diagnostic[] {
  // The values of a repeated flag accumulate.
  const values = new Map<string, string>();
  for (const { name, value } of flags) values.set(name, [values.get(name), value].filter(Boolean).join());
  return validateMissingFlag(
    Object.fromEntries(values),
    (flag) => flags.findLast(({ name }) => name === flag)!.property,
    (needed) => `add --${needed} to the flags of the API server`,
  );
}

function validateMount(flags: readonly WrittenFlag[], mounts: readonly unknown[]): readonly Diagnostic[] {
  const folders = mounts.flatMap((mount) => stringAt(mount, 'mountPath')?.replace(/\/?$/, '/') ?? []);
  return flags
    .filter(
      ({ name, value }) =>
        /(?:^|-)(?:file|config)$/.test(name) &&
        value.startsWith('/') &&
        !folders.some((folder) => `${value}/`.startsWith(folder)),
    )
    .map(({ name, value, property }) =>
      problem(KUBEADM_FILE.notMounted, property, `no volume holds the file of --${name}`, { given: value }),
    );
}

/** A cluster without an endpoint has a single master. */
function validateHostFlag(document: Fields): readonly Diagnostic[] {
  const endpoint = stringAt(document, 'controlPlaneEndpoint')?.replace(/^\[|\]?(?::\d+)?$/g, '') ?? '';
  if (endpoint === '') return [];
  return [...Object.values(COMPONENT_OF), 'etcd.local']
    .flatMap((section) => flagsAt(document, `${section}.extraArgs`))
    .flatMap((flag) => validateSharedFlag(flag, flag.property, endpoint));
}

function validateNetwork(document: Fields): readonly Diagnostic[] {
  const pods = Cidr.lenient(stringAt(document, 'networking', 'podSubnet'));
  const services = Cidr.lenient(stringAt(document, 'networking', 'serviceSubnet') ?? SERVICE_SUBNET);
  if (services === undefined || pods?.overlaps(services) !== true) return [];
  return [
    problem(CLUSTER.subnets, 'networking.podSubnet', 'the Pod and Service networks overlap', {
      allowed: `a network outside ${services.toString()}`,
    }),
  ];
}

function validateSize(document: Fields): readonly Diagnostic[] {
  return validateSubnetSize({
    serviceSubnet: stringAt(document, 'networking', 'serviceSubnet'),
    network: { podSubnet: stringAt(document, 'networking', 'podSubnet') },
    extraArgs: { controllerManager: lastValues(flagsAt(document, 'controllerManager.extraArgs')) },
  }).map((found) => withProperty(`networking.${found.details.property!.split('.').at(-1)}`, found));
}

/** @param tag The tag of the image; empty for the one that comes with Kubernetes. */
function validateEtcd(
  flags: readonly WrittenFlag[],
  tag: string,
  version: KubernetesVersion | undefined,
): readonly Diagnostic[] {
  const values = lastValues(flags);
  const own = /^v?(3\.\d+\.\d+)/.exec(tag)?.[1];
  // The kubelet replaces $(NAME) by the value of a variable.
  const literal = lastValues(flags.filter(({ value }) => !value.includes('$(')));
  return [
    ...(own === undefined ? [] : findFlagsUnknownTo(own, values, '', `the image has etcd ${own}`)),
    ...(tag === '' && version !== undefined ? findUnknownEtcdFlags(values, '', version) : []),
    ...validateEtcdFlag(literal, ''),
  ].map((found) =>
    // The problem may be in a default: the election timeout, combined with a long heartbeat interval.
    withProperty(
      (flags.findLast(({ name }) => `.${name}` === found.details.property) ??
        flags.findLast(({ name }) => name === 'heartbeat-interval'))!.property,
      found,
    ),
  );
}
