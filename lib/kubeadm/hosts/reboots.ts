import type { IConstruct } from 'constructs';

import { UPDATED_BY_RUNBOOK } from '../../machine/config/default-reboots';
import type { IMachinePart } from '../../machine/config/machine';
import { MachineConfig } from '../../machine/config/machine-config';
import { markSameOnAllHosts } from '../../machine/config/shared-parts';
import { claimRebootTurn, REBOOT_DAYS, rebootUnitOf, UpdateReboots } from '../../machine/parts/update-reboots';
import type { PlannedHost } from '../../roles/plans';
import type { RunbookFile } from '../../runbooks/file';
import type { ClusterPlan } from '../props/cluster-plan';
import { REBOOTING_HOSTS } from '../runbooks/updates/automatic-reboots';

/** Whether the runbooks can update the system of each host: Flatcar or Fedora CoreOS. */
export function haveUpdaters(hosts: readonly PlannedHost[]): boolean {
  return hosts.every(({ machine }) => machine?.os !== undefined && rebootUnitOf(machine.os) !== undefined);
}

/** Returns a function for the parts that set when a host reboots for updates. */
export function createRebootParts(plan: ClusterPlan): (host: PlannedHost) => readonly IMachinePart[] {
  const byRunbook = haveUpdaters(plan.hosts) ? markSameOnAllHosts(UPDATED_BY_RUNBOOK) : undefined;
  const turns = new Map(plan.hosts.map(({ name }, turn) => [name, turn]));
  return (host) => {
    if (!haveUpdaters([host])) return chosenParts(plan, host);
    // If only some hosts have an updater, there is no `update-hosts`.
    const byTurn: IMachinePart = {
      name: 'reboot-turn',
      bind: (machine) => claimRebootTurn(machine, 'the cluster', turns.get(host.name)!),
    };
    return [byRunbook ?? byTurn, ...chosenParts(plan, host)];
  };
}

/** A day between two masters leaves time to notice a bad release. */
function chosenParts({ props: { masterReboots }, masters }: ClusterPlan, host: PlannedHost): readonly IMachinePart[] {
  if (masterReboots === undefined || host.role !== 'master') return [];
  const name = 'master-reboots';
  if (masterReboots === 'runbook') return [new UpdateReboots({ name, window: 'never' })];
  const day = REBOOT_DAYS.indexOf(masterReboots.day) + masters.findIndex((one) => one.name === host.name);
  return [new UpdateReboots({ name, window: { ...masterReboots, day: REBOOT_DAYS[day % REBOOT_DAYS.length]! } })];
}

/** Whether `update-masters` is among the runbooks. */
export function isUpdatedByRunbook({ props: { masterReboots }, hosts }: ClusterPlan): boolean {
  if (masterReboots === undefined) return haveUpdaters(hosts);
  return masterReboots === 'runbook' && haveUpdaters(hosts.filter(({ role }) => role === 'master'));
}

/** The list of the hosts that may reboot automatically. It is rendered at synth, because parts can be added until then. */
export function rebootingHostsFile(chart: IConstruct, { hosts }: ClusterPlan): readonly RunbookFile[] {
  if (!haveUpdaters(hosts)) return [];
  const text = (): string => {
    const machines = chart.node.findAll().filter((one) => one instanceof MachineConfig);
    const lines = machines.filter((machine) => !machine._neverReboots).map(({ host }) => `${host}\n`);
    return `# The hosts on which the runbooks leave automatic reboots as they are.\n${lines.join('')}`;
  };
  return [{ name: REBOOTING_HOSTS, text }];
}
