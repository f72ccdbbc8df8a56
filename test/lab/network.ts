/** A lab's network: a bridge in a namespace of its own, without a link to the machine. */
import { existsSync } from 'node:fs';

import { must, run } from '../judges/run';

export const ip = (words: string): Promise<string> => must('ip', words.split(' '));

export const namespaceFile = (name: string): string => `/run/netns/${name}`;

/** The arguments for `ip` that run a command in a network namespace. */
export const inNamespace = (name: string, ...command: readonly string[]): readonly string[] => [
  ...['netns', 'exec', name],
  ...command,
];

/** Kills the processes in a network namespace, and removes it, if it exists. */
export async function removeNamespace(name: string): Promise<void> {
  if (!existsSync(namespaceFile(name))) return;
  const pids = (await ip(`netns pids ${name}`)).split('\n').filter(Boolean);
  if (pids.length > 0) await run('kill', ['-KILL', ...pids]);
  await ip(`netns delete ${name}`);
}

export class Network {
  /** The address of the lab's servers, and of commands that run on this network. It forwards nothing. */
  public readonly gateway: string;

  /** @param prefix The first three numbers of its addresses. */
  public constructor(
    public readonly namespace: string,
    public readonly prefix: string,
  ) {
    this.gateway = `${prefix}.1`;
  }

  /** The namespace in which the operator's commands run. */
  public get operatorNamespace(): string {
    return this.namespace;
  }

  public get exists(): boolean {
    return existsSync(namespaceFile(this.namespace));
  }

  public async create(): Promise<void> {
    await ip(`netns add ${this.namespace}`);
    await ip(`-n ${this.namespace} link set lo up`);
    // Without a fixed MAC address, a bridge changes its own whenever a host is connected.
    await ip(`-n ${this.namespace} link add br0 address ${macOf(this.gateway)} up type bridge`);
    await ip(`-n ${this.namespace} address add ${this.gateway}/24 dev br0`);
  }

  /** Creates a host's network namespace, with a card that is down and has no address. */
  public async connect(namespace: string, address: string, card = 'eth0'): Promise<void> {
    await ip(`netns add ${namespace}`);
    const peer = `peer name ${card} address ${macOf(address)} netns ${namespace}`;
    await ip(`-n ${this.namespace} link add ${this.portOf(address)} up type veth ${peer}`);
    await this.plugIn(address);
    // A new namespace may inherit these from the machine. A new host has them off.
    await ip(`netns exec ${namespace} sysctl -qw net.ipv4.ip_forward=0 net.bridge.bridge-nf-call-iptables=0`);
  }

  /** Gives a host another card, whose cable leads nowhere. */
  public async addUnusedCard(namespace: string, address: string, card: string): Promise<void> {
    await ip(
      `-n ${this.namespace} link add unused${lastNumber(address)} up type veth peer name ${card} netns ${namespace}`,
    );
  }

  /** Configures a host's eth0, as a DHCP client would. */
  public async assignAddress(namespace: string, address: string): Promise<void> {
    await ip(`-n ${namespace} address add ${address}/24 dev eth0`);
    await ip(`-n ${namespace} link set eth0 up`);
    await ip(`-n ${namespace} route add default via ${this.gateway}`);
  }

  /** Plugs a host's cable in, or pulls it. */
  public async setLink(address: string, state: 'up' | 'down'): Promise<void> {
    await ip(`-n ${this.namespace} link set ${this.portOf(address)} ${state}`);
  }

  /** Makes packets from the gateway to an address vanish while no host has it, instead of failing with "No route to host". */
  public async dropPacketsTo(address: string): Promise<void> {
    await ip(`-n ${this.namespace} neighbor replace ${address} lladdr ${macOf(address)} dev br0 nud permanent`);
  }

  /** Removes a host's cable and namespace, if it has them. */
  public async disconnect(namespace: string, address: string): Promise<void> {
    if (!existsSync(namespaceFile(namespace))) return;
    for (const port of [this.portOf(address), `unused${lastNumber(address)}`]) {
      await run('ip', ['-n', this.namespace, 'link', 'delete', port]);
    }
    await ip(`netns delete ${namespace}`);
  }

  /** Kills the servers and commands that run on this network, and removes it. */
  public remove(): Promise<void> {
    return removeNamespace(this.namespace);
  }

  /** The name of this network's end of a host's cable. */
  protected portOf(address: string): string {
    return `port${lastNumber(address)}`;
  }

  protected async plugIn(address: string): Promise<void> {
    await ip(`-n ${this.namespace} link set ${this.portOf(address)} master br0`);
  }
}

const lastNumber = (address: string): number => Number(address.split('.').at(-1));
export const macOf = (address: string): string => `52:54:00:77:00:${lastNumber(address).toString(16).padStart(2, '0')}`;
