/** The bash functions that find a way to hosts in a cloud. Scripts load this file from the cluster's folder, if it exists. */
export const ROUTES_FILE = 'routes.sh';

/** The last known machines of a cluster in a cloud. The infrastructure's script keeps this file in the cluster's folder. */
export const MACHINES_FILE = 'machines.txt';

/** A machine as the cloud has last reported it. */
export interface KnownMachine {
  readonly role: 'master' | 'worker';
  readonly host: string;
  /** Its ID in the cloud. */
  readonly id: string;
  readonly address: string;
  readonly publicAddress: string | undefined;
  /** For example `running` or `stopped`. */
  readonly status: string;
}

/** The contents of `MACHINES_FILE`. */
export interface MachineList {
  readonly machines: readonly KnownMachine[];
  /** The address of the API's load balancer. Undefined if there is none. */
  readonly apiAddress: string | undefined;
}

/** Reads `MACHINES_FILE`. Lines of other kinds are skipped, so a later release may add some. */
export function parseMachineList(text: string): MachineList {
  const lines = [...text.matchAll(/^(master|worker) (\S+) (\S+) (\S+) ([\d.]+|-) (\S+) /gm)];
  const machines = lines.map(([, role, host = '', id = '', address = '', publicAddress, status = '']) => ({
    role: role as KnownMachine['role'],
    host,
    id,
    address,
    publicAddress: publicAddress === '-' ? undefined : publicAddress,
    status,
  }));
  return { machines, apiAddress: /^api - - - ([\d.]+) /m.exec(text)?.[1] };
}
