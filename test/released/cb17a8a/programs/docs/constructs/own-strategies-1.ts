import { HostAddress } from 'kvorum';
import type { ClusterContext, HostPlan, IInfrastructure } from 'kvorum';
import { MachineOs } from 'kvorum/machine';

export class Rack implements IInfrastructure {
  public readonly name = 'the rack';

  public bindHosts(context: ClusterContext): HostPlan {
    const hosts = Array.from({ length: context.masters }, (_, i) => ({
      name: `m${i}`,
      role: 'master' as const,
      address: HostAddress.fixed(`10.9.0.${i + 1}`),
      machine: { os: MachineOs.altContainer() },
    }));
    return { hosts };
  }

  public bindMachines() {
    return { steps: [{ id: 'boot', title: 'Boot the machines', where: 'workstation' as const }] };
  }
}
