import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { Cidr, Ipv4 } from '../../core/values/ip';
import { LABEL_VALUE_FORM } from '../../core/values/labels';
import type { EtcdVersion } from '../../etcd/version';
import { isLabelValue } from '../../roles/check-hosts';
import type { ClusterOptions } from '../../roles/cluster-options';
import { ROLES } from '../../roles/codes';
import type { PlannedHost } from '../../roles/plans';
import { TOPOLOGY } from '../../topology/codes';
import { validateApiServerFile } from '../configuration/api-server-files';
import { validateOidc } from '../configuration/authentication';
import type { ControlPlane } from '../configuration/cluster-configuration';
import { SERVICE_SUBNET } from '../configuration/cluster-configuration';
import { findUnknownEtcdFlags, validateEtcdFlag } from '../configuration/etcd-flags';
import { validateKubelet } from '../configuration/kubelet-settings';
import { validateFlag } from '../configuration/owned-flags';
import { validateUnknownFlag } from '../configuration/unknown-flags';
import { CLUSTER } from '../facts/codes/cluster';
import { OLDEST_EXTERNAL_ETCD } from '../facts/kubernetes-facts';
import { MASTER_ROLE } from '../facts/node-labels';
import type { ClusterPlan } from '../props/cluster-plan';
import { validateGroups } from '../props/host-groups';
import { validateInstalledHosts } from '../props/installed-hosts';
import type { KubeadmProps } from '../props/kubeadm-props';
import { validateApiServerProxy } from './proxy-routes';
import { findRemovedGates } from './removed-gates';
import { validateNodeMask, validateSubnetSize } from './subnet-sizes';
import { validateAddons } from './validate-addons';
import { validateContainerd } from './validate-containerd';
import { validateHardening } from './validate-hardening';

/** Reports everything that kubeadm would reject too late, or would accept although it breaks the cluster. */
export function validateCluster(plan: ClusterPlan, controlPlane: ControlPlane): readonly Diagnostic[] {
  const { props, input, hosts } = plan;
  return [
    ...validateSubnet(plan),
    ...validateFlag(props.extraArgs ?? {}, controlPlane),
    ...(isNewerThanKnown(props) ? [] : findUnknownNames(plan)),
    ...findRemovedGates(plan),
    ...validateFile(controlPlane),
    ...validateApiServerFile(props, controlPlane.apiServer),
    ...validateSubnetSize(props),
    ...validateNodeMask(props),
    ...(input.etcd?.external === undefined ? validateEtcdFlag(props.extraArgs?.etcd ?? {}, ETCD_FLAGS) : []),
    ...validateOidc(props),
    ...validateApiServerProxy(plan),
    ...validateGroups(input.hosts),
    ...validateKubelet(plan),
    ...validateAddons(plan),
    ...validateContainerd(plan),
    ...validateHardening(plan),
    ...idleOptions(plan),
    ...validateInstalledHosts(plan),
    ...hosts.flatMap(validateName),
    ...hosts.flatMap(validateLabel),
    ...hosts.flatMap(validateZone),
    ...validateEtcd(input.etcd?.external?.version),
    ...(input.etcd?.external !== undefined && props.etcdClient === undefined
      ? [
          problem(
            CLUSTER.noEtcdClient,
            'distribution.etcdClient',
            'the cluster uses an external etcd, but etcdClient is not set',
          ),
        ]
      : []),
  ];
}

const ETCD_FLAGS = 'distribution.extraArgs.etcd';

function isNewerThanKnown({ kubernetesVersion }: KubeadmProps): boolean {
  return kubernetesVersion.minor > kubernetesVersion.knownMinor;
}

/** Reports flags, admission plugins and feature gates that the version does not have. */
function findUnknownNames({ props, input }: ClusterPlan): readonly Diagnostic[] {
  const { extraArgs = {}, kubernetesVersion } = props;
  return [
    ...validateUnknownFlag(extraArgs, kubernetesVersion),
    ...(input.etcd?.external === undefined
      ? findUnknownEtcdFlags(extraArgs.etcd ?? {}, ETCD_FLAGS, kubernetesVersion)
      : []),
    ...validateGate(props),
  ];
}

/** Reports unknown names as warnings, for a version that is newer than the library. */
export function findPossiblyNewNames(plan: ClusterPlan): readonly Diagnostic[] {
  if (!isNewerThanKnown(plan.props)) return [];
  const message = `the name is not checked, because it may be new in Kubernetes 1.${plan.props.kubernetesVersion.minor}`;
  return findUnknownNames(plan).map(({ details }) => problem(CORE.mayBeNew, details.property ?? '', message));
}

function idleOptions({ props, input }: ClusterPlan): readonly Diagnostic[] {
  const idle = (option: keyof KubeadmProps, message: string): readonly Diagnostic[] =>
    props[option] === undefined ? [] : [problem(CLUSTER.idleOption, `distribution.${option}`, message)];
  return [
    ...(input.audit === undefined ? idle('auditLog', 'the cluster has no audit log') : []),
    ...(props.encryption === 'none' ? idle('encryptionKeyNumber', 'the cluster has no encryption') : []),
  ];
}

