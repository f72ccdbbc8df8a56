import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { IMachinePart } from '../../machine/config/machine';
import { CLUSTER } from '../facts/codes/cluster';
import type { ClusterLayout, ClusterPlan } from './cluster-plan';

/** Whether an installer sets up the hosts of a cluster. Otherwise they boot from Ignition configs. */
export function usesInstaller({ hosts }: ClusterLayout): boolean {
  return hosts.some(({ machine }) => machine?.os?.setup === 'installer');
}

/** Whether a cluster has an `apply.sh` for its hosts. With a `phase`, hosts that boot from Ignition configs need no login. */
export function hasApplyScript(plan: ClusterPlan): boolean {
  return usesInstaller(plan) || plan.props.phase === undefined;
}

/** Reports the hosts that `apply.sh` could not set up. */
export function validateInstalledHosts(plan: ClusterPlan): readonly Diagnostic[] {
  if (!hasApplyScript(plan)) return [];
  const hasInstaller = usesInstaller(plan);
  const fix = hasInstaller
    ? {}
    : { fix: "give it one, or set phase: 'bootstrap', with which hosts join without a login" };
  return plan.hosts.flatMap(({ name, address, machine }) => {
    if (hasInstaller && machine?.os?.setup === 'ignition') {
      const message = `${name} boots from an Ignition config, but other hosts have an installer`;
      return [
        problem(CLUSTER.notInstallable, 'infrastructure', message, {
          given: machine.os.name,
          allowed: 'Debian, Ubuntu',
        }),
      ];
    }
    return address.ifFixed === undefined
      ? [problem(CLUSTER.notInstallable, 'infrastructure', `${name} has no fixed address`, fix)]
      : [];
  });
}

// The package systemd restarts systemd-networkd itself, whatever needrestart's list says.
const PACKAGES = ['containerd', 'runc', 'haproxy', 'keepalived', 'systemd'];
const SERVICES = ['containerd', 'kubelet', 'haproxy', 'keepalived', 'systemd-networkd'];

/** Automatic updates run on all hosts in the same hour. They must not restart the control plane or its address. */
export const NO_UNATTENDED_RESTARTS: IMachinePart = {
  name: 'no-unattended-restarts',
  bind: (machine) => {
    const write = (path: string, lines: readonly string[]): void =>
      machine.addFile({ path, contents: `${lines.join('\n')}\n`, mode: 0o644, overwrite: true });
    write('/etc/apt/apt.conf.d/52kvorum-unattended-upgrades', [
      '// An upgrade of these packages restarts them. Upgrade them yourself, on one master at a time.',
      ...PACKAGES.map((name) => `Unattended-Upgrade::Package-Blacklist:: "${name}$";`),
    ]);
    write('/etc/needrestart/conf.d/50-kvorum.conf', [
      '# needrestart would restart these services after an upgrade of a library.',
      ...SERVICES.map((name) => `$nrconf{override_rc}{qr(^${name}\\.service$)} = 0;`),
    ]);
  },
};
