import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { propertyPath } from '../../core/errors/format';
import { isPlain } from '../../core/schema/type-guards';
import type { ButaneFile } from '../../machine/butane/config';
import type { MachineConfig } from '../../machine/config/machine-config';
import { renderToml } from '../../machine/entries/toml-text';
import type { ContainerdSettings } from '../../topology/containerd-settings';
import { CLUSTER } from '../facts/codes/cluster';
import { SOFTWARE } from '../facts/codes/software';
import { NEEDS_CONTAINERD_2 } from '../facts/kubernetes-facts';
import type { ClusterPlan } from '../props/cluster-plan';
import { hostsWithDistinct, optionPath } from '../props/host-groups';
import {
  CONTAINERD_CONFIG,
  CRI_PLUGIN_OF_1,
  CRI_PLUGINS_OF_2,
  DROP_INS,
  RUNC_SHIM,
} from '../props/runtime/containerd-config';

/** The keys of config.toml that kvorum writes, with what to do instead. */
const OWNED_KEYS: Readonly<Record<string, string>> = {
  version: 'leave it out: it follows from the version of containerd',
  root: 'set containerd.dataDirectory instead',
  imports: `leave it out, and put the files into ${DROP_INS}`,
};

/** Reports containerd settings that the hosts' runtime would not honor. */
export function validateContainerd({ props, hosts, input }: ClusterPlan): readonly Diagnostic[] {
  return hostsWithDistinct(hosts, 'containerd').flatMap((host) => {
    if (host.containerd === undefined) return [];
    const at = optionPath(input.hosts, host, 'containerd');
    if (props.runtime._source.type !== 'crio') {
      const version = props.runtime._containerdVersion(host.machine?.os);
      return [...validateSettings(host.containerd, at), ...validatePluginNames(host.containerd, version, at)];
    }
    const fix = 'leave it out and add a file to /etc/crio/crio.conf.d, or use containerd';
    const more = { given: 'CRI-O', allowed: 'containerd', fix };
    return [problem(CLUSTER.containerdSettings, at, 'the container runtime is not containerd', more)];
  });
}

/** The systems whose package is containerd 1.x. Ubuntu updates its package to new major versions. */
const WITH_CONTAINERD_1 = ['Debian 12', 'Debian 13'];

/** Reports hosts whose containerd is too old for the kubelet. */
export function oldContainerdAdvice({ props, hosts }: ClusterPlan): readonly Diagnostic[] {
  const { runtime, kubernetesVersion } = props;
  if (!kubernetesVersion.isAtLeast(NEEDS_CONTAINERD_2)) return [];
  const old = hosts.filter(({ machine }) =>
    runtime._source.type === 'package'
      ? WITH_CONTAINERD_1.includes(String(machine?.os))
      : runtime._containerdVersion(machine?.os)?.startsWith('1.'),
  );
  if (old.length === 0) return [];
  const message = `the kubelet of Kubernetes 1.${kubernetesVersion.minor} does not work with containerd 1.x`;
  const more = { given: `containerd 1.x on ${old.map(({ name }) => name).join(', ')}`, allowed: 'containerd 2.x' };
  return [problem(SOFTWARE.oldContainerd, 'distribution.runtime', message, more)];
}

function validateSettings(settings: ContainerdSettings, at: string): readonly Diagnostic[] {
  const { runtimes = {}, defaultRuntime = 'runc', config = {} } = settings;
  const problems: Diagnostic[] = [];
  const report = (property: string, message: string, more: Parameters<typeof problem>[3]): void => {
    problems.push(problem(CLUSTER.containerdSettings, `${at}.${property}`, message, more));
  };
  const names = [...new Set(['runc', ...Object.keys(runtimes)])];
  if (!names.includes(defaultRuntime)) {
    const more = { given: defaultRuntime, allowed: names.join(', '), fix: 'add it to `runtimes`' };
    report('defaultRuntime', 'no runtime has this name', more);
  }
  for (const [name, { type = RUNC_SHIM, binary }] of Object.entries(runtimes)) {
    if (binary === undefined || type === RUNC_SHIM) continue;
    const more = { given: type, allowed: RUNC_SHIM, fix: "leave it out, or use the shim's own `options`" };
    report(`${propertyPath('runtimes', name)}.binary`, 'this shim does not read `binary`', more);
  }
  for (const [key, fix] of Object.entries(OWNED_KEYS)) {
    if (Object.hasOwn(config, key)) report(`config.${key}`, `${key} is already set by kvorum`, { fix });
  }
  const notToml = renderToml({ runtimes, config }).problems.map(({ type, details }) => ({
    type,
    details: { ...details, property: `${at}.${details.property}` },
  }));
  return [...problems, ...notToml];
}

