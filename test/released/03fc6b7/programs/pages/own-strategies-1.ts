import { ClusterApp, HostAddress, MultiMasterCluster } from 'kvorum';
import type { ClusterContext, DistributionInput, DistributionPlan, HostPlan, IDistribution, IInfrastructure } from 'kvorum';
import { Hostname, MachineOs } from 'kvorum/machine';
import type { IMachine, IMachinePart } from 'kvorum/machine';

class JoinFile implements IMachinePart {
  public readonly name = 'join';
  public constructor(private readonly command: string) {}
  public bind(machine: IMachine): void {
    machine.addFile({ path: '/etc/lab/join', contents: `${this.command}\n`, mode: 0o600 });
  }
}

class LabKubernetes implements IDistribution {
  public readonly name = 'lab Kubernetes';
  // Any other option of the cluster is refused.
  public readonly serves = ['endpoint'] as const;

  public bindDistribution(context: ClusterContext, { hosts }: DistributionInput): DistributionPlan {
    const first = context.firstMaster?.name;
    const machines = hosts.hosts.map(({ name }) => ({
      host: name,
      parts: [new Hostname(), new JoinFile(name === first ? 'init' : `join ${first}`)],
    }));
    return { machines };
  }
}

class Rack implements IInfrastructure {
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
    return { steps: [{ id: 'boot', title: 'Boot the machines with their Ignition files', where: 'workstation' as const }] };
  }
}

const app = new ClusterApp();
new MultiMasterCluster(app, 'lab', {
  replicas: 3,
  distribution: new LabKubernetes(),
  infrastructure: new Rack(),
});
app.synth();
