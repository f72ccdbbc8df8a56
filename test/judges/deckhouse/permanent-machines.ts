/** The part of the dhctl stand-in that creates and deletes permanent workers, and resizes machines in place. */

/** A group of machines in a provider configuration. */
export interface GroupSettings {
  readonly name: string;
  readonly replicas: number;
  readonly instanceClass: { readonly cores: number };
}

export type MachineAction = 'create' | 'resize' | 'destroy';

/** The cloud that has these machines. */
export interface MachineCloud {
  /** The settings that are in force, the masters first. */
  groups(): Promise<readonly GroupSettings[]>;
  nameOf(group: string, index: number): string;
  act(action: MachineAction, name: string): Promise<unknown>;
}

interface Machine {
  readonly group: string;
  readonly cores: number;
}

interface Terminal {
  log(line: string): void;
  confirm(prompt: string): Promise<boolean>;
}

/** The groups of a provider configuration. */
export function groupsOf(configuration: unknown): readonly GroupSettings[] {
  const { masterNodeGroup, nodeGroups = [] } = configuration as {
    masterNodeGroup: GroupSettings;
    nodeGroups?: GroupSettings[];
  };
  return [{ ...masterNodeGroup, name: 'master' }, ...nodeGroups];
}

async function wantedMachines(cloud: MachineCloud): Promise<Map<string, Machine>> {
  const machinesOf = ({ name: group, replicas, instanceClass }: GroupSettings): [string, Machine][] =>
    Array.from({ length: replicas }, (_, i) => [cloud.nameOf(group, i), { group, cores: instanceClass.cores }]);
  return new Map((await cloud.groups()).flatMap(machinesOf));
}

export class PermanentMachines {
  /** Machines that match the current settings. */
  public static async of(cloud: MachineCloud): Promise<PermanentMachines> {
    return new PermanentMachines(cloud, await wantedMachines(cloud));
  }

  private constructor(
    private readonly cloud: MachineCloud,
    private readonly state: Map<string, Machine>,
  ) {}

  /** The status of each machine that differs from the settings. */
  public async differences(): Promise<Readonly<Record<string, string>>> {
    const { state } = this;
    const wanted = await wantedMachines(this.cloud);
    const statusOf = (name: string): string =>
      !state.has(name) ? 'absent' : wanted.has(name) ? 'changed' : 'abandoned';
    const names = [...wanted.keys(), ...state.keys()];
    const differing = names.filter((name) => state.get(name)?.cores !== wanted.get(name)?.cores);
    return Object.fromEntries(differing.map((name) => [name, statusOf(name)]));
  }

  /** New groups come first. A declined deletion is an error, which keeps dhctl from the later groups. */
  public async converge(terminal: Terminal): Promise<void> {
    const wanted = await wantedMachines(this.cloud);
    const differences = await this.differences();
    const all = [...new Map([...wanted, ...this.state])];
    const known = new Set([...this.state.values()].map(({ group }) => group));
    const groups = all.map(([, { group }]) => group);
    const act = async (action: MachineAction, name: string): Promise<void> => {
      await this.cloud.act(action, name);
      if (action === 'destroy') this.state.delete(name);
      else this.state.set(name, wanted.get(name)!);
    };
    for (const group of new Set([...groups.filter((one) => !known.has(one)), ...groups])) {
      const having = (status: string): string[] =>
        all.flatMap(([name, machine]) => (machine.group === group && differences[name] === status ? name : []));
      for (const name of having('absent')) await act('create', name);
      for (const name of having('changed').reverse()) {
        terminal.log(`Update Node ${name} in NodeGroup ${group}`);
        if (await terminal.confirm('Do you want to CHANGE objects in the cloud?')) await act('resize', name);
      }
      for (const name of having('abandoned').reverse()) {
        terminal.log(`Destroy ${name}`);
        if (await terminal.confirm('Do you want to DELETE objects from the cloud?')) await act('destroy', name);
      }
      if (having('abandoned').some((name) => this.state.has(name))) throw new Error('the deletion was aborted');
    }
  }
}
