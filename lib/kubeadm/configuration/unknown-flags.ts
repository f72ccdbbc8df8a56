import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { findClosest } from '../../core/errors/format';
import { CLUSTER } from '../facts/codes/cluster';
import { COMPONENT_FLAGS } from '../facts/component-flags';
import type { KubernetesVersion } from '../facts/kubernetes-version';
import type { KubeadmExtraArgs } from '../props/kubeadm-props';

const PROGRAMS: Readonly<Partial<Record<keyof KubeadmExtraArgs, string>>> = {
  apiServer: 'kube-apiserver',
  controllerManager: 'kube-controller-manager',
  scheduler: 'kube-scheduler',
  kubelet: 'kubelet',
};

const PLUGINS = ['admission-control', 'disable-admission-plugins', 'enable-admission-plugins'];

/** Reports flags and admission plugins that a component does not have in the cluster's version: it would exit immediately. */
export function validateUnknownFlag(
  extraArgs: KubeadmExtraArgs,
  { knownMinor: minor }: KubernetesVersion,
  placeOf = (component: string): string => `distribution.extraArgs.${component}`,
): readonly Diagnostic[] {
  return (Object.keys(PROGRAMS) as (keyof KubeadmExtraArgs)[]).flatMap((component) =>
    Object.entries(extraArgs[component] ?? {}).flatMap(([name, value]) => {
      const property = `${placeOf(component)}.${name}`;
      const unknown = (program: string, kind: string, one: WrongName | undefined): readonly Diagnostic[] => {
        if (one === undefined) return [];
        const message = `${program} 1.${minor} has no ${kind}${one.why}`;
        return [
          problem(CLUSTER.unknownFlag, property, message, one.guess === undefined ? {} : { fix: `write ${one.guess}` }),
        ];
      };
      const ofFlag = unknown(PROGRAMS[component]!, `flag --${name}`, wrongName(component, name, minor));
      const hasPlugins = component === 'apiServer' && PLUGINS.includes(name);
      if (ofFlag.length > 0 || !hasPlugins) return ofFlag;
      return value
        .split(',')
        .filter(Boolean)
        .flatMap((plugin) =>
          unknown('kube-apiserver', `admission plugin ${plugin}`, wrongName('admissionPlugins', plugin, minor)),
        );
    }),
  );
}

interface WrongName {
  /** The version that removed or added the name. */
  readonly why: string;
  /** The name that was probably intended. */
  readonly guess: string | undefined;
}

/** The problem with a name; undefined if the version has it. */
function wrongName(component: string, name: string, minor: number): WrongName | undefined {
  const ranges = Object.entries(COMPONENT_FLAGS[component]!).map(([range, names]) => {
    const [since = 0, until = 0] = range.split('-').map(Number);
    return { since, until, names, isIn: since <= minor && minor <= until };
  });
  const own = ranges.find(({ names }) => names.includes(name));
  if (own?.isIn === true) return undefined;
  if (own !== undefined) {
    const why = own.until < minor ? `: it was removed in 1.${own.until + 1}` : `: it was added in 1.${own.since}`;
    return { why, guess: undefined };
  }
  const known = ranges.flatMap(({ isIn, names }) => (isIn ? names : []));
  return { why: '', guess: findClosest(name, known) };
}