/** Reports a backup that has no image to run in. */
export function validateBackup({ etcd }: ClusterOptions, toolImage: string | undefined): readonly Diagnostic[] {
  if (etcd?.backup === undefined || toolImage !== undefined) return [];
  return [
    problem(CLUSTER.noToolImage, 'distribution.toolImage', 'the etcd backup is enabled, but toolImage is not set'),
  ];
}

function validateEtcd(version: EtcdVersion | undefined): readonly Diagnostic[] {
  if (version?.isAtLeast(OLDEST_EXTERNAL_ETCD) !== false) return [];
  const given = version.patch === undefined ? version.name : `${version.name}.${version.patch}`;
  const allowed = `${OLDEST_EXTERNAL_ETCD} or later`;
  return [
    problem(CLUSTER.oldEtcd, 'etcd.external', 'current kubeadm releases reject this etcd version', { given, allowed }),
  ];
}

/** Reports feature gates that this kubeadm version rejects. */
export function validateGate({
  featureGates = {},
  kubernetesVersion,
}: Pick<KubeadmProps, 'featureGates' | 'kubernetesVersion'>): readonly Diagnostic[] {
  const known = kubernetesVersion.featureGates;
  return Object.entries(featureGates).flatMap(([name, value]) => {
    const gate = known.find((one) => one.name === name);
    const property = `distribution.featureGates.${name}`;
    if (gate === undefined) {
      const allowed = known.map((one) => one.name).join(', ');
      return [
        problem(CLUSTER.badGate, property, `kubeadm ${kubernetesVersion.version} does not have this gate`, { allowed }),
      ];
    }
    if (!gate.locked || gate.enabledByDefault === value) return [];
    return [
      problem(CLUSTER.badGate, property, `kubeadm ${kubernetesVersion.version} has locked this gate to its default`, {
        given: String(value),
      }),
    ];
  });
}

function validateSubnet({ props, masters, hosts }: ClusterPlan): readonly Diagnostic[] {
  const { serviceSubnet = SERVICE_SUBNET, network } = props;
  const services = Cidr.lenient(serviceSubnet);
  const pods = Cidr.lenient(network.podSubnet);
  const networks = [
    ['serviceSubnet', services],
    ['network.podSubnet', pods],
  ] as const;
  const addresses = [...masters, ...hosts.map(({ name, address }) => ({ name, address: address.ifFixed }))];
  const problems = networks.flatMap(([property, subnet]) => {
    const inside = addresses.find(
      ({ address }) => address !== undefined && subnet?.contains(Ipv4.parse(address)) === true,
    );
    if (inside === undefined) return [];
    const message = `the address of the host ${inside.name} is inside this network`;
    return [problem(CLUSTER.subnets, `distribution.${property}`, message, { given: inside.address ?? '' })];
  });
  if (services === undefined || pods?.overlaps(services) !== true) return problems;
  const more = { given: pods.toString(), allowed: `a network outside ${services.toString()}` };
  return [
    ...problems,
    problem(CLUSTER.subnets, 'distribution.network.podSubnet', 'the Pod and Service networks overlap', more),
  ];
}

/** Reports two files with the same flag or path: the second would replace the first. */
function validateFile({ apiServer }: ControlPlane): readonly Diagnostic[] {
  const seen = new Set<string>();
  return [...apiServer.flags.map(({ name }) => name), ...apiServer.mounts.map(({ mountPath }) => mountPath)].flatMap(
    (value) => {
      const isKnown = seen.has(value);
      seen.add(value);
      const message = value.startsWith('/') ? 'two files have this path' : 'two files have this flag';
      return isKnown ? [problem(CLUSTER.badFile, 'distribution.files', message, { given: value })] : [];
    },
  );
}

function validateLabel({ name, labels = {} }: PlannedHost): readonly Diagnostic[] {
  if (!Object.hasOwn(labels, MASTER_ROLE)) return [];
  const message = `${name} has a label that only kubeadm may set`;
  return [problem(CLUSTER.badLabel, 'infrastructure', message, { given: MASTER_ROLE, allowed: 'any other label' })];
}

/** The name of a host becomes the label kubernetes.io/hostname of its node. */
function validateName({ name }: PlannedHost): readonly Diagnostic[] {
  if (isLabelValue(name)) return [];
  const more = { given: name, allowed: 'at most 63 characters', fix: 'give the host a shorter name' };
  return [problem(ROLES.hostName, 'infrastructure', 'the name is too long for the label of a node', more)];
}

/** The zone of a host becomes a label of its node. */
function validateZone({ name, zone }: PlannedHost): readonly Diagnostic[] {
  if (zone === undefined || isLabelValue(zone)) return [];
  const more = { given: zone, allowed: LABEL_VALUE_FORM.form ?? '' };
  return [problem(TOPOLOGY.badHost, 'infrastructure', `the zone of ${name} cannot be a label of a node`, more)];
}
