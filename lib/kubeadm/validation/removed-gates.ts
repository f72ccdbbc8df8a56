import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { propertyPath } from '../../core/errors/format';
import { fieldsAt } from '../../core/schema/fields-at';
import { SOFTWARE } from '../facts/codes/software';
import { REMOVED_GATES } from '../facts/removed-gates';
import type { ClusterPlan } from '../props/cluster-plan';
import { hostsWithDistinct, optionPath } from '../props/host-groups';

const GATES_FLAG = 'feature-gates';
const REMOVED_IN = new Map(
  Object.entries(REMOVED_GATES).flatMap(([minor, names]) => names.map((name) => [name, Number(minor)])),
);

/** Reports the feature gates of a cluster's components that its version has removed. */
export function findRemovedGates({ props, hosts, input }: ClusterPlan): readonly Diagnostic[] {
  const { minor } = props.kubernetesVersion;
  return [
    ...(['apiServer', 'controllerManager', 'scheduler', 'kubelet'] as const).flatMap((component) =>
      validateGatesFlag(props.extraArgs?.[component] ?? {}, `distribution.extraArgs.${component}`, minor),
    ),
    ...validateGatesField(props.kubelet, 'distribution.kubelet', minor),
    ...validateGatesField(props.kubeProxy, 'distribution.kubeProxy', minor),
    ...hostsWithDistinct(hosts, 'kubelet').flatMap((host) =>
      host.kubelet === undefined
        ? []
        : validateGatesField(host.kubelet, optionPath(input.hosts, host, 'kubelet'), minor),
    ),
  ];
}

/** Reports removed gates in `--feature-gates`, among the flags at the property `at`. */
export function validateGatesFlag(
  flags: Readonly<Record<string, string>>,
  at: string,
  minor: number,
): readonly Diagnostic[] {
  return (flags[GATES_FLAG] ?? '')
    .split(',')
    .map((setting) =>
      setting
        .split('=')[0]!
        .trim()
        .replace(/^kube:/, ''),
    )
    .flatMap((name) => validateName(name, `${at}.${GATES_FLAG}`, minor));
}

/** Reports removed gates in `featureGates` of the kubelet's or kube-proxy's configuration at the property `at`. */
export function validateGatesField(configuration: unknown, at: string, minor: number): readonly Diagnostic[] {
  return Object.keys(fieldsAt(configuration, 'featureGates')).flatMap((name) =>
    validateName(name, propertyPath(propertyPath(at, 'featureGates'), name), minor),
  );
}

function validateName(name: string, property: string, minor: number): readonly Diagnostic[] {
  const since = REMOVED_IN.get(name) ?? Infinity;
  const message = `Kubernetes 1.${minor} has no feature gate ${name}: it was removed in 1.${since}`;
  return since <= minor ? [problem(SOFTWARE.removedGate, property, message)] : [];
}
