import type { ShapeFault } from '../../core/check-shape';
import { ANY_TARGET, checkShape } from '../../core/check-shape';
import { CORE } from '../../core/codes';
import { fault } from '../../core/fault';
import type { Fields } from '../../core/fields-at';
import { fieldsAt, itemsAt, stringAt } from '../../core/fields-at';
import { Cidr } from '../../core/ip';
import { CLUSTER } from '../cluster-codes';
import { gateFaults } from '../cluster-faults';
import { SERVICE_SUBNET } from '../configuration/cluster-configuration';
import { etcdFlagFaults } from '../configuration/etcd-flags';
import { kubeletConflicts } from '../configuration/kubelet-settings';
import { unknownFlagFaults } from '../configuration/unknown-flags';
import type { KubeadmExtraArgs } from '../kubeadm-props';
import { KUBERNETES } from '../kubernetes-facts';
import { KubernetesVersion } from '../kubernetes-version';
import { subnetSizeFaults } from '../subnet-sizes';
import { KUBEADM_FILE } from './codes';
import { CERTIFICATES } from './configuration';
import type { WrittenFlag } from './documents';
import { COMPONENT_OF, componentOfPod, documentShape, flagsAt } from './documents';

/** Whether a document is a configuration of kubeadm, or a static Pod, that the library can check. */
export function isKnownDocument(document: Fields): boolean {
  return (documentShape(document) ?? componentOfPod(document)) !== undefined;
}

/** A version such as 1.31 or 1.31.4, if the library knows its flags. */
export function knownVersion(version: string): KubernetesVersion | undefined {
  const [, minor = 0, patch = 0] = version.split('.').map(Number);
  return minor in KUBERNETES ? KubernetesVersion.of(`1.${minor}.${patch}`) : undefined;
}

/** The faults of a document for which `isKnownDocument` holds. */
export function documentFaults(document: Fields, kubernetes: string): readonly ShapeFault[] {
  const version = knownVersion(kubernetes);
  const pod = componentOfPod(document);
  if (pod !== undefined) {
    const mounts = itemsAt(itemsAt(document, 'spec', 'containers')[0], 'volumeMounts');
    return [...wrongFlags(pod.component, pod.flags, version), ...mountFaults(pod.flags, mounts)];
  }
  const ofFields = checkShape(documentShape(document)!, document, '', ANY_TARGET)
    // To kubeadm, an empty string is no value.
    .filter(({ details }) => details.given !== '""')
    .map((found) => (found.type === CORE.unknownField ? { ...found, type: KUBEADM_FILE.ignoredField } : found));
  if (document.kind === 'KubeletConfiguration') {
    // Flags of the kubelet, which are not in this document, may resolve a conflict.
    const type = { ...CLUSTER.kubeletSettings, level: 'warning' } as const;
    return ofFields.length > 0
      ? ofFields
      : kubeletConflicts(document).flatMap((message) => (message === false ? [] : [{ type, details: { message } }]));
  }
  const usualMounts = [stringAt(document, 'certificatesDir') ?? CERTIFICATES, ...CA_FOLDERS].map((mountPath) => ({
    mountPath,
  }));
  const featureGates = fieldsAt(document, 'featureGates') as Readonly<Record<string, boolean>>;
  return [
    ...ofFields,
    ...wrongFlags('kubelet', flagsAt(document, 'nodeRegistration.kubeletExtraArgs'), version),
    ...Object.values(COMPONENT_OF).flatMap((component) => {
      const flags = flagsAt(document, `${component}.extraArgs`);
      return [
        ...wrongFlags(component, flags, version),
        ...mountFaults(flags, [...usualMounts, ...itemsAt(document, component, 'extraVolumes')]),
      ];
    }),
    ...(version === undefined ? [] : gateFaults({ featureGates, kubernetesVersion: version })).map((found) =>
      at(found.details.property!.replace('distribution.', ''), found),
    ),
    ...networkFaults(document),
    ...sizeFaults(document),
    ...etcdFaults(flagsAt(document, ETCD_FLAGS)),
  ];
}

const ETCD_FLAGS = 'etcd.local.extraArgs';
// kubeadm mounts them by itself.
const CA_FOLDERS = [
  '/etc/ssl/certs',
  '/etc/pki',
  '/etc/ca-certificates',
  '/usr/share/ca-certificates',
  '/usr/local/share/ca-certificates',
];

function at(property: string, { type, details }: ShapeFault): ShapeFault {
  return { type, details: { ...details, property } };
}

function wrongFlags(
  component: keyof KubeadmExtraArgs,
  flags: readonly WrittenFlag[],
  version: KubernetesVersion | undefined,
): readonly ShapeFault[] {
  const hasOwnAuthentication = flags.some(({ name }) => name === 'authentication-config');
  return flags.flatMap(({ name, value, property }) => {
    if (component === 'apiServer' && name === 'anonymous-auth' && value === 'false') {
      return [
        fault(
          { ...CLUSTER.anonymous, level: 'warning' },
          property,
          'the probes of the kubelet are refused, unless a patch replaces them',
        ),
      ];
    }
    if (hasOwnAuthentication && name.startsWith('oidc-')) {
      return [
        fault(CLUSTER.ownedFlag, property, 'the API server does not start with this flag and authentication-config', {
          fix: 'move it into that file',
        }),
      ];
    }
    return version === undefined
      ? []
      : unknownFlagFaults({ [component]: { [name]: value } }, version).map((found) => at(property, found));
  });
}

function mountFaults(flags: readonly WrittenFlag[], mounts: readonly unknown[]): readonly ShapeFault[] {
  const folders = mounts.flatMap((mount) => stringAt(mount, 'mountPath')?.replace(/\/?$/, '/') ?? []);
  return flags
    .filter(
      ({ name, value }) =>
        /(?:^|-)(?:file|config)$/.test(name) &&
        value.startsWith('/') &&
        !folders.some((folder) => `${value}/`.startsWith(folder)),
    )
    .map(({ name, value, property }) =>
      fault(KUBEADM_FILE.notMounted, property, `no volume holds the file of --${name}`, { given: value }),
    );
}

function networkFaults(document: Fields): readonly ShapeFault[] {
  const pods = Cidr.lenient(stringAt(document, 'networking', 'podSubnet'));
  const services = Cidr.lenient(stringAt(document, 'networking', 'serviceSubnet') ?? SERVICE_SUBNET);
  if (services === undefined || pods?.overlaps(services) !== true) return [];
  return [
    fault(CLUSTER.subnets, 'networking.podSubnet', 'Pods and Services share addresses', {
      allowed: `a network outside ${services.toString()}`,
    }),
  ];
}

function sizeFaults(document: Fields): readonly ShapeFault[] {
  return subnetSizeFaults({
    serviceSubnet: stringAt(document, 'networking', 'serviceSubnet'),
    network: { podSubnet: stringAt(document, 'networking', 'podSubnet') },
    extraArgs: { controllerManager: lastValues(flagsAt(document, 'controllerManager.extraArgs')) },
  }).map((found) => at(`networking.${found.details.property!.split('.').at(-1)}`, found));
}

function etcdFaults(flags: readonly WrittenFlag[]): readonly ShapeFault[] {
  return etcdFlagFaults(lastValues(flags), '').map((found) =>
    at(flags.findLast(({ name }) => `.${name}` === found.details.property)?.property ?? ETCD_FLAGS, found),
  );
}

function lastValues(flags: readonly WrittenFlag[]): Readonly<Record<string, string>> {
  return Object.fromEntries(flags.map(({ name, value }) => [name, value]));
}