/** The settings that containerd 2.x still reads from the plugin of 1.x. */
const STREAMING_KEY = /^(?:disable_tcp_service|stream_.+|.+_streaming)$/;

/** Reports CRI settings that are written only for the other major version of containerd, which would ignore them. */
function validatePluginNames(
  { config }: ContainerdSettings,
  version: string | undefined,
  at: string,
): readonly Diagnostic[] {
  const plugins = config?.plugins;
  if (version === undefined || !isPlain(plugins)) return [];
  const old = plugins[CRI_PLUGIN_OF_1];
  const of1 = isPlain(old) && Object.keys(old).some((key) => !STREAMING_KEY.test(key)) ? [CRI_PLUGIN_OF_1] : [];
  const of2 = CRI_PLUGINS_OF_2.filter((name) => Object.hasOwn(plugins, name));
  const [read, ignored, allowed] = version.startsWith('1.')
    ? [of1, of2, [CRI_PLUGIN_OF_1]]
    : [of2, of1, CRI_PLUGINS_OF_2];
  if (read.length > 0 || ignored.length === 0) return [];
  const more = {
    given: ignored.join(', '),
    allowed: allowed.join(', '),
    fix: 'move the settings to an allowed plugin',
  };
  const message = `containerd ${version} ignores these CRI settings`;
  return [problem(CLUSTER.containerdSettings, `${at}.config.plugins`, message, more)];
}

/** Reports the program's own containerd files that would be overwritten, be ignored, or discard our settings. */
export function containerdFileAdvice(plan: ClusterPlan, machines: readonly MachineConfig[]): readonly Diagnostic[] {
  const { runtime } = plan.props;
  if (runtime._source.type === 'crio') return [];
  const importing = new Set(plan.hosts.flatMap(({ name, containerd }) => (containerd === undefined ? [] : name)));
  const adviceFor = ({ path, contents }: ButaneFile, { host, os }: MachineConfig): Diagnostic | undefined => {
    // Other runtimes have this path in the machine config, so a second file is a conflict there.
    if (path === CONTAINERD_CONFIG && runtime._source.type === 'package') {
      return problem(CLUSTER.overwrittenConfig, 'infrastructure', `${path} is overwritten at each start of containerd`);
    }
    if (!path.startsWith(`${DROP_INS}/`) || !path.endsWith('.toml')) return undefined;
    if (!importing.has(host)) return problem(CLUSTER.unreadDropIn, 'infrastructure', `${path} is not imported`);
    const mayBe1 = runtime._containerdVersion(os)?.startsWith('1.') ?? true;
    if (!mayBe1 || contents?.inline?.includes(CRI_PLUGIN_OF_1) !== true) return undefined;
    const message = `on containerd 1.x, ${path} replaces all settings of the CRI plugin`;
    return problem(CLUSTER.replacingDropIn, 'infrastructure', message);
  };
  const found = machines.flatMap((machine) =>
    (machine.toButane().storage?.files ?? []).flatMap((file) => {
      const advice = adviceFor(file, machine);
      return advice === undefined ? [] : [{ advice, host: machine.host }];
    }),
  );
  return [...Map.groupBy(found, ({ advice }) => advice.details.message).values()].map((same) => {
    const { type, details } = same[0]!.advice;
    return { type, details: { ...details, given: same.map(({ host }) => host).join(', ') } };
  });
}
