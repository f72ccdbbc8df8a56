import type { Construct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem, throwIfProblems } from '../../core/errors/diagnostic';
import { onceFor } from '../../core/once-for';
import { TOOL_IMAGE } from '../../etcd/image';
import type { MachineOs } from '../../machine/config/machine-os';
import type { DistributionInput } from '../../roles/roles';
import { SOFTWARE } from '../facts/codes/software';
import type { FilledKubeadmProps, KubeadmProps } from './kubeadm-props';
import { KubernetesPrograms } from './kubernetes-programs';
import { ContainerRuntime } from './runtime/container-runtime';

// Running clusters depend on these defaults: another value would change their hosts.

/** A default, with the call that a program would write for it. Equal calls mean equal values. */
interface Default<T> {
  readonly call: string;
  readonly value: T;
}

const defaultPrograms = onceFor((os: MachineOs): Default<KubernetesPrograms> | undefined => {
  if ((os.contains.kubernetes ?? false) !== false) return { call: 'inImage()', value: KubernetesPrograms.inImage() };
  if (os.setup === 'installer') return { call: 'release()', value: KubernetesPrograms.release() };
  return os.variant === 'flatcar' ? { call: 'bakery()', value: KubernetesPrograms.bakery() } : undefined;
});

const defaultRuntime = onceFor((os: MachineOs): Default<ContainerRuntime> | undefined => {
  const { containerd: version = false, crio = false } = os.contains;
  if (crio) return { call: 'crio()', value: ContainerRuntime.crio() };
  if (typeof version === 'string')
    return { call: `containerd({ version: '${version}' })`, value: ContainerRuntime.containerd({ version }) };
  // The config format of a containerd in the image depends on its version.
  if (version || os.setup !== 'installer') return undefined;
  return { call: 'containerdPackage()', value: ContainerRuntime.containerdPackage() };
});

/**
 * Fills in the software that follows from the hosts' operating system, and the image that a backup needs.
 *
 * @throws KV6660 if a system has no default, or the hosts' defaults differ.
 */
export function withDefaultSoftware(
  scope: Construct,
  props: KubeadmProps,
  input: DistributionInput,
): FilledKubeadmProps {
  const problems: Diagnostic[] = [];
  const choose = <T>(
    prop: string,
    type: string,
    defaultOf: (os: MachineOs) => Default<T> | undefined,
  ): T | undefined => {
    const reject = (reason: string): undefined => {
      problems.push(problem(SOFTWARE.noDefault, `distribution.${prop}`, `\`${prop}\` is not set, and ${reason}`));
      return undefined;
    };
    const byCall = new Map<string, T>();
    for (const { name, machine } of input.hosts.hosts) {
      if (machine?.os === undefined) return reject(`the operating system of ${name} is unknown`);
      const found = defaultOf(machine.os);
      if (found === undefined) return reject(`this ${machine.os.name} image has no default for it`);
      byCall.set(`${type}.${found.call}`, found.value);
    }
    if (byCall.size > 1) return reject(`the hosts have different defaults: ${[...byCall.keys()].join(', ')}`);
    return [...byCall.values()][0];
  };
  const programs = props.programs ?? choose('programs', 'KubernetesPrograms', defaultPrograms);
  const runtime = props.runtime ?? choose('runtime', 'ContainerRuntime', defaultRuntime);
  throwIfProblems(scope, problems);
  const toolImage = props.toolImage ?? (input.etcd?.backup === undefined ? undefined : TOOL_IMAGE);
  return { ...props, programs: programs!, runtime: runtime!, ...(toolImage !== undefined && { toolImage }) };
}
